# The example storage daemon.
add_executable(daemon examples/daemon.cpp)
target_link_libraries(daemon PRIVATE stowage)
target_compile_options(daemon PRIVATE ${strict})
