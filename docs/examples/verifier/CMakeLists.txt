cmake_minimum_required(VERSION 3.25)
project(verifier LANGUAGES CXX)

find_package(Circula 0.2 REQUIRED)
add_executable(check_file check_file.cpp)
target_link_libraries(check_file PRIVATE Circula::verifier)
