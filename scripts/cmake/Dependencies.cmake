# Every dependency is a Debian package; scripts/setup installs them.
find_package(Threads REQUIRED)
find_package(Boost 1.81 CONFIG REQUIRED COMPONENTS json url)
find_package(OpenSSL 3.0 REQUIRED)
find_package(Protobuf 3.21 REQUIRED)
find_package(spdlog REQUIRED)
find_package(CLI11 REQUIRED)
find_package(pugixml REQUIRED)
find_package(PkgConfig REQUIRED)
pkg_check_modules(sodium REQUIRED IMPORTED_TARGET libsodium)
pkg_check_modules(utf8proc REQUIRED IMPORTED_TARGET libutf8proc)
pkg_check_modules(tomlplusplus REQUIRED IMPORTED_TARGET tomlplusplus)
pkg_check_modules(xxhash REQUIRED IMPORTED_TARGET libxxhash)
option(CIRCULA_JEMALLOC "Use jemalloc instead of the C library's allocator" ON)
if(CIRCULA_JEMALLOC AND NOT CIRCULA_SANITIZE)  # sanitizers bring their own allocator
  pkg_check_modules(jemalloc REQUIRED IMPORTED_TARGET jemalloc)
endif()

find_path(CSV_INCLUDE_DIR csv.h REQUIRED)
find_library(CSV_LIBRARY csv REQUIRED)
add_library(csv INTERFACE)
target_include_directories(csv SYSTEM INTERFACE ${CSV_INCLUDE_DIR})
target_link_libraries(csv INTERFACE ${CSV_LIBRARY})

# Tables: regular expressions in linear time, .xlsx, and a strict check of XML.
find_library(FMT_LIBRARY fmt REQUIRED)
find_library(RE2_LIBRARY re2 REQUIRED)
find_library(ZIP_LIBRARY zip REQUIRED)
find_library(EXPAT_LIBRARY expat REQUIRED)

# circula feed.
pkg_check_modules(libpq REQUIRED libpq)

# The portal's store, mail and webhooks.
find_library(SQLITECPP_LIBRARY SQLiteCpp REQUIRED)
find_library(SQLITE_LIBRARY sqlite3 REQUIRED)
find_library(CURL_LIBRARY curl REQUIRED)

# Rotated gateway logs.
foreach(name z bz2 lzma zstd)
  find_library(${name}_LIBRARY ${name} REQUIRED)
  list(APPEND COMPRESSION_LIBRARIES ${${name}_LIBRARY})
endforeach()

find_path(MUSTACHE_INCLUDE_DIR kainjow/mustache.hpp REQUIRED)
add_library(mustache INTERFACE)
target_include_directories(mustache SYSTEM INTERFACE ${MUSTACHE_INCLUDE_DIR})

# The audit's circulations use only its templates.
find_path(LEMON_INCLUDE_DIR lemon/network_simplex.h REQUIRED)
add_library(lemon INTERFACE)
target_include_directories(lemon SYSTEM INTERFACE ${LEMON_INCLUDE_DIR})

find_library(OPENCC_LIBRARY opencc REQUIRED)

find_path(LEVELDB_INCLUDE_DIR leveldb/db.h REQUIRED)
find_library(LEVELDB_LIBRARY leveldb REQUIRED)
add_library(leveldb INTERFACE)
target_include_directories(leveldb SYSTEM INTERFACE ${LEVELDB_INCLUDE_DIR})
target_link_libraries(leveldb INTERFACE ${LEVELDB_LIBRARY})

find_path(ROCKSDB_INCLUDE_DIR rocksdb/db.h REQUIRED)
find_library(ROCKSDB_LIBRARY rocksdb REQUIRED)
add_library(rocksdb INTERFACE)
target_include_directories(rocksdb SYSTEM INTERFACE ${ROCKSDB_INCLUDE_DIR})
target_link_libraries(rocksdb INTERFACE ${ROCKSDB_LIBRARY})

# Only the registry and the text serialiser: the pull part brings a second web server.
find_path(PROMETHEUS_INCLUDE_DIR prometheus/registry.h REQUIRED)
find_library(PROMETHEUS_CORE_LIBRARY prometheus-cpp-core REQUIRED)
add_library(prometheus_core INTERFACE)
target_include_directories(prometheus_core SYSTEM INTERFACE ${PROMETHEUS_INCLUDE_DIR})
target_link_libraries(prometheus_core INTERFACE ${PROMETHEUS_CORE_LIBRARY})

if(CIRCULA_TESTS)
  find_package(GTest REQUIRED)
endif()
