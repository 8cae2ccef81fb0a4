cmake_minimum_required(VERSION 4.4)
project(verifier LANGUAGES CXX)

find_package(Circula 0.2 REQUIRED)
add_executable(check_file check_file.cpp)
target_link_libraries(check_file PRIVATE Circula::verifier)
