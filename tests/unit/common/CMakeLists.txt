if(TARGET examples_common)
  find_package(nlohmann_json REQUIRED)
  synod_add_test(examples_common_test LABEL unit
    SOURCES command_line_test.cpp counters_test.cpp network_test.cpp switches_test.cpp
    DEPENDS examples_common nlohmann_json::nlohmann_json)
endif()
