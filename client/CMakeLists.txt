circula_layer(client LINK circula_node PkgConfig::utf8proc mustache ${RE2_LIBRARY})
# Only programs need the embedded files, so the library does not wait for the pages.
target_link_libraries(circula_client INTERFACE circula_web)
circula_precompile(circula_client RARELY_HOT)
