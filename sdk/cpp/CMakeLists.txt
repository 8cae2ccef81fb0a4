# The verifier for other C++ programs: one shared library that shows its header's functions and nothing else, so
# that it meets no other Protobuf or Boost in the program that uses it.
include(GNUInstallDirs)
add_library(circula_verifier SHARED verifier.cpp)
add_library(Circula::verifier ALIAS circula_verifier)
target_link_libraries(circula_verifier PRIVATE circula_flags circula_ledger)
target_include_directories(circula_verifier INTERFACE $<BUILD_INTERFACE:${CMAKE_CURRENT_SOURCE_DIR}>
                                                      $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}>)
target_link_options(circula_verifier PRIVATE -Wl,--exclude-libs,ALL -Wl,--gc-sections)
# A program that links it may have loaded an older standard library.
target_link_options(circula_verifier PRIVATE -static-libstdc++)
# Programs that were built against 0.2 keep working, so the SOVERSION does not follow the version.
set_target_properties(circula_verifier PROPERTIES EXPORT_NAME verifier OUTPUT_NAME circula-verifier
                      VERSION ${PROJECT_VERSION} SOVERSION 0.2)

install(TARGETS circula_verifier EXPORT Circula LIBRARY DESTINATION ${CMAKE_INSTALL_LIBDIR} COMPONENT verifier)
install(FILES circula/verifier.h DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/circula COMPONENT verifier)
install(EXPORT Circula FILE CirculaConfig.cmake NAMESPACE Circula:: DESTINATION ${CMAKE_INSTALL_LIBDIR}/cmake/Circula
        COMPONENT verifier)
include(CMakePackageConfigHelpers)
write_basic_package_version_file(${CMAKE_CURRENT_BINARY_DIR}/CirculaConfigVersion.cmake COMPATIBILITY SameMajorVersion)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/CirculaConfigVersion.cmake DESTINATION ${CMAKE_INSTALL_LIBDIR}/cmake/Circula
        COMPONENT verifier)
