# Headers of others, which change only with Debian, are read once instead of in every file: a third of a
# compiler's time went into that. Our own are not among them, and every file still includes what it uses: the
# preset `debug` builds without this and says when one does not.
option(CIRCULA_PRECOMPILED "Precompile the headers of the standard library and of dependencies" ON)

set(circula_headers
    <algorithm> <array> <atomic> <chrono> <cstdint> <deque> <filesystem> <fstream> <functional> <map> <memory>
    <mutex> <optional> <set> <span> <sstream> <string> <string_view> <thread> <variant> <vector>
    <boost/json.hpp> <boost/system/result.hpp>
    <google/protobuf/generated_message_reflection.h> <google/protobuf/generated_message_util.h>
    <google/protobuf/io/coded_stream.h> <google/protobuf/message.h> <google/protobuf/repeated_field.h>
    <google/protobuf/unknown_field_set.h>)

# GCC 12's false alarms about std::string, which it keeps to itself only while it reads the header as text.
set(circula_precompiled_options
    $<$<CXX_COMPILER_ID:GNU>:-Wno-array-bounds;-Wno-restrict;-Wno-stringop-overflow;-Wno-stringop-overread>)

# What Boost.JSON is linked with defines macros that its headers ask for, so that they must be the same everywhere.
set(circula_boost_definitions
    $<TARGET_PROPERTY:Boost::json,INTERFACE_COMPILE_DEFINITIONS>
    $<TARGET_PROPERTY:Boost::container,INTERFACE_COMPILE_DEFINITIONS>)

# A precompiled header is another file each time it is made, and Clang writes its directory into it: the compiler
# cache would serve no other clone. It takes the hash beside the file instead, which is one of all that the headers
# hold; and it makes paths relative only in the options that it knows.
function(circula_headers_hash name)
  set(text "")
  foreach(header ${ARGN})
    string(APPEND text "#include ${header}\n")
  endforeach()
  file(CONFIGURE OUTPUT ${CMAKE_BINARY_DIR}/${name}.h CONTENT "${text}")
  execute_process(COMMAND ${CMAKE_CXX_COMPILER} -std=c++20 -E -P -x c++ ${CMAKE_BINARY_DIR}/${name}.h
                  OUTPUT_VARIABLE text COMMAND_ERROR_IS_FATAL ANY)
  string(SHA256 hash "${text}")
  foreach(suffix pch gch)  # Clang's, GCC's
    file(CONFIGURE OUTPUT ${CMAKE_BINARY_DIR}/CMakeFiles/${name}.dir/cmake_pch.hxx.${suffix}.sum CONTENT ${hash})
  endforeach()
endfunction()
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  set(CMAKE_CXX_COMPILE_OPTIONS_USE_PCH -include-pch <PCH_FILE>)
endif()

# circula_headers(NAME CODE headers...): the target whose precompiled headers others use; their flags must be
# the same. CODE is -fPIC for libraries and -fPIE for executables.
function(circula_headers name code)
  file(CONFIGURE OUTPUT ${CMAKE_BINARY_DIR}/${name}.cpp CONTENT "")
  add_library(${name} OBJECT ${CMAKE_BINARY_DIR}/${name}.cpp)
  set_target_properties(${name} PROPERTIES POSITION_INDEPENDENT_CODE OFF)
  target_compile_options(${name} PRIVATE ${code})
  target_compile_definitions(${name} PRIVATE ${circula_boost_definitions})
  target_link_libraries(${name} PRIVATE circula_flags protobuf::libprotobuf)
  target_precompile_headers(${name} PRIVATE ${ARGN})
  add_dependencies(circula_generated ${name})
  if(CIRCULA_CCACHE)
    circula_headers_hash(${name} ${ARGN})
  endif()
endfunction()

# circula_precompile(TARGET [RARELY_HOT]): for a library, or for a test. Tests spend little time in a RARELY_HOT library,
# so the address sanitizer's build leaves it unoptimised, which more than halves its compile time.
function(circula_precompile target)
  cmake_parse_arguments(CODE "RARELY_HOT" "" "" ${ARGN})
  if(NOT CIRCULA_PRECOMPILED)
    return()
  endif()
  get_target_property(type ${target} TYPE)
  set(headers circula_headers)
  if(type STREQUAL EXECUTABLE)
    set(headers circula_test_headers)
  elseif(CODE_RARELY_HOT AND TARGET circula_unoptimised_headers)
    set(headers circula_unoptimised_headers)
    circula_compile_fast(${target})
  endif()
  target_precompile_headers(${target} REUSE_FROM ${headers})
  target_compile_options(${target} PRIVATE ${circula_precompiled_options})
  target_compile_definitions(${target} PRIVATE ${circula_boost_definitions})
endfunction()

if(CIRCULA_PRECOMPILED)
  circula_headers(circula_headers -fPIC ${circula_headers})
  if(CIRCULA_SANITIZE MATCHES "address")
    circula_headers(circula_unoptimised_headers -fPIC ${circula_headers})
    circula_compile_fast(circula_unoptimised_headers)
  endif()
  if(CIRCULA_TESTS)
    circula_headers(circula_test_headers -fPIE ${circula_headers} <gtest/gtest.h>)
    target_link_libraries(circula_test_headers PRIVATE GTest::gtest)
    circula_compile_fast(circula_test_headers)
  endif()
endif()
