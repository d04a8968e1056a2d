# lockstep_library(NAME [OPTIMISE level] [FOLDERS folder...] [PARTS folder...] [EXCEPT file...] [LINKS target...]):
# the library lockstep::NAME, from every .cpp in these folders. Each of FOLDERS is a target too, so that nobody has to know
# its library: sim/check is lockstep::check. Programs (*_main.cpp) and the absolute paths in EXCEPT are left out.
#
# With CMAKE_UNITY_BUILD a library is one translation unit. Most of the compiler's time goes into headers and their
# templates, once a unit, so there are few libraries of several folders each. Which folder may include which is checked
# by tests/tidy.
function(lockstep_library name)
  cmake_parse_arguments(LIBRARY "" "OPTIMISE" "FOLDERS;PARTS;EXCEPT;LINKS" ${ARGN})
  add_library(lockstep_${name} STATIC)
  foreach(folder ${LIBRARY_FOLDERS} ${LIBRARY_PARTS})
    get_filename_component(folder ${folder} ABSOLUTE)
    file(GLOB sources CONFIGURE_DEPENDS ${folder}/*.cpp)
    list(FILTER sources EXCLUDE REGEX "_main\\.cpp$")
    list(REMOVE_ITEM sources "" ${LIBRARY_EXCEPT})
    target_sources(lockstep_${name} PRIVATE ${sources})
  endforeach()
  target_include_directories(lockstep_${name} PUBLIC
    $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}>
    $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}/lockstep>)
  target_compile_features(lockstep_${name} PUBLIC cxx_std_20)
  target_link_libraries(lockstep_${name} PUBLIC ${LIBRARY_LINKS})
  if(LIBRARY_OPTIMISE)
    lockstep_optimise(${LIBRARY_OPTIMISE} lockstep_${name})
  endif()
  if(TARGET lockstep_headers)
    target_precompile_headers(lockstep_${name} REUSE_FROM lockstep_headers)
  endif()
  lockstep_publish(${name})

  foreach(folder ${LIBRARY_FOLDERS})
    get_filename_component(part ${folder} NAME)
    if(NOT TARGET lockstep_${part})
      add_library(lockstep_${part} INTERFACE)
      target_link_libraries(lockstep_${part} INTERFACE lockstep_${name})
      lockstep_publish(${part})
    endif()
  endforeach()
endfunction()

function(lockstep_publish name)
  add_library(lockstep::${name} ALIAS lockstep_${name})
  set_target_properties(lockstep_${name} PROPERTIES EXPORT_NAME ${name})
  set_property(GLOBAL APPEND PROPERTY LOCKSTEP_LIBRARIES lockstep_${name})
endfunction()

# lockstep_optimise(LEVEL target...): in a release build, LEVEL instead of -O3. -Og compiles fastest: it is for what
# happens once a run, not once an event.
function(lockstep_optimise level)
  foreach(target ${ARGN})
    target_compile_options(${target} PRIVATE $<$<CONFIG:Release>:${level}>)
  endforeach()
endfunction()
