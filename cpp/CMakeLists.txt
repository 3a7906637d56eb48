cmake_minimum_required(VERSION 3.20)
project(Stowage VERSION 0.9.0 DESCRIPTION "Stowage's clients for storage daemons and extent managers" LANGUAGES CXX)

include(CMakePackageConfigHelpers)
include(GNUInstallDirs)
include(cmake/Codecs.cmake)

add_library(
  stowage STATIC
  src/boot_id.cpp
  src/chunk_client.cpp
  src/chunk_driver.cpp
  src/chunk_frames.cpp
  src/chunk_identity.cpp
  src/chunk_protocol.cpp
  src/datagram_seal.cpp
  src/datagram_socket.cpp
  src/file_system.cpp
  src/frame.cpp
  src/handshake.cpp
  src/ip_address.cpp
  src/lookup.cpp
  src/path_watch.cpp
  src/secrets_file.cpp
  src/segment_fence.cpp
  src/session.cpp
  src/sha256.cpp
  src/uuid.cpp)
add_library(Stowage::stowage ALIAS stowage)
find_package(Threads REQUIRED)
target_link_libraries(stowage PRIVATE Threads::Threads)
target_compile_features(stowage PUBLIC cxx_std_17)
set_target_properties(stowage PROPERTIES CXX_EXTENSIONS OFF POSITION_INDEPENDENT_CODE ON)
target_include_directories(stowage PUBLIC $<BUILD_INTERFACE:${CMAKE_CURRENT_SOURCE_DIR}/include>
                                          $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}>)
target_include_directories(stowage SYSTEM PUBLIC $<BUILD_INTERFACE:${stowage_generated}>)

# Extent managers speak TLS. They are a library of their own, so that storage daemons need no OpenSSL.
find_package(OpenSSL 1.1.1)
if(OpenSSL_FOUND)
  add_library(
    stowage_extent_manager STATIC
    src/extent/chunk_pages.cpp
    src/extent/copies.cpp
    src/extent/core_requests.cpp
    src/extent/core_session.cpp
    src/extent/core_table.cpp
    src/extent/extent_protocol.cpp
    src/extent/ledger.cpp
    src/extent/move_picker.cpp
    src/extent/outbox.cpp
    src/extent/quotas.cpp
    src/extent/refusals.cpp
    src/extent/replies.cpp
    src/extent/reports.cpp
    src/extent/reposition_queue.cpp
    src/extent/spread/extent_index.cpp
    src/extent/spread/extent_records.cpp
    src/extent/spread/extent_spread.cpp
    src/extent/spread/fleet_view.cpp
    src/extent/spread/goal_picker.cpp
    src/extent/spread/spread_census.cpp
    src/extent/spread/spread_monitor.cpp
    src/extent/spread/spread_publisher.cpp
    src/extent/table/disk_checker.cpp
    src/extent/table/findings_publisher.cpp
    src/extent/table/table_proof.cpp
    src/tls/extent_manager_client.cpp)
  include(cmake/Tls.cmake)
  add_library(Stowage::extent_manager ALIAS stowage_extent_manager)
  target_link_libraries(stowage_extent_manager PUBLIC stowage stowage_tls PRIVATE OpenSSL::SSL)
  set_target_properties(stowage_extent_manager PROPERTIES EXPORT_NAME extent_manager CXX_EXTENSIONS OFF
                                                          POSITION_INDEPENDENT_CODE ON)
  install(TARGETS stowage_extent_manager EXPORT StowageExtentManagerTargets)
  install(EXPORT StowageExtentManagerTargets NAMESPACE Stowage:: DESTINATION ${CMAKE_INSTALL_LIBDIR}/cmake/Stowage)
else()
  message(STATUS "No OpenSSL: the client for extent managers is neither built nor tested")
endif()

install(TARGETS stowage EXPORT StowageTargets)
install(DIRECTORY include/stowage ${stowage_generated}/stowage_codecs DESTINATION ${CMAKE_INSTALL_INCLUDEDIR})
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
if(OpenSSL_FOUND)
  target_compile_options(stowage_extent_manager PRIVATE ${strict})
endif()

include(cmake/Daemons.cmake)

include(CTest)
if(BUILD_TESTING)
  find_package(GTest)
  function(add_stowage_test name)
    add_executable(${name} ${ARGN})
    target_compile_options(${name} PRIVATE ${strict})
    if(GTest_FOUND)
      target_compile_definitions(${name} PRIVATE STOWAGE_GOOGLETEST)
      target_link_libraries(${name} PRIVATE GTest::gtest_main)
    else()
      target_sources(${name} PRIVATE test/check.cpp)
    endif()
    add_test(NAME ${name} COMMAND ${name})
  endfunction()

  add_stowage_test(
    stowage_test
    test/chunk_client_test.cpp
    test/chunk_identity_test.cpp
    test/datagram_seal_test.cpp
    test/fake_names.cpp
    test/fake_server.cpp
    test/path_watch_test.cpp
    test/secrets_file_test.cpp
    test/segment_fence_test.cpp
    test/sha256_test.cpp)
  target_link_libraries(stowage_test PRIVATE stowage Threads::Threads ${CMAKE_DL_LIBS})

  # The Java tests compare the puppets with their SDK.
  add_executable(chunk_puppet test/chunk_puppet.cpp)
  target_link_libraries(chunk_puppet PRIVATE stowage)
  target_compile_options(chunk_puppet PRIVATE ${strict})

  if(OpenSSL_FOUND)
    add_stowage_test(extent_manager_test test/disk_checks_test.cpp test/extent_index_test.cpp test/extent_manager_client_test.cpp
                     test/fake_names.cpp test/fake_tls_server.cpp test/impossible_figures_test.cpp test/table_proof_test.cpp)
    target_link_libraries(extent_manager_test PRIVATE stowage_extent_manager OpenSSL::SSL ${CMAKE_DL_LIBS})

    include(cmake/TlsTests.cmake OPTIONAL)

    add_executable(puppet test/puppet.cpp)
    target_link_libraries(puppet PRIVATE stowage_extent_manager)
    target_compile_options(puppet PRIVATE ${strict})
  endif()
endif()
