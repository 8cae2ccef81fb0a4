cmake_minimum_required(VERSION 4.4)

# The demo and CI share the quick build, so each file is compiled once. It optimises only the layers in which
# tests spend their time, and prefers Clang, which instantiates templates in precompiled headers.
option(CIRCULA_QUICK "Compile quickly: leave the layers above the ledger and the tests unoptimised, and prefer Clang 22" OFF)
option(CIRCULA_FIRST_LOOK "With CIRCULA_QUICK: leave the ledger unoptimised too, which is too slow for the tests" OFF)
if(CIRCULA_QUICK AND NOT CMAKE_CXX_COMPILER AND NOT DEFINED ENV{CXX})
  find_program(CIRCULA_CLANG clang++-22)
  if(CIRCULA_CLANG)
    set(CMAKE_CXX_COMPILER ${CIRCULA_CLANG} CACHE FILEPATH "C++ compiler")
  endif()
endif()

project(circula VERSION 0.6.0 LANGUAGES C CXX ASM
        DESCRIPTION "A permissioned ledger for the circulation of data")

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)  # there are none, and the scan would defeat the compiler cache
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_POSITION_INDEPENDENT_CODE ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)
list(APPEND CMAKE_MODULE_PATH ${CMAKE_SOURCE_DIR}/scripts/cmake)

option(CIRCULA_TESTS "Build the tests" ON)
option(CIRCULA_PACKAGE "Build what is packed as well: the verifier for other programs, manual pages, completions" OFF)
set(CIRCULA_SANITIZE "" CACHE STRING "Sanitizers, as -fsanitize= takes them: address,undefined or thread")

add_custom_target(circula_generated)  # what scripts/lint reads beside the sources
include(Toolchain)     # compiler cache, linker, warnings, hardening, sanitizers
include(Dependencies)  # Debian packages, each as an imported target
include(Precompiled)   # circula_precompile()
include(Layer)         # circula_layer(), circula_test()
include(Web)           # circula_web: the pages, as a part of the program

# docs/internals/architecture.md lists what each layer may use.
add_subdirectory(crypto)
add_subdirectory(consensus)
# From here on, each group parses and instantiates much of the same code again.
set(circula_group_range 22 34)
foreach(layer ledger node client readers services cli demo)
  add_subdirectory(${layer})
endforeach()

if(CIRCULA_PACKAGE OR CMAKE_CROSSCOMPILING)
  include(Runtime)
endif()
if(CIRCULA_PACKAGE)
  include(Package)
endif()
# A sanitizer would have to be in the program that uses it, too.
if(CIRCULA_PACKAGE OR (CIRCULA_TESTS AND NOT CIRCULA_SANITIZE))
  add_subdirectory(sdk/cpp)
endif()

if(CIRCULA_TESTS)
  enable_testing()
  add_subdirectory(tests)
endif()
