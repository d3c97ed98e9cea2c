find_package(benchmark REQUIRED)
if(NOT TARGET synod::tls)
  message(FATAL_ERROR "The benchmarks need SYNOD_TLS")
endif()

function(synod_add_benchmark name)
  synod_add_executable(${name} ${ARGN})
  target_include_directories(${name} PRIVATE ${CMAKE_CURRENT_SOURCE_DIR})
endfunction()

# Compiled by itself: g++ takes its operators, where it inlines one of them, for a mismatch.
set_source_files_properties(allocation_count.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

synod_add_benchmark(synod-bench-cluster
  SOURCES cluster_bench.cpp allocation_count.cpp cluster/bare.cpp cluster/client.cpp cluster/echo.cpp
          cluster/nodes.cpp cluster/process.cpp cluster/report.cpp cluster/systems.cpp
  DEPENDS synod::tls synod::state absl::strings $<TARGET_NAME_IF_EXISTS:synod::outcome_check>)
if(TARGET synod::outcome_check)
  synod_add_benchmark(synod-bench-counted
    SOURCES counted_bench.cpp allocation_count.cpp cluster/process.cpp
    DEPENDS synod::host synod::state synod::outcome_check absl::strings)
endif()
synod_add_benchmark(synod-bench-large-state
  SOURCES large_state_bench.cpp
  DEPENDS synod::host synod::state)
synod_add_benchmark(synod-bench-step
  SOURCES step_bench.cpp allocation_count.cpp
  DEPENDS synod::protocol benchmark::benchmark)
synod_link_without_lto(synod-bench-counted synod-bench-step)  # Their counts have budgets.
synod_add_benchmark(synod-bench-codec
  SOURCES codec_bench.cpp allocation_count.cpp
  DEPENDS synod::wire synod::checksum benchmark::benchmark)
synod_add_benchmark(synod-bench-journal
  SOURCES journal_bench.cpp
  DEPENDS synod::journal synod::posix synod::wire benchmark::benchmark)
synod_add_benchmark(synod-bench-multicast SOURCES multicast_bench.cpp DEPENDS Asio::asio Threads::Threads)
if(SYNOD_EXAMPLES AND TARGET synod::config)
  synod_add_benchmark(synod-bench-pipeline SOURCES pipeline_bench.cpp DEPENDS calculator_parts synod::client)
endif()
if(TARGET synod::master_leases)
  synod_add_benchmark(synod-bench-reads
    SOURCES read_bench.cpp
    DEPENDS synod::host synod::state synod::master_leases absl::strings)
endif()
if(TARGET synod::groups)
  synod_add_benchmark(synod-bench-groups
    SOURCES groups_bench.cpp allocation_count.cpp cluster/process.cpp groups/machine.cpp
            groups/machines.cpp
    DEPENDS synod::groups synod::recommended synod::state absl::strings)
endif()
if(TARGET synod::sqlite AND TARGET synod::rocksdb AND TARGET synod::config)
  synod_add_benchmark(synod-bench-disk
    SOURCES disk_bench.cpp disk/clients.cpp disk/local.cpp disk/node.cpp
    DEPENDS synod::config synod::rocksdb synod::sqlite SQLite3::SQLite3)
endif()
if(SYNOD_EXAMPLES AND TARGET synod::http AND TARGET synod::groups_config AND TARGET synod::sqlite
   AND TARGET synod::rocksdb)
  synod_add_benchmark(synod-bench-width
    SOURCES width_bench.cpp
    DEPENDS synod::config synod::follow synod::groups_client synod::groups_config synod::http synod::rocksdb
            synod::sqlite synod::tls OpenSSL::SSL)
  # All programs that width.py starts.
  add_custom_target(width DEPENDS synod-bench-width synod-calculator synod-command synod-sql synod-store)
endif()

find_library(HIREDIS_LIBRARY hiredis)
if(HIREDIS_LIBRARY)
  file(GLOB parser ${PROJECT_SOURCE_DIR}/examples/store/resp/*.cpp)
  synod_add_benchmark(synod-bench-resp
    SOURCES resp_bench.cpp ${parser}
    DEPENDS ${HIREDIS_LIBRARY} synod::state absl::strings benchmark::benchmark)
  target_include_directories(synod-bench-resp PRIVATE ${PROJECT_SOURCE_DIR}/examples)
endif()
