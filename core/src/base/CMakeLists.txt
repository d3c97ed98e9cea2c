synod_add_library(base)
if(SYNOD_MUTANTS)
  target_compile_definitions(synod_base PRIVATE SYNOD_MUTANTS)
endif()
