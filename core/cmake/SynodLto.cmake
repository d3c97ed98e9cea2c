# Link-time optimisation for the programs and the shared library. Include it before the first target.
#
# Each object also has ordinary code. The installed static libraries keep only that, because another compiler, or
# another version of this one, would refuse the rest.
if(NOT CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  synod_leave_out(SYNOD_LTO "it needs g++")
endif()
if(SYNOD_LTO)
  add_compile_options(-flto=auto -ffat-lto-objects)
  add_link_options(-flto=auto)
endif()

# For all later targets of this folder.
function(synod_end_lto)
  if(SYNOD_LTO)
    add_compile_options(-fno-lto)
    add_link_options(-fno-lto)
  endif()
endfunction()

function(synod_link_without_lto)
  foreach(target IN LISTS ARGN)
    if(SYNOD_LTO AND TARGET ${target})
      target_link_options(${target} PRIVATE -fno-lto)
    endif()
  endforeach()
endfunction()

# Call it after the installation of these targets.
function(synod_install_without_lto)
  foreach(target IN LISTS ARGN)
    get_target_property(type ${target} TYPE)
    if(NOT SYNOD_LTO OR NOT type STREQUAL "STATIC_LIBRARY")
      continue()
    endif()
    install(CODE "
      set(file \"${CMAKE_INSTALL_LIBDIR}/$<TARGET_FILE_NAME:${target}>\")
      cmake_path(ABSOLUTE_PATH file BASE_DIRECTORY \"\${CMAKE_INSTALL_PREFIX}\")
      execute_process(COMMAND \"${CMAKE_OBJCOPY}\" -R .gnu.lto_* -R .gnu.debuglto_* \"\$ENV{DESTDIR}\${file}\"
                      COMMAND_ERROR_IS_FATAL ANY)")
  endforeach()
endfunction()
