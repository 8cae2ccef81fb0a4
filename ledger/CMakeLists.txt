file(GLOB_RECURSE protos CONFIGURE_DEPENDS *.proto)
circula_proto(ledger_proto ${protos})
circula_layer(ledger LINK circula_crypto circula_ledger_proto leveldb rocksdb PkgConfig::xxhash
              Boost::json lemon ALONE circulation rocksdb_env rocksdb_options rocksdb_storage)
circula_precompile(circula_ledger)
circula_link_first(circula_ledger_proto)
circula_link_first(circula_ledger)
