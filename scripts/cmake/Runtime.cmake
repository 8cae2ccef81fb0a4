# Copies the compiler's runtime libraries to runtime/, for the packages. Debian's own are too old for the binary.
# Linked statically, they would be a second copy beside the one that Debian's libraries load.
set(circula_runtime ${CMAKE_BINARY_DIR}/runtime)
file(WRITE ${circula_runtime}/VERSION ${CMAKE_CXX_COMPILER_VERSION})
foreach(name libstdc++.so.6 libgcc_s.so.1)
  execute_process(COMMAND ${CMAKE_CXX_COMPILER} -print-file-name=${name}
                  OUTPUT_VARIABLE library OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
  execute_process(COMMAND ${CMAKE_STRIP} --strip-unneeded -o ${circula_runtime}/${name} ${library} COMMAND_ERROR_IS_FATAL ANY)
endforeach()
