cmake_minimum_required(VERSION 3.20)
project(Volumes LANGUAGES CXX)

find_package(Stowage 0.7 REQUIRED COMPONENTS extent_manager)

add_executable(volumes volumes.cpp)
target_link_libraries(volumes PRIVATE Stowage::extent_manager)
