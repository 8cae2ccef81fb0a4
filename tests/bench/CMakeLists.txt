add_library(circula_bench_chain STATIC cluster_traders.cpp grown_chain.cpp trade_mix.cpp)
target_link_libraries(circula_bench_chain PUBLIC circula_flags circula_cli)
circula_precompile(circula_bench_chain RARELY_HOT)

add_executable(circula-grow circula_grow.cpp)
target_link_libraries(circula-grow PRIVATE circula_bench_chain)
if(TARGET PkgConfig::jemalloc)  # as the program, or it would measure another allocator
  target_sources(circula-grow PRIVATE ${CMAKE_SOURCE_DIR}/cli/allocator.cpp)
  target_link_libraries(circula-grow PRIVATE PkgConfig::jemalloc)
endif()

add_executable(circula-feed circula_feed.cpp)
target_link_libraries(circula-feed PRIVATE circula_bench_chain)

add_executable(circula-hot-paths circula_hot_paths.cpp)
target_link_libraries(circula-hot-paths PRIVATE circula_bench_chain circula_node_fixtures)

add_executable(circula-turnover circula_turnover.cpp)
target_link_libraries(circula-turnover PRIVATE circula_ledger_fixtures)
circula_precompile(circula-turnover TEST)

add_test(NAME bench.figures COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/benchmark_test.py)
add_test(NAME bench.grown_ledger COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/grown_ledger_test.py)
set_tests_properties(bench.figures bench.grown_ledger PROPERTIES LABELS processes,unsanitized TIMEOUT 300
  ENVIRONMENT "CIRCULA_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONDONTWRITEBYTECODE=1")
add_test(NAME bench.month_end COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/month_end_test.py)
set_tests_properties(bench.month_end PROPERTIES LABELS processes TIMEOUT 300
  ENVIRONMENT "CIRCULA_BINARY=${CMAKE_BINARY_DIR}/bin/circula;PYTHONDONTWRITEBYTECODE=1")

# For scripts/bench alone, and its packages are only there where that was wanted (scripts/setup bench).
pkg_check_modules(grpc IMPORTED_TARGET grpc++)
find_program(GRPC_PLUGIN grpc_cpp_plugin)
if(grpc_FOUND AND GRPC_PLUGIN)
  set(kv ${CMAKE_CURRENT_BINARY_DIR}/etcd_kv)
  add_custom_command(OUTPUT ${kv}.pb.cc ${kv}.pb.h ${kv}.grpc.pb.cc ${kv}.grpc.pb.h
                     COMMAND protobuf::protoc --cpp_out . --grpc_out . --plugin=protoc-gen-grpc=${GRPC_PLUGIN}
                             -I ${CMAKE_CURRENT_SOURCE_DIR} etcd_kv.proto
                     WORKING_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR}
                     DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/etcd_kv.proto VERBATIM)
  add_library(circula_etcd_kv STATIC EXCLUDE_FROM_ALL ${kv}.pb.cc ${kv}.grpc.pb.cc)
  target_include_directories(circula_etcd_kv SYSTEM PUBLIC ${CMAKE_CURRENT_BINARY_DIR})
  target_link_libraries(circula_etcd_kv PUBLIC PkgConfig::grpc protobuf::libprotobuf)
  target_compile_options(circula_etcd_kv PUBLIC -Wno-cpp)  # Debian's Abseil includes <ciso646>
  add_dependencies(circula_generated circula_etcd_kv)
  add_executable(circula-etcd-load EXCLUDE_FROM_ALL etcd_load.cpp)
  target_link_libraries(circula-etcd-load PRIVATE circula_cli circula_etcd_kv)
endif()
