# cmake --install: the programs with scenarios, documentation, adapters and examples (component `programs`), the C++ library
# (`library`, see docs/guides/library.md), and the programs that test Lockstep itself (`tests`).
include(CMakePackageConfigHelpers)

set(data_folder ${CMAKE_INSTALL_DATADIR}/lockstep)
set(package_folder ${CMAKE_INSTALL_LIBDIR}/cmake/lockstep)

set(CMAKE_INSTALL_DEFAULT_COMPONENT_NAME programs)
foreach(program lockstep lockstep-viz)
  if(TARGET ${program})
    install(TARGETS ${program} RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR})
  endif()
endforeach()
if(LOCKSTEP_HAS_WINDOW)
  install(FILES viz/window/lockstep.desktop DESTINATION ${CMAKE_INSTALL_DATADIR}/applications)
  install(FILES viz/window/lockstep.svg DESTINATION ${CMAKE_INSTALL_DATADIR}/icons/hicolor/scalable/apps)
endif()
if(TARGET lockstep-real)
  # A quick build has them only after their first use.
  install(TARGETS lockstep-real RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} OPTIONAL)
  install(TARGETS lockstep-clock lockstep-postgres lockstep-sockets LIBRARY DESTINATION ${CMAKE_INSTALL_LIBDIR}/lockstep OPTIONAL)
endif()

# Side by side as in the source tree, so that the links between them work.
set(staging ${PROJECT_BINARY_DIR}/staging)
install(CODE "set(SOURCE [[${PROJECT_SOURCE_DIR}]])
              set(STAGING [[${staging}]])
              set(PROGRAM [[$<TARGET_FILE:lockstep>]])")
install(SCRIPT cmake/StageInstallation.cmake)
install(DIRECTORY ${staging}/data/ DESTINATION ${data_folder} USE_SOURCE_PERMISSIONS)
install(FILES ${staging}/bash DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions RENAME lockstep)
install(FILES ${staging}/zsh DESTINATION ${CMAKE_INSTALL_DATADIR}/zsh/site-functions RENAME _lockstep)
install(FILES ${staging}/man DESTINATION ${CMAKE_INSTALL_MANDIR}/man1 RENAME lockstep.1)
install(CODE "file(REMOVE_RECURSE [[${staging}]])")  # after sudo, it would be in the way of the next installation
file(RELATIVE_PATH docs_link "/${CMAKE_INSTALL_DOCDIR}" "/${data_folder}/docs")
file(CREATE_LINK ${docs_link} ${PROJECT_BINARY_DIR}/manual SYMBOLIC)
install(FILES ${PROJECT_BINARY_DIR}/manual DESTINATION ${CMAKE_INSTALL_DOCDIR})

set(CMAKE_INSTALL_DEFAULT_COMPONENT_NAME tests)
foreach(program conformance redis-conformance)
  if(TARGET ${program})
    install(TARGETS ${program} RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR})
  endif()
endforeach()
if(TARGET lockstep-bench)
  install(TARGETS lockstep-bench RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} OPTIONAL)  # quick-tests does not build it
endif()

set(CMAKE_INSTALL_DEFAULT_COMPONENT_NAME library)
include(LockstepPublicLibrary)

configure_package_config_file(cmake/lockstepConfig.cmake.in ${CMAKE_CURRENT_BINARY_DIR}/lockstepConfig.cmake
                              INSTALL_DESTINATION ${package_folder})
write_basic_package_version_file(${CMAKE_CURRENT_BINARY_DIR}/lockstepConfigVersion.cmake
                                 COMPATIBILITY SameMajorVersion)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/lockstepConfig.cmake ${CMAKE_CURRENT_BINARY_DIR}/lockstepConfigVersion.cmake
              cmake/FindLibcsv.cmake cmake/Findimgui.cmake
        DESTINATION ${package_folder})
