# The headers that nearly every file of ledger, node, cli and the tests includes are parsed once. Every file still
# includes what it uses: the preset `debug` builds without this, and reports a missing include.
option(CIRCULA_PRECOMPILED "Precompile the most common headers" ON)

# A change to any of these recompiles almost everything, so no header of a single rule family belongs here.
set(circula_headers
    <algorithm> <array> <atomic> <chrono> <condition_variable> <cstdint> <deque> <filesystem> <fstream> <functional>
    <future> <map> <memory> <mutex> <optional> <random> <set> <span> <sstream> <string> <string_view> <thread>
    <variant> <vector> <boost/json.hpp> <fmt/core.h>
    <crypto/encoding.h> <crypto/try.h> <ledger/ledger.h> <ledger/state/execution.h> <ledger/state/registry.h>)
file(GLOB_RECURSE circula_messages CONFIGURE_DEPENDS RELATIVE ${CMAKE_SOURCE_DIR} ledger/*.proto)
list(TRANSFORM circula_messages REPLACE "(.+)\\.proto" "<\\1.pb.h>")
list(APPEND circula_headers ${circula_messages})

# What Boost.JSON is linked with defines macros that its headers ask for, so that they must be the same everywhere.
set(circula_boost_definitions
    $<TARGET_PROPERTY:Boost::json,INTERFACE_COMPILE_DEFINITIONS>
    $<TARGET_PROPERTY:Boost::container,INTERFACE_COMPILE_DEFINITIONS>)

# A precompiled header differs each time it is built, and contains absolute paths. So that the compiler cache serves
# every clone, it hashes the .sum file beside it instead: a hash of the preprocessed headers, with relative paths.
function(circula_headers_hash name)
  list(TRANSFORM ARGN REPLACE "(.+)" "#include \\1\n" OUTPUT_VARIABLE lines)
  list(JOIN lines "" text)
  file(CONFIGURE OUTPUT ${CMAKE_BINARY_DIR}/${name}.h CONTENT "${text}")
  file(RELATIVE_PATH root ${CMAKE_BINARY_DIR} ${CMAKE_SOURCE_DIR})
  if(CMAKE_SYSROOT)
    file(RELATIVE_PATH sysroot ${CMAKE_BINARY_DIR} ${CMAKE_SYSROOT})
    string(PREPEND sysroot --sysroot=)
  endif()
  separate_arguments(flags UNIX_COMMAND "${CMAKE_CXX_FLAGS}")
  set(sum CMakeFiles/${name}.dir/cmake_pch.hxx${CMAKE_PCH_EXTENSION}.sum)
  add_custom_command(OUTPUT ${sum} DEPFILE ${name}.d DEPENDS ${CMAKE_BINARY_DIR}/${name}.h circula_ledger_proto_sources
                     COMMAND ${CMAKE_CXX_COMPILER} -std=c++${CMAKE_CXX_STANDARD} -I ${root} -I proto -E -dD -MD -MF ${name}.d -MT ${sum}
                             ${sysroot} ${flags} ${circula_standard_library} -x c++ ${name}.h -o ${name}.ii
                     COMMAND ${CMAKE_COMMAND} -E sha256sum ${name}.ii > ${sum}
                     COMMENT "Hashing ${name}" VERBATIM)
  target_sources(${name} PRIVATE ${CMAKE_BINARY_DIR}/${sum})
endfunction()
# CMake's prologue would make our headers system headers, which the compiler's warnings and clang-tidy skip.
set(CMAKE_PCH_PROLOGUE "")
# The compiler cache makes paths relative only in the options that it knows.
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  set(CMAKE_CXX_COMPILE_OPTIONS_USE_PCH -include-pch <PCH_FILE>)
endif()

# circula_headers(NAME CODE headers...): the target whose precompiled headers others use; their flags must be
# the same. CODE is -fPIC for libraries and -fPIE for executables.
function(circula_headers name code)
  file(CONFIGURE OUTPUT ${CMAKE_BINARY_DIR}/${name}.cpp CONTENT "")
  add_library(${name} OBJECT ${CMAKE_BINARY_DIR}/${name}.cpp)
  # Never from the cache, where another clone's copy would refer to that clone's headers.
  set_target_properties(${name} PROPERTIES POSITION_INDEPENDENT_CODE OFF CXX_COMPILER_LAUNCHER "")
  target_compile_options(${name} PRIVATE ${code})
  target_compile_definitions(${name} PRIVATE ${circula_boost_definitions})
  target_link_libraries(${name} PRIVATE circula_flags circula_ledger_proto)
  target_precompile_headers(${name} PRIVATE ${ARGN})
  add_dependencies(circula_generated ${name})
  if(CIRCULA_CCACHE)
    circula_headers_hash(${name} ${ARGN})
  endif()
endfunction()

# circula_precompile(TARGET [RARELY_HOT | TEST]): for a library that may include the ledger's headers, or for test code.
# Tests spend little time in a RARELY_HOT library, so CIRCULA_QUICK leaves it unoptimised.
function(circula_precompile target)
  cmake_parse_arguments(CODE "RARELY_HOT;TEST" "" "" ${ARGN})
  set(headers circula_headers)
  if(CODE_TEST)
    set(headers circula_test_headers)
    circula_compile_fast(${target})
  elseif(CIRCULA_QUICK AND (CODE_RARELY_HOT OR CIRCULA_FIRST_LOOK))
    set(headers circula_unoptimised_headers)
    circula_compile_fast(${target})
  endif()
  if(CIRCULA_PRECOMPILED)
    target_precompile_headers(${target} REUSE_FROM ${headers})
    target_compile_definitions(${target} PRIVATE ${circula_boost_definitions})
  endif()
endfunction()

if(CIRCULA_PRECOMPILED)
  circula_headers(circula_headers -fPIC ${circula_headers})
  if(CIRCULA_QUICK)
    circula_headers(circula_unoptimised_headers -fPIC ${circula_headers})
    circula_compile_fast(circula_unoptimised_headers)
  endif()
  if(CIRCULA_TESTS)
    circula_headers(circula_test_headers -fPIE ${circula_headers} <gmock/gmock.h> <gtest/gtest.h>)
    target_link_libraries(circula_test_headers PRIVATE GTest::gtest)
    circula_compile_fast(circula_test_headers)
  endif()
endif()
