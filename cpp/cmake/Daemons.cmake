# The example storage daemon.
add_executable(daemon examples/daemon.cpp)
target_link_libraries(daemon PRIVATE stowage)
target_compile_options(daemon PRIVATE ${strict})

if(TARGET stowage_tls)
  target_compile_options(stowage_tls PRIVATE ${strict})
  target_link_libraries(daemon PRIVATE stowage_tls)
  target_compile_definitions(daemon PRIVATE DAEMON_WITH_TLS)
endif()
