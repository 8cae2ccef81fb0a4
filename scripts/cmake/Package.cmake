# What is installed, and the Debian packages made of it: `circula` has the program, its manual and its service,
# `circula-dev` the verifier for other C++ programs.
include(GNUInstallDirs)

install(TARGETS circula RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT program)

# Manual pages and completions come out of the program itself.
set(circula_manual ${CMAKE_BINARY_DIR}/manual)
add_custom_command(OUTPUT ${circula_manual}/circula.1
                   COMMAND ${CMAKE_COMMAND} -E rm -rf ${circula_manual}
                   COMMAND ${CMAKE_COMMAND} -E make_directory ${circula_manual}
                   COMMAND circula manual --all ${circula_manual} --quiet > ${CMAKE_BINARY_DIR}/manual.log
                   COMMAND circula completion bash > ${CMAKE_BINARY_DIR}/circula.bash
                   COMMAND circula completion zsh > ${CMAKE_BINARY_DIR}/_circula
                   COMMAND circula completion fish > ${CMAKE_BINARY_DIR}/circula.fish
                   DEPENDS circula VERBATIM)
add_custom_target(circula_manual ALL DEPENDS ${circula_manual}/circula.1)
install(DIRECTORY ${circula_manual}/ DESTINATION ${CMAKE_INSTALL_MANDIR}/man1 COMPONENT program)
install(FILES ${CMAKE_BINARY_DIR}/circula.bash DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions
        RENAME circula COMPONENT program)
install(FILES ${CMAKE_BINARY_DIR}/_circula DESTINATION ${CMAKE_INSTALL_DATADIR}/zsh/vendor-completions COMPONENT program)
install(FILES ${CMAKE_BINARY_DIR}/circula.fish DESTINATION ${CMAKE_INSTALL_DATADIR}/fish/vendor_completions.d
        COMPONENT program)
install(FILES ${CMAKE_BINARY_DIR}/web/files/verify.html ${CMAKE_BINARY_DIR}/web/files/circula.html
        DESTINATION ${CMAKE_INSTALL_DATADIR}/circula COMPONENT program)
install(FILES scripts/packaging/circula.service DESTINATION lib/systemd/system COMPONENT program)
install(FILES LICENSE DESTINATION ${CMAKE_INSTALL_DOCDIR} RENAME copyright COMPONENT program)
install(DIRECTORY docs DESTINATION ${CMAKE_INSTALL_DOCDIR} COMPONENT program)
install(FILES README.md README.zh.md CHANGELOG.md CONTRIBUTING.md SECURITY.md DESTINATION ${CMAKE_INSTALL_DOCDIR} COMPONENT program)

set(CPACK_GENERATOR DEB)
set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_COMPONENTS_ALL program verifier)
set(CPACK_COMPONENTS_GROUPING IGNORE)
set(CPACK_STRIP_FILES ON)
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_PACKAGE_CONTACT "the operators of Circula <circula@example.invalid>")
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_SECTION net)
set(CPACK_DEBIAN_PROGRAM_PACKAGE_NAME circula)
set(CPACK_DEBIAN_PROGRAM_PACKAGE_DEPENDS "passwd, libopencc-data")
set(CPACK_DEBIAN_PROGRAM_PACKAGE_CONTROL_EXTRA
    "${CMAKE_SOURCE_DIR}/scripts/packaging/postinst;${CMAKE_SOURCE_DIR}/scripts/packaging/prerm")
set(CPACK_DEBIAN_VERIFIER_PACKAGE_NAME circula-dev)
set(CPACK_DEBIAN_VERIFIER_PACKAGE_SECTION libdevel)
include(CPack)
