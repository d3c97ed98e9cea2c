synod_add_test(disk_test LABEL unit SOURCES exports_test.cpp row_seal_test.cpp DEPENDS synod::disk)
