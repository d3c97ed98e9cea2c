file(GLOB sources CONFIGURE_DEPENDS *.cpp ../compat/api/base/*.cpp)
synod_add_library(base SOURCES ${sources})
# The headers that only release 0.1 had. They are installed beside the others.
target_include_directories(synod_base INTERFACE $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}/core/src/compat/api/include>)
