# Without synod::tls, these commands only say that it is missing.
if(TARGET synod-command)
  target_sources(synod-command PRIVATE cert.cpp)
endif()
