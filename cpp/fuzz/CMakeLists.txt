# The fuzz target of the clients. It is a project of its own, because it needs clang: run it with `.ci/faults fuzz Cpp SECONDS`.
cmake_minimum_required(VERSION 3.20)
project(StowageFuzz LANGUAGES CXX)

set(CMAKE_CXX_STANDARD 17)
set(CMAKE_UNITY_BUILD ON)
set(CMAKE_UNITY_BUILD_BATCH_SIZE 0)
add_compile_options(-O1 -gline-tables-only -fsanitize=fuzzer-no-link,address,undefined -fno-sanitize-recover=all)
add_compile_definitions(_GLIBCXX_ASSERTIONS)
add_link_options(-fsanitize=address,undefined)
include_directories(../include ../src)
include(../cmake/Codecs.cmake)
include_directories(SYSTEM ${stowage_generated})

file(GLOB core CONFIGURE_DEPENDS ../src/*.cpp)
file(GLOB tls CONFIGURE_DEPENDS ../src/tls/*.cpp)
file(GLOB_RECURSE extent CONFIGURE_DEPENDS ../src/extent/*.cpp)

# memory_sockets.cpp replaces TlsStream and DatagramSocket. The file of the latter is needed for its addresses.
list(FILTER tls EXCLUDE REGEX "tls_stream.cpp$")
set_source_files_properties(../src/datagram_socket.cpp PROPERTIES COMPILE_DEFINITIONS DatagramSocket=UnusedDatagramSocket)

add_library(core OBJECT ${core})
add_library(tls OBJECT ${tls})
add_library(extent OBJECT ${extent})
add_library(harness OBJECT applications.cpp input.cpp memory_server.cpp memory_sockets.cpp)

add_executable(fuzz_clients fuzz_clients.cpp)
target_link_libraries(fuzz_clients PRIVATE harness core tls extent -fsanitize=fuzzer)

add_executable(write_seeds write_seeds.cpp)
target_link_libraries(write_seeds PRIVATE harness core tls extent)
