file(GLOB_RECURSE protos CONFIGURE_DEPENDS *.proto)
circula_proto(ledger_proto ${protos})
circula_layer(ledger LINK circula_crypto circula_ledger_proto leveldb PkgConfig::xxhash ${zstd_LIBRARY}
              Boost::json lemon ALONE circulation)
circula_precompile(circula_ledger)
circula_link_first(circula_ledger_proto)
circula_link_first(circula_ledger)
