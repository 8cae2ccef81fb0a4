circula_layer(services LINK circula_readers ${SQLITECPP_LIBRARY} ${SQLITE_LIBRARY} ${CURL_LIBRARY})
circula_precompile(circula_services RARELY_HOT)
