if(SYNOD_TLS)
  synod_add_library(tls DEPENDS synod::host PRIVATE_DEPENDS OpenSSL::SSL absl::strings)
  target_compile_definitions(synod_tls INTERFACE SYNOD_HAS_TLS)
endif()
