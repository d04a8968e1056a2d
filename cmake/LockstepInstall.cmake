# cmake --install: the programs, scenarios, documentation, adapters and examples, and the C++ library (docs/library.md).
include(CMakePackageConfigHelpers)

set(package_folder ${CMAKE_INSTALL_LIBDIR}/cmake/lockstep)

foreach(program lockstep lockstep-viz conformance redis-conformance)
  if(TARGET ${program})
    install(TARGETS ${program} RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR})
  endif()
endforeach()
if(TARGET lockstep-bench)
  install(TARGETS lockstep-bench RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} OPTIONAL)  # quick-tests does not build it
endif()

get_property(libraries GLOBAL PROPERTY LOCKSTEP_LIBRARIES)
install(TARGETS ${libraries} EXPORT lockstepTargets ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR})
install(EXPORT lockstepTargets NAMESPACE lockstep:: DESTINATION ${package_folder})

set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS cmake/installed-headers.txt)
file(STRINGS cmake/installed-headers.txt headers REGEX "^[a-z]")
foreach(header ${headers})
  cmake_path(GET header PARENT_PATH folder)
  install(FILES ${header} DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/lockstep/${folder})
endforeach()
install(DIRECTORY include/lockstep DESTINATION ${CMAKE_INSTALL_INCLUDEDIR})

# Side by side as in the source tree, so that the links between them work.
install(FILES README.md CONTRIBUTING.md DESTINATION ${CMAKE_INSTALL_DATADIR}/lockstep)
install(DIRECTORY assignments courses scenarios docs DESTINATION ${CMAKE_INSTALL_DATADIR}/lockstep)
install(DIRECTORY adapters examples DESTINATION ${CMAKE_INSTALL_DATADIR}/lockstep OPTIONAL USE_SOURCE_PERMISSIONS
        REGEX "/(node_modules|__pycache__|build|venv|[^/]*\\.egg-info|\\.[^/]*)$" EXCLUDE)
file(RELATIVE_PATH docs_link "/${CMAKE_INSTALL_DOCDIR}" "/${CMAKE_INSTALL_DATADIR}/lockstep/docs")
file(CREATE_LINK ${docs_link} ${PROJECT_BINARY_DIR}/manual SYMBOLIC)
install(FILES ${PROJECT_BINARY_DIR}/manual DESTINATION ${CMAKE_INSTALL_DOCDIR})

configure_package_config_file(cmake/lockstepConfig.cmake.in ${CMAKE_CURRENT_BINARY_DIR}/lockstepConfig.cmake
                              INSTALL_DESTINATION ${package_folder})
write_basic_package_version_file(${CMAKE_CURRENT_BINARY_DIR}/lockstepConfigVersion.cmake
                                 COMPATIBILITY SameMajorVersion)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/lockstepConfig.cmake ${CMAKE_CURRENT_BINARY_DIR}/lockstepConfigVersion.cmake
              cmake/FindLibcsv.cmake cmake/Findimgui.cmake
        DESTINATION ${package_folder})
