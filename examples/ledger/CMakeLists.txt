if(NOT TARGET synod::sqlite)
  return()
endif()

synod_add_executable(synod-ledger
  SOURCES commands.cpp follow.cpp main.cpp node.cpp output.cpp
  DEPENDS examples_common synod::config synod::follow synod::sqlite absl::str_format absl::strings
          $<TARGET_NAME_IF_EXISTS:synod::http>)
