# Storage daemons over TLS. The test links Stowage::tls without the extent manager, as a daemon does.
add_stowage_test(tls_test test/client_directory_test.cpp test/fake_tls_server.cpp test/tls_chunk_test.cpp)
target_link_libraries(tls_test PRIVATE stowage_tls OpenSSL::SSL Threads::Threads)
