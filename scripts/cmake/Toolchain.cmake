# Every build uses GCC 16's standard library, also with Clang, which would find Debian's older one.
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  execute_process(COMMAND g++ -print-libgcc-file-name OUTPUT_VARIABLE libgcc COMMAND_ERROR_IS_FATAL ANY)
  cmake_path(GET libgcc PARENT_PATH gcc_directory)
  cmake_path(NORMAL_PATH gcc_directory)
  set(circula_standard_library --gcc-install-dir=${gcc_directory})
  add_compile_options($<$<COMPILE_LANGUAGE:CXX>:${circula_standard_library}>)
  add_link_options(${circula_standard_library})
elseif(CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16 AND NOT CMAKE_CROSSCOMPILING)
  message(FATAL_ERROR "Circula requires GCC 16, but ${CMAKE_CXX_COMPILER} is version ${CMAKE_CXX_COMPILER_VERSION}")
endif()

# Compiler cache and linker are used when they are there and never required. The cache takes precompiled
# headers only with this sloppiness, and serves every clone of the same tree. It reads what a file includes from
# the compiler's own list, in place of running the preprocessor first (a sixth of the time of a file that is
# compiled), and remembers the hashes of files that did not change (nearly all of the time of one that is not).
find_program(CIRCULA_CCACHE ccache)
if(CIRCULA_CCACHE)
  set(launcher env CCACHE_PCH_EXTSUM=1 CCACHE_SLOPPINESS=pch_defines,time_macros CCACHE_BASEDIR=${CMAKE_SOURCE_DIR} CCACHE_NOHASHDIR=1
               CCACHE_DEPEND=1 CCACHE_INODECACHE=1 ${CIRCULA_CCACHE})
  set(CMAKE_C_COMPILER_LAUNCHER ${launcher})
  set(CMAKE_CXX_COMPILER_LAUNCHER ${launcher})
endif()
find_program(CIRCULA_MOLD mold)
if(CIRCULA_MOLD AND NOT CMAKE_CROSSCOMPILING)
  add_link_options(-fuse-ld=mold)
endif()

# Every node must compute what x86-64 does, where char is signed and a multiplication is rounded before an addition.
if(NOT CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64")
  add_compile_options(-fsigned-char -ffp-contract=off)
endif()

# Each compiler release adds warnings, which must not stop a user's build. These two are the compilers of CI.
set(circula_reference_compiler OFF)
if("${CMAKE_CXX_COMPILER_ID} ${CMAKE_CXX_COMPILER_VERSION}" MATCHES "^(GNU 16|Clang 22)\\.")
  set(circula_reference_compiler ON)
endif()
option(CIRCULA_WERROR "Treat compiler warnings as errors" ${circula_reference_compiler})

# Without -Wnull-dereference: GCC reports it inside Boost.System's result and variant, where no path has it.
add_library(circula_flags INTERFACE)
target_compile_options(circula_flags INTERFACE
  -Wall -Wextra -Wpedantic -Wshadow -Wnon-virtual-dtor -Woverloaded-virtual
  -Wimplicit-fallthrough -Wunused-result $<$<BOOL:${CIRCULA_WERROR}>:-Werror>)
# GCC suspects every reference that a function returns, if any argument was a temporary.
target_compile_options(circula_flags INTERFACE $<$<CXX_COMPILER_ID:GNU>:-Wno-dangling-reference>)
# Boost.Outcome's macros use __COUNTER__.
target_compile_options(circula_flags INTERFACE $<$<CXX_COMPILER_ID:Clang>:-Wno-c2y-extensions>)
target_include_directories(circula_flags INTERFACE ${CMAKE_SOURCE_DIR})

# No build uses link-time or profile-guided optimisation, which gained too little when measured.
# No build may define NDEBUG, because rules rely on Protobuf's assertions to check indexes.

# In position-independent code GCC otherwise inlines no function that another library could replace.
add_compile_options($<$<CXX_COMPILER_ID:GNU>:-fno-semantic-interposition>)
# Sources are compiled in groups, which exhaust GCC's default budget for inlining even the smallest functions.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND NOT CIRCULA_QUICK)
  add_compile_options(--param=inline-unit-growth=200 --param=max-inline-insns-auto=30)
endif()

# Paths in __FILE__ and in debug information are relative to the source tree: the same tree gives the
# same binary wherever it is built.
add_compile_options(-ffile-prefix-map=${CMAKE_SOURCE_DIR}/=)
add_compile_options(-fstack-protector-strong)
add_compile_definitions(_GLIBCXX_ASSERTIONS)
add_link_options(-Wl,-z,relro,-z,now)

if(CIRCULA_SANITIZE)
  add_compile_options(-fsanitize=${CIRCULA_SANITIZE} -fno-omit-frame-pointer)
  add_link_options(-fsanitize=${CIRCULA_SANITIZE})
  if(CIRCULA_SANITIZE MATCHES "undefined")
    # Without three checks at every access, which take a third of the compiler's time: a null pointer or an
    # object that is too small ends the program at the address sanitizer.
    add_compile_options(-fno-sanitize-recover=undefined -fno-sanitize=null,alignment,object-size)
  endif()
  # At a fixed address a sanitized program starts in half the time, and each of a thousand tests is a start.
  if(CIRCULA_SANITIZE MATCHES "address")
    add_link_options($<$<STREQUAL:$<TARGET_PROPERTY:TYPE>,EXECUTABLE>:-no-pie>)
  endif()
  # GCC's optimiser sees uninitialised reads in code that the sanitizers insert.
  target_compile_options(circula_flags INTERFACE $<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized>)
else()
  add_compile_definitions($<$<NOT:$<CONFIG:Debug>>:_FORTIFY_SOURCE=2>)
endif()

# circula_compile_fast(TARGET): for code in which the tests spend little time, so that optimising it costs more than it
# saves. These options halve its compile time.
function(circula_compile_fast target)
  if(CIRCULA_QUICK OR CIRCULA_SANITIZE)
    target_compile_options(${target} PRIVATE -O0 -U_FORTIFY_SOURCE)
  else()
    target_compile_options(${target} PRIVATE $<$<CONFIG:Release>:-Og;-g0>)
  endif()
endfunction()

# circula_link_first(LIBRARY): the linker keeps the first copy of each inline function. Unless an optimised library
# comes first in every program, it runs the copies from unoptimised code.
function(circula_link_first library)
  if(CIRCULA_QUICK OR CIRCULA_SANITIZE)
    target_link_options(${library} INTERFACE "LINKER:--whole-archive,$<TARGET_FILE:${library}>,--no-whole-archive")
  endif()
endfunction()
