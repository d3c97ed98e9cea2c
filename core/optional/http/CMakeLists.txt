if(NOT SYNOD_HTTP)
  return()
endif()

# Boost.Beast has only headers, so a program that links the installed library does not need it.
synod_add_library(http
  DEPENDS synod::client synod::state absl::function_ref
  PRIVATE_DEPENDS $<BUILD_INTERFACE:Boost::headers> OpenSSL::Crypto simdjson::simdjson
                  absl::str_format absl::strings absl::time)
target_compile_definitions(synod_http INTERFACE SYNOD_HAS_HTTP)
# Boost.Beast includes Boost.Asio, which cannot share a source with the stand-alone Asio.
set_source_files_properties(request_reader.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
