# What is installed, and the Debian packages made of it: `circula` has the program, its manual and its services,
# `circula-dev` the verifier for other C++ programs.
include(GNUInstallDirs)

install(TARGETS circula RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT program)
install(DIRECTORY ${circula_runtime}/ DESTINATION lib/circula COMPONENT program PATTERN VERSION EXCLUDE)
set_target_properties(circula PROPERTIES INSTALL_RPATH "$ORIGIN/../lib/circula" BUILD_WITH_INSTALL_RPATH ON)

set(CPACK_PACKAGE_CONTACT "the operators of Circula <circula@example.invalid>")
set(generated ${CMAKE_BINARY_DIR}/packaged)
add_custom_target(circula_packaged ALL
                  COMMAND ${CMAKE_SOURCE_DIR}/scripts/packaging/generate $<TARGET_FILE:circula> ${PROJECT_VERSION}
                          ${CPACK_PACKAGE_CONTACT} ${generated}
                  COMMENT "Writing manual pages, completions and licences" VERBATIM)
install(DIRECTORY ${generated}/man1 DESTINATION ${CMAKE_INSTALL_MANDIR} COMPONENT program)
install(FILES ${generated}/circula.bash DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions
        RENAME circula COMPONENT program)
install(FILES ${generated}/circula.zsh DESTINATION ${CMAKE_INSTALL_DATADIR}/zsh/vendor-completions
        RENAME _circula COMPONENT program)
install(FILES ${generated}/circula.fish DESTINATION ${CMAKE_INSTALL_DATADIR}/fish/vendor_completions.d COMPONENT program)
install(FILES ${CMAKE_BINARY_DIR}/web/files/verify.html ${CMAKE_BINARY_DIR}/web/files/circula.html
        DESTINATION ${CMAKE_INSTALL_DATADIR}/circula COMPONENT program)
install(DIRECTORY monitoring DESTINATION ${CMAKE_INSTALL_DATADIR}/circula COMPONENT program)
install(FILES scripts/packaging/connector-nginx.conf scripts/packaging/portal-nginx.conf scripts/packaging/portal.toml
              scripts/packaging/node-nginx.conf scripts/packaging/download-nginx.conf scripts/packaging/exchange.toml
        DESTINATION ${CMAKE_INSTALL_DATADIR}/circula COMPONENT program)
install(FILES scripts/packaging/circula.service scripts/packaging/circula-connector.service
              scripts/packaging/circula-portal.service scripts/packaging/circula-audit.service
              scripts/packaging/circula-audit.timer DESTINATION lib/systemd/system COMPONENT program)
install(PROGRAMS scripts/packaging/send DESTINATION ${CMAKE_INSTALL_DATADIR}/circula COMPONENT program)
set(notices scripts/packaging/copyright ${generated}/changelog.gz)
install(FILES ${notices} DESTINATION ${CMAKE_INSTALL_DOCDIR} COMPONENT program)
install(FILES ${notices} DESTINATION ${CMAKE_INSTALL_DOCDIR}-dev COMPONENT verifier)
install(DIRECTORY ${generated}/licences DESTINATION ${CMAKE_INSTALL_DOCDIR}-dev COMPONENT verifier PATTERN npm EXCLUDE)
install(DIRECTORY docs ${generated}/licences DESTINATION ${CMAKE_INSTALL_DOCDIR} COMPONENT program)
install(FILES README.md README.zh.md CHANGELOG.md CONTRIBUTING.md SECURITY.md DESTINATION ${CMAKE_INSTALL_DOCDIR} COMPONENT program)

set(CPACK_GENERATOR DEB)
set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_COMPONENTS_ALL program verifier)
set(CPACK_COMPONENTS_GROUPING IGNORE)
set(CPACK_STRIP_FILES ON)
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_SECTION net)
set(CPACK_DEBIAN_PROGRAM_PACKAGE_NAME circula)
set(CPACK_DEBIAN_PROGRAM_PACKAGE_DEPENDS "ca-certificates, passwd, libopencc-data")
set(CPACK_DEBIAN_PROGRAM_PACKAGE_CONTROL_EXTRA
    "${CMAKE_SOURCE_DIR}/scripts/packaging/postinst;${CMAKE_SOURCE_DIR}/scripts/packaging/prerm")
set(CPACK_DEBIAN_VERIFIER_PACKAGE_NAME circula-dev)
set(CPACK_DEBIAN_VERIFIER_PACKAGE_SECTION libdevel)
set(CPACK_DEBIAN_VERIFIER_PACKAGE_CONTROL_EXTRA ${CMAKE_SOURCE_DIR}/scripts/packaging/triggers ${CMAKE_BINARY_DIR}/shlibs)
file(GENERATE OUTPUT ${CMAKE_BINARY_DIR}/shlibs CONTENT
     "libcircula-verifier $<TARGET_PROPERTY:circula_verifier,SOVERSION> circula-dev (>= ${PROJECT_VERSION})\n")
set(CPACK_DEBIAN_PROGRAM_PACKAGE_CONTROL_STRICT_PERMISSION ON)  # it would make the verifier's `triggers` executable
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "permissioned ledger for data markets")
set(CPACK_DEBIAN_PROGRAM_DESCRIPTION "Circula records data ownership, trades and income. This package contains
the node, the connector, the portal, the command line, the web UI and the
manual.")
set(CPACK_DEBIAN_VERIFIER_DESCRIPTION "This package contains the C++ library and header for verifying Circula's
proofs offline.")
include(CPack)
