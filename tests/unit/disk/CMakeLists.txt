synod_add_test(row_seal_test LABEL unit SOURCES row_seal_test.cpp DEPENDS synod::disk)
