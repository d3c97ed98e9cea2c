if(TARGET chat_verdict)
  synod_add_test(chat_verdict_test LABEL unit PREFIX chat. SOURCES verdict_test.cpp DEPENDS chat_verdict)
endif()
