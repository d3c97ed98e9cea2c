if(TARGET synod::rocksdb)
  synod_add_test(rocksdb_test LABEL unit
                 SOURCES contract_test.cpp directories_test.cpp keys_test.cpp logs_test.cpp lost_write_test.cpp
                         ../sqlite/file_calls.cpp
                 DEPENDS synod::rocksdb RocksDB::library)
  target_link_options(rocksdb_test PRIVATE LINKER:--wrap=rename,--wrap=unlink,--wrap=fsync)
endif()
