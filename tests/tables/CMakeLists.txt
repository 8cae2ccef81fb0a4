# The SDK's tests run it (sdk/js/tests/tables).
add_executable(read_tables read_tables.cpp)
target_link_libraries(read_tables PRIVATE circula_readers)
circula_compile_fast(read_tables)
circula_part(quick read_tables)
