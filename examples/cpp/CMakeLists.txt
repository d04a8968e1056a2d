cmake_minimum_required(VERSION 4.4)
project(my_lock LANGUAGES CXX)
find_package(lockstep 0.9 REQUIRED)
find_package(Catch2 3 REQUIRED)

add_executable(lock-test lock_test.cpp)
target_link_libraries(lock-test PRIVATE lockstep::lockstep Catch2::Catch2WithMain)

add_executable(my-lockstep main.cpp)
target_link_libraries(my-lockstep PRIVATE lockstep::cli)
