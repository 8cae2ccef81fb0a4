include(GoogleTest)

# Files that read the same large headers are compiled together: half the time. What such files keep in their
# unnamed namespaces must differ. The preset `debug` compiles each alone and says when one lacks an include.
option(CIRCULA_TOGETHER "Compile groups of files together" ON)
set(circula_group_range 7 13)

# circula_group_size(OUT files...): the size of the first group, within `circula_group_range`. It ends before the candidate
# whose name has the lowest hash, so a new file changes only nearby groups and the rest stay in the compiler cache.
function(circula_group_size out)
  list(LENGTH ARGN size)
  list(GET circula_group_range 1 most)
  if(size GREATER most)
    set(lowest "g")
    foreach(candidate RANGE ${circula_group_range})
      list(GET ARGN ${candidate} file)
      get_filename_component(name ${file} NAME)
      string(MD5 hash ${name})
      if(hash STRLESS lowest)
        set(lowest ${hash})
        set(size ${candidate})
      endif()
    endforeach()
  endif()
  set(${out} ${size} PARENT_SCOPE)
endfunction()

# circula_together(TARGET files...): a group of files of the target at once. CMake's own unity build names files by
# absolute paths, and the compiler cache would serve no other clone.
function(circula_together target)
  if(NOT CIRCULA_TOGETHER)
    return()
  endif()
  set(rest ${ARGN})
  set_source_files_properties(${rest} PROPERTIES HEADER_FILE_ONLY ON)
  set(names "")
  while(rest)
    circula_group_size(size ${rest})
    list(SUBLIST rest 0 ${size} files)
    list(REMOVE_ITEM rest ${files})
    set(includes "")
    foreach(file ${files})
      get_filename_component(absolute ${file} ABSOLUTE)
      file(RELATIVE_PATH relative ${CMAKE_SOURCE_DIR} ${absolute})
      string(APPEND includes "#include \"${relative}\"\n")
    endforeach()
    list(GET files 0 first)
    get_filename_component(first ${first} NAME_WE)
    # Files in different modules can have the same name.
    while(first IN_LIST names)
      string(APPEND first "_")
    endwhile()
    list(APPEND names ${first})
    set(together ${CMAKE_CURRENT_BINARY_DIR}/together/${target}_from_${first}.cpp)
    file(CONFIGURE OUTPUT ${together} CONTENT "${includes}")
    target_sources(${target} PRIVATE ${together})
  endwhile()
  # Types of unnamed namespaces are as private as before; the compiler sees a file that is not the main one.
  target_compile_options(${target} PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
endfunction()

# circula_layer(NAME [LINK targets...] [ALONE files...] [EXCEPT files...]): the static library circula_NAME from every .cpp of the
# current folder and its rooms. LINK is the whole list of what the layer may see. ALONE: names of files that are
# not compiled with the others.
function(circula_layer name)
  cmake_parse_arguments(LAYER "" "" "LINK;ALONE;EXCEPT" ${ARGN})
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.cpp)
  foreach(except ${LAYER_EXCEPT})
    list(FILTER sources EXCLUDE REGEX "/${except}\\.cpp$")
  endforeach()
  add_library(circula_${name} STATIC ${sources})
  target_link_libraries(circula_${name} PUBLIC circula_flags ${LAYER_LINK})
  foreach(alone ${LAYER_ALONE})
    list(FILTER sources EXCLUDE REGEX "/${alone}\\.cpp$")
  endforeach()
  circula_together(circula_${name} ${sources})
endfunction()

# circula_proto(NAME files...): the generated messages of .proto files as circula_NAME. Paths are relative
# to the top of the tree, in `import` as in `#include "ledger/format/envelope.pb.h"`. Generated headers are
# system headers: warnings are for our own code.
function(circula_proto name)
  set(out ${CMAKE_BINARY_DIR}/proto)
  file(MAKE_DIRECTORY ${out})
  file(GLOB_RECURSE imports CONFIGURE_DEPENDS *.proto)
  set(generated)
  set(includes "")
  foreach(file ${ARGN})
    get_filename_component(absolute ${file} ABSOLUTE)
    file(RELATIVE_PATH relative ${CMAKE_SOURCE_DIR} ${absolute})
    string(REGEX REPLACE "\\.proto$" "" stem ${relative})
    add_custom_command(OUTPUT ${out}/${stem}.pb.cc ${out}/${stem}.pb.h
                       COMMAND protobuf::protoc --cpp_out ${out} -I ${CMAKE_SOURCE_DIR} ${relative}
                       WORKING_DIRECTORY ${CMAKE_SOURCE_DIR}
                       DEPENDS ${imports} protobuf::protoc VERBATIM)
    list(APPEND generated ${out}/${stem}.pb.cc ${out}/${stem}.pb.h)
    # Two tables have the same names in each.
    string(MAKE_C_IDENTIFIER ${stem} unique)
    string(APPEND includes "#define schemas schemas_${unique}\n#define file_default_instances instances_${unique}\n"
                           "#include \"${stem}.pb.cc\"\n#undef schemas\n#undef file_default_instances\n")
  endforeach()
  # Compiled as one file, in half the time.
  set_source_files_properties(${generated} PROPERTIES HEADER_FILE_ONLY ON)
  set(together ${CMAKE_CURRENT_BINARY_DIR}/together/${name}.cpp)
  file(CONFIGURE OUTPUT ${together} CONTENT "${includes}")
  set_source_files_properties(${together} PROPERTIES OBJECT_DEPENDS "${generated}")
  add_library(circula_${name} STATIC ${generated} ${together})
  target_link_libraries(circula_${name} PUBLIC protobuf::libprotobuf)
  target_include_directories(circula_${name} SYSTEM PUBLIC ${out})
  if(CIRCULA_FIRST_LOOK)
    circula_compile_fast(circula_${name})
  endif()
  add_custom_target(circula_${name}_sources DEPENDS ${generated})
  add_dependencies(circula_${name} circula_${name}_sources)
  add_dependencies(circula_generated circula_${name}_sources)
endfunction()

# circula_fixtures(NAME FILES files... LINK targets...): the static library NAME, of code that test programs share.
function(circula_fixtures name)
  cmake_parse_arguments(FIXTURES "" "" "FILES;LINK" ${ARGN})
  add_library(${name} STATIC ${FIXTURES_FILES})
  target_link_libraries(${name} PUBLIC circula_flags circula_test_paths GTest::gtest GTest::gmock ${FIXTURES_LINK})
  set_target_properties(${name} PROPERTIES POSITION_INDEPENDENT_CODE OFF)
  target_compile_options(${name} PRIVATE -fPIE)  # as the precompiled headers of tests
  circula_precompile(${name} TEST)
  circula_together(${name} ${FIXTURES_FILES})
endfunction()

# circula_part(LABEL targets...): `scripts/test` builds these targets before it runs the tests with this label.
function(circula_part label)
  if(NOT TARGET ${label}_tests)
    add_custom_target(${label}_tests)
  endif()
  add_dependencies(${label}_tests ${ARGN})
endfunction()

# circula_test(NAME LABEL label [ROOMS] [SANITIZED] [HOT] [FILES files...] [EXCEPT files...] [LINK targets...]
#              [TIMEOUT s] [FILTER cases]):
# one GoogleTest executable from FILES, or from every .cpp of the current folder (with ROOMS, also of its subfolders)
# but EXCEPT. Each case that matches FILTER becomes a CTest test with LABEL; tests/CMakeLists.txt lists the labels.
# SANITIZED also puts them into the part `sanitizers`. HOT optimises tests that spend their time in their own code.
function(circula_test name)
  cmake_parse_arguments(TEST "ROOMS;SANITIZED;HOT" "LABEL;TIMEOUT;FILTER" "FILES;EXCEPT;LINK" ${ARGN})
  set(glob GLOB)
  if(TEST_ROOMS)
    set(glob GLOB_RECURSE)
  endif()
  set(sources ${TEST_FILES})
  if(NOT sources)
    file(${glob} sources CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *.cpp)
    list(REMOVE_ITEM sources ${TEST_EXCEPT} "")
  endif()
  if(NOT TEST_TIMEOUT)
    set(TEST_TIMEOUT 300)  # more than a test waits for anything (tests/patience.h)
  endif()
  add_executable(${name} ${sources})
  target_link_libraries(${name} PRIVATE ${TEST_LINK} circula_test_paths circula_flags
                        GTest::gtest GTest::gmock GTest::gtest_main)
  # The layers below the ledger run no rules.
  if(NOT CMAKE_CURRENT_SOURCE_DIR MATCHES "/tests/(crypto|consensus|consensus/exploration)$")
    target_link_libraries(${name} PRIVATE circula_fault_listener)
  endif()
  if(TEST_SANITIZED AND CIRCULA_SANITIZE)
    set(TEST_LABEL sanitized)
  endif()
  if(NOT TEST_HOT)
    circula_precompile(${name} TEST)
  endif()
  circula_together(${name} ${sources})
  circula_part(${TEST_LABEL} ${name})
  gtest_discover_tests(${name} TEST_PREFIX "${name}." TEST_FILTER "${TEST_FILTER}" DISCOVERY_TIMEOUT 60
                       PROPERTIES TIMEOUT ${TEST_TIMEOUT} COST ${TEST_TIMEOUT} LABELS "${TEST_LABEL}")
endfunction()
