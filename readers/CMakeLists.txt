circula_layer(readers LINK circula_client csv uchardet pugixml::pugixml ${ZIP_LIBRARY} ${COMPRESSION_LIBRARIES} ${EXPAT_LIBRARY})
circula_precompile(circula_readers RARELY_HOT)
