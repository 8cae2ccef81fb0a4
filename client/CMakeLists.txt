set(generated ${CMAKE_BINARY_DIR}/proto/client/nodes)
add_custom_command(OUTPUT ${generated}/responses.h ${generated}/responses.cpp
                   COMMAND ${CMAKE_SOURCE_DIR}/scripts/response-types ${generated}
                   DEPENDS ${CMAKE_SOURCE_DIR}/scripts/response-types ${CMAKE_SOURCE_DIR}/sdk/js/openapi.json VERBATIM)

circula_layer(client LINK circula_node PkgConfig::utf8proc mustache ${RE2_LIBRARY})
target_sources(circula_client PRIVATE ${generated}/responses.cpp)
# Only programs need the embedded files, so the library does not wait for the pages.
target_link_libraries(circula_client INTERFACE circula_web)
circula_precompile(circula_client RARELY_HOT)
