# Alone, because the commit in it changes often.
circula_layer(demo LINK circula_cli ALONE bench_report)
circula_precompile(circula_demo RARELY_HOT)
target_compile_definitions(circula_demo PRIVATE CIRCULA_VERSION="${PROJECT_VERSION}")
# The table of commands names `demo` and `bench`.
target_link_libraries(circula_cli INTERFACE circula_demo)

# The commit that a benchmark names: of when CMake ran last, as scripts/build does each time.
execute_process(COMMAND git describe --always --dirty --abbrev=12 --exclude=*
                WORKING_DIRECTORY ${CMAKE_SOURCE_DIR} OUTPUT_VARIABLE circula_commit
                OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
set_source_files_properties(bench/bench_report.cpp PROPERTIES COMPILE_DEFINITIONS
                            CIRCULA_COMMIT="${circula_commit}")
