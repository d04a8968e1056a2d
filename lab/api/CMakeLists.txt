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
