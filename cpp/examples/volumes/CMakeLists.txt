cmake_minimum_required(VERSION 3.20)
project(Volumes LANGUAGES CXX)

find_package(Stowage 0.9 REQUIRED COMPONENTS extent_manager)

add_executable(volumes commands.cpp disk_comparison.cpp disks.cpp files.cpp repairs.cpp replicas.cpp service.cpp table.cpp
                       volumes.cpp)
# One translation unit, so that the headers are read once.
set_target_properties(volumes PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0)
target_link_libraries(volumes PRIVATE Stowage::extent_manager)
