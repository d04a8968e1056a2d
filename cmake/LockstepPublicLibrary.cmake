# Installs lockstep::lockstep and lockstep::cli, the headers that the manual names, and whatever those need. Any other
# header or library may change in any release.

file(GLOB public_headers RELATIVE ${PROJECT_SOURCE_DIR} CONFIGURE_DEPENDS sim/services/*/requests.hpp)
list(APPEND public_headers include/lockstep/lockstep.hpp sim/check/history.hpp sim/lock/page.hpp sim/lock/patience.hpp
                           algorithms/registry.hpp algorithms/redis/common.hpp)

set(headers)
while(public_headers)
  list(POP_FRONT public_headers header)
  if(header IN_LIST headers)
    continue()
  endif()
  list(APPEND headers ${header})
  file(STRINGS ${header} included REGEX "^#include \"")
  list(TRANSFORM included REPLACE "^#include \"([^\"]+)\".*" "\\1")
  list(APPEND public_headers ${included})
endwhile()
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${headers})
foreach(header ${headers})
  cmake_path(GET header PARENT_PATH folder)
  string(REPLACE include/lockstep "" folder ${folder})
  install(FILES ${header} DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/lockstep/${folder})
endforeach()

# A static library does not contain those that it links, so they are exported too, as lockstep::internal_NAME.
set(public_libraries lockstep_lockstep lockstep_cli)
get_property(libraries GLOBAL PROPERTY lockstep_source_libraries)  # they are linked under their packages' names
while(public_libraries)
  list(POP_FRONT public_libraries library)
  if(library IN_LIST libraries OR NOT TARGET ${library})
    continue()
  endif()
  list(APPEND libraries ${library})
  get_target_property(links ${library} LINK_LIBRARIES)
  string(REGEX MATCHALL "lockstep_[a-z_]+" links "${links}")
  list(APPEND public_libraries ${links})
endwhile()
install(TARGETS ${libraries} EXPORT lockstepTargets ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR})
install(EXPORT lockstepTargets NAMESPACE lockstep:: DESTINATION ${package_folder})
