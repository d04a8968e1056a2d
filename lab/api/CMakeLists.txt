# <lockstep/lockstep.hpp>. Only lockstep::cli links the command line and the viewer.
lockstep_library(lockstep OPTIMISE -Og PARTS . LINKS lockstep_sweep lockstep_search)
lockstep_publish(lockstep)
target_include_directories(lockstep_lockstep PUBLIC
  $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}/include>
  $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}>)
# Compiled into the user's program, because only the package knows where it has been installed.
target_compile_definitions(lockstep_lockstep INTERFACE
  $<BUILD_INTERFACE:LOCKSTEP_CATALOGUE_FOLDER="${PROJECT_SOURCE_DIR}/scenarios">
  $<INSTALL_INTERFACE:LOCKSTEP_CATALOGUE_FOLDER="$<INSTALL_PREFIX>/${CMAKE_INSTALL_DATADIR}/lockstep/scenarios">)

if(LOCKSTEP_LIBRARY_ONLY)
  return()
endif()
lockstep_library(cli OPTIMISE -Og PARTS cli LINKS lockstep_lockstep lockstep_other_commands)
lockstep_publish(cli)
if(LOCKSTEP_HAS_IMGUI)
  target_link_libraries(lockstep_cli PRIVATE lockstep_viewer)
  target_compile_definitions(lockstep_cli PRIVATE LOCKSTEP_HAS_VIEWER)
endif()
