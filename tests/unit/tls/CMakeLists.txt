if(TARGET synod::tls)
  # A program of its own, because a program has the contract test in one source file.
  synod_add_test(tls_test LABEL unit SOURCES credentials_test.cpp tls_communicator_test.cpp
                 DEPENDS synod::tls OpenSSL::SSL)
  if(TARGET synod::client)
    target_sources(tls_test PRIVATE login_test.cpp)
    target_link_libraries(tls_test PRIVATE synod::client)
  endif()
endif()
