if(SYNOD_ROCKSDB)
  synod_add_library(rocksdb DEPENDS synod::base absl::statusor absl::function_ref
                    PRIVATE_DEPENDS RocksDB::library Threads::Threads)
endif()
