# The TLS transport, which needs OpenSSL.
target_sources(stowage_extent_manager PRIVATE src/tls/framed_stream.cpp src/tls/successor_search.cpp src/tls/tls_session.cpp
                                              src/tls/tls_stream.cpp)
