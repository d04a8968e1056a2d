cmake_minimum_required(VERSION 4.4)
project(consumer LANGUAGES CXX)
find_package(lockstep 0.8 REQUIRED) # a project that was written for an earlier release
add_executable(consumer main.cpp)
target_link_libraries(consumer PRIVATE lockstep::lockstep)
