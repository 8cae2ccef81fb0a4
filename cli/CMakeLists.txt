# Everything but main() is a library, so that tests can run commands without a process.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.cpp ../client/*.cpp ../readers/*.cpp ../services/*.cpp ../demo/*.cpp)
list(FILTER sources EXCLUDE REGEX "/(main|allocator)\\.cpp$")
add_library(circula_cli STATIC ${sources})
target_link_libraries(circula_cli PUBLIC circula_flags circula_node CLI11::CLI11 PkgConfig::utf8proc csv mustache pugixml::pugixml)
target_link_libraries(circula_cli PRIVATE ${RE2_LIBRARY} ${ZIP_LIBRARY} ${COMPRESSION_LIBRARIES} ${EXPAT_LIBRARY} ${libpq_LINK_LIBRARIES})
target_link_libraries(circula_cli PRIVATE ${SQLITECPP_LIBRARY} ${SQLITE_LIBRARY} ${CURL_LIBRARY})
set_source_files_properties(feed/postgres.cpp PROPERTIES INCLUDE_DIRECTORIES "${libpq_INCLUDE_DIRS}")
# Only what is linked with it needs the pages.
target_link_libraries(circula_cli INTERFACE circula_web)
circula_precompile(circula_cli RARELY_HOT)
# Alone: the commit in bench_report changes often, and the others need system headers of their own.
list(FILTER sources EXCLUDE REGEX "/(bench_report|page_command|postgres)\\.cpp$")
# Apart, so that a new file in one of them changes no groups of the others.
foreach(modules documents "connector|service" portal)
  set(apart ${sources})
  list(FILTER apart INCLUDE REGEX "/cli/(${modules})/")
  list(FILTER sources EXCLUDE REGEX "/cli/(${modules})/")
  circula_together(circula_cli ${apart})
endforeach()
circula_together(circula_cli ${sources})
target_compile_definitions(circula_cli PRIVATE CIRCULA_VERSION="${PROJECT_VERSION}")

add_executable(circula main.cpp)
target_link_libraries(circula PRIVATE circula_cli)
if(TARGET PkgConfig::jemalloc)
  target_sources(circula PRIVATE allocator.cpp)
  target_link_libraries(circula PRIVATE PkgConfig::jemalloc)
endif()

# The commit that a benchmark names: of when CMake ran last, as scripts/build does each time.
execute_process(COMMAND git describe --always --dirty --abbrev=12 --exclude=*
                WORKING_DIRECTORY ${CMAKE_SOURCE_DIR} OUTPUT_VARIABLE circula_commit
                OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
set_source_files_properties(../demo/bench/bench_report.cpp PROPERTIES COMPILE_DEFINITIONS
                            CIRCULA_COMMIT="${circula_commit}")
