cmake_minimum_required(VERSION 3.20)
project(Stowage VERSION 0.3.0 DESCRIPTION "Stowage's client for storage daemons" LANGUAGES CXX)

include(CMakePackageConfigHelpers)
include(GNUInstallDirs)

add_library(
  stowage STATIC
  src/chunk_client.cpp
  src/chunk_frames.cpp
  src/chunk_protocol.cpp
  src/datagram_seal.cpp
  src/datagram_socket.cpp
  src/frame.cpp
  src/handshake.cpp
  src/ip_address.cpp
  src/lookup.cpp
  src/secrets_file.cpp
  src/session.cpp
  src/sha256.cpp)
add_library(Stowage::stowage ALIAS stowage)
find_package(Threads REQUIRED)
target_link_libraries(stowage PRIVATE Threads::Threads)
target_compile_features(stowage PUBLIC cxx_std_17)
set_target_properties(stowage PROPERTIES CXX_EXTENSIONS OFF POSITION_INDEPENDENT_CODE ON)
target_include_directories(stowage PUBLIC $<BUILD_INTERFACE:${CMAKE_CURRENT_SOURCE_DIR}/include>
                                          $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}>)
target_include_directories(stowage SYSTEM PUBLIC $<BUILD_INTERFACE:${CMAKE_CURRENT_SOURCE_DIR}/generated>)

install(TARGETS stowage EXPORT StowageTargets)
install(DIRECTORY include/stowage generated/stowage_codecs DESTINATION ${CMAKE_INSTALL_INCLUDEDIR})
install(EXPORT StowageTargets NAMESPACE Stowage:: DESTINATION ${CMAKE_INSTALL_LIBDIR}/cmake/Stowage)
configure_package_config_file(cmake/StowageConfig.cmake.in StowageConfig.cmake
                              INSTALL_DESTINATION ${CMAKE_INSTALL_LIBDIR}/cmake/Stowage)
write_basic_package_version_file(StowageConfigVersion.cmake COMPATIBILITY AnyNewerVersion)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/StowageConfig.cmake ${CMAKE_CURRENT_BINARY_DIR}/StowageConfigVersion.cmake
        DESTINATION ${CMAKE_INSTALL_LIBDIR}/cmake/Stowage)

# A program that takes the sources in with add_subdirectory wants neither tests nor examples.
if(NOT CMAKE_SOURCE_DIR STREQUAL CMAKE_CURRENT_SOURCE_DIR)
  return()
endif()

set(strict -Wall -Wextra -Wpedantic -Wconversion)
target_compile_options(stowage PRIVATE ${strict})

add_executable(daemon examples/daemon.cpp)
target_link_libraries(daemon PRIVATE stowage)
target_compile_options(daemon PRIVATE ${strict})

include(CTest)
if(BUILD_TESTING)
  add_executable(
    stowage_test
    test/chunk_client_test.cpp
    test/datagram_seal_test.cpp
    test/fake_names.cpp
    test/fake_server.cpp
    test/secrets_file_test.cpp
    test/sha256_test.cpp)
  target_link_libraries(stowage_test PRIVATE stowage ${CMAKE_DL_LIBS})
  target_compile_options(stowage_test PRIVATE ${strict})
  find_package(GTest)
  if(GTest_FOUND)
    target_compile_definitions(stowage_test PRIVATE STOWAGE_GOOGLETEST)
    target_link_libraries(stowage_test PRIVATE GTest::gtest_main)
  else()
    target_sources(stowage_test PRIVATE test/check.cpp)
  endif()
  add_test(NAME stowage_test COMMAND stowage_test)
endif()
