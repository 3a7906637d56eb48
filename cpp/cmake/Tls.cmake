# The TLS transport. It is a library of its own, so that storage daemons that use datagrams need no OpenSSL.
add_library(
  stowage_tls STATIC
  src/tls/client_directory.cpp
  src/tls/connection_pool.cpp
  src/tls/framed_stream.cpp
  src/tls/standby.cpp
  src/tls/standbys.cpp
  src/tls/successor_search.cpp
  src/tls/tls_connector.cpp
  src/tls/tls_link.cpp
  src/tls/tls_session.cpp
  src/tls/tls_stream.cpp)
add_library(Stowage::tls ALIAS stowage_tls)
target_link_libraries(stowage_tls PUBLIC stowage PRIVATE OpenSSL::SSL Threads::Threads)
set_target_properties(stowage_tls PROPERTIES EXPORT_NAME tls CXX_EXTENSIONS OFF POSITION_INDEPENDENT_CODE ON)
install(TARGETS stowage_tls EXPORT StowageExtentManagerTargets)
