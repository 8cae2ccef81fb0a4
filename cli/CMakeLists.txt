# Everything but main() is a library, so that tests can run commands without a process.
circula_layer(cli LINK circula_services CLI11::CLI11 ${libpq_LINK_LIBRARIES} ALONE page_command postgres
              EXCEPT main allocator)
set_source_files_properties(feed/postgres.cpp PROPERTIES INCLUDE_DIRECTORIES "${libpq_INCLUDE_DIRS}")
circula_precompile(circula_cli RARELY_HOT)
target_compile_definitions(circula_cli PRIVATE CIRCULA_VERSION="${PROJECT_VERSION}")

add_executable(circula main.cpp)
target_link_libraries(circula PRIVATE circula_cli)
if(TARGET PkgConfig::jemalloc)
  target_sources(circula PRIVATE allocator.cpp)
  target_link_libraries(circula PRIVATE PkgConfig::jemalloc)
endif()
