file(GLOB_RECURSE protos CONFIGURE_DEPENDS *.proto)
circula_proto(node_proto ${protos})
target_link_libraries(circula_node_proto PUBLIC circula_ledger_proto)
circula_layer(node LINK circula_ledger circula_consensus circula_node_proto OpenSSL::SSL ${CURL_LIBRARY} Boost::url
              spdlog::spdlog prometheus_core PkgConfig::tomlplusplus Threads::Threads ${utf8proc_LINK_LIBRARIES} ${OPENCC_LIBRARY}
              ${RE2_LIBRARY}
              ALONE "http_(client|connection|server|stream)" "openapi/[a-z_]+" "pages" "peer_transport.*")
circula_precompile(circula_node RARELY_HOT)
# spdlog defines this macro, with which GCC rejects the precompiled fmt. It only affects the visibility of symbols.
target_compile_options(circula_node PUBLIC $<$<CXX_COMPILER_ID:GNU>:-UFMT_SHARED>)

foreach(name definition words)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/definitions/import/${name}.json)
  file(READ ${CMAKE_SOURCE_DIR}/definitions/import/${name}.json import_${name})
endforeach()
configure_file(imports/embedded.cpp.in imports_embedded.cpp @ONLY)
target_sources(circula_node PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/imports_embedded.cpp)

set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/definitions/waits.json)
file(READ ${CMAKE_SOURCE_DIR}/definitions/waits.json waits)
configure_file(api/waits_embedded.cpp.in waits_embedded.cpp @ONLY)
target_sources(circula_node PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/waits_embedded.cpp)

foreach(language en zh)
  file(GLOB files CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/definitions/locale/${language}/*.json)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${files})
  set(messages_${language} "{}")
  foreach(file ${files})
    file(READ ${file} entries)
    string(APPEND messages_${language} ",${entries}")
  endforeach()
endforeach()
configure_file(messages/embedded.cpp.in messages_embedded.cpp @ONLY)
target_sources(circula_node PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/messages_embedded.cpp)

# False alarms of GCC about coroutines: mismatched allocation once they are inlined; and that the thread
# sanitizer does not see Asio's fences (it does see the mutexes beside them).
set(asio_options -Wno-mismatched-new-delete)
if(CIRCULA_SANITIZE MATCHES "thread" AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  list(APPEND asio_options -Wno-tsan)
endif()
target_compile_options(circula_node PRIVATE ${asio_options})
# What a mutex guards (node/runtime/mutex.h).
target_compile_options(circula_node PRIVATE $<$<CXX_COMPILER_ID:Clang>:-Wthread-safety>)
circula_together(circula_node peers/peer_transport.cpp peers/peer_transport_channel.cpp peers/peer_transport_connect.cpp)
circula_together(circula_node http/http_client.cpp http/http_connection.cpp http/http_server.cpp http/http_stream.cpp
                 pages/pages.cpp)
file(GLOB openapi CONFIGURE_DEPENDS openapi/*.cpp)
circula_together(circula_node ${openapi})
