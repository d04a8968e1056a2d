# With LOCKSTEP_QUICK_BUILD, these units have -O1 and all others -Og. They take most of the time of a sweep.
set(lockstep_quick_units core scenario)

# lockstep_sources(VARIABLE folder-or-file...): every .cpp in these folders, but no program (*_main.cpp).
function(lockstep_sources variable)
  set(all)
  foreach(part ${ARGN})
    get_filename_component(sources ${part} ABSOLUTE)
    if(IS_DIRECTORY ${sources})
      file(GLOB sources CONFIGURE_DEPENDS ${sources}/*.cpp)
      list(FILTER sources EXCLUDE REGEX "_main\\.cpp$")
    endif()
    list(APPEND all ${sources})
  endforeach()
  set(${variable} ${all} PARENT_SCOPE)
endfunction()

# lockstep_library(NAME [OPTIMISE level] PARTS part... [EXCEPT file...] [HOT level part...] [LINKS target...]): the
# library lockstep_NAME. HOT parts are optimised more than the rest.
#
# With CMAKE_UNITY_BUILD a library is one translation unit, and its HOT parts a second. Most of the compiler's time goes
# into headers and their templates, once a unit, so there are few libraries of several folders each.
function(lockstep_library name)
  cmake_parse_arguments(LIBRARY "" "OPTIMISE" "PARTS;EXCEPT;HOT;LINKS" ${ARGN})
  list(POP_FRONT LIBRARY_HOT hot_level)
  lockstep_sources(sources ${LIBRARY_PARTS})
  lockstep_sources(hot ${LIBRARY_HOT})
  lockstep_sources(excepted ${LIBRARY_EXCEPT})
  list(REMOVE_ITEM sources "" ${excepted} ${hot})
  foreach(source ${sources} ${hot})
    cmake_path(IS_PREFIX CMAKE_CURRENT_SOURCE_DIR ${source} NORMALIZE is_own)
    if(NOT is_own)
      message(FATAL_ERROR "${name} has ${source} of another folder, whose users would then link a later layer.")
    endif()
  endforeach()
  foreach(link ${LIBRARY_LINKS})
    if(link MATCHES "^lockstep_" AND NOT TARGET ${link})
      message(FATAL_ERROR "${name} links ${link}, which comes later. A cycle would make each user of one link both.")
    endif()
  endforeach()

  add_library(lockstep_${name} STATIC ${sources})
  lockstep_unit(${name} "${LIBRARY_OPTIMISE}" ${LIBRARY_LINKS})
  set_target_properties(lockstep_${name} PROPERTIES EXPORT_NAME internal_${name})
  if(hot AND CMAKE_BUILD_TYPE STREQUAL "Release" AND NOT LOCKSTEP_QUICK_BUILD)
    add_library(lockstep_${name}_hot OBJECT ${hot})
    lockstep_unit(${name}_hot ${hot_level} ${LIBRARY_LINKS})
    set(hot $<TARGET_OBJECTS:lockstep_${name}_hot>)
  endif()
  target_sources(lockstep_${name} PRIVATE ${hot})
endfunction()

function(lockstep_unit name level)
  target_include_directories(lockstep_${name} PUBLIC
    $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}>
    $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}/lockstep>)
  target_compile_features(lockstep_${name} PUBLIC cxx_std_23)
  target_link_libraries(lockstep_${name} PUBLIC ${ARGN})
  if(LOCKSTEP_QUICK_BUILD AND name IN_LIST lockstep_quick_units)
    set(level -O1)
  elseif(LOCKSTEP_QUICK_BUILD)
    set(level -Og)
  endif()
  if(level)
    lockstep_optimise(${level} lockstep_${name})
  endif()
  if(TARGET lockstep_headers)
    target_precompile_headers(lockstep_${name} REUSE_FROM lockstep_headers)
  endif()
endfunction()

# lockstep_publish(NAME): other projects know lockstep_NAME as lockstep::NAME.
function(lockstep_publish name)
  add_library(lockstep::${name} ALIAS lockstep_${name})
  set_target_properties(lockstep_${name} PROPERTIES EXPORT_NAME ${name})
endfunction()

# lockstep_optimise(LEVEL target...): in a release build, LEVEL instead of -O3. -Og compiles fastest: it is for what
# happens once a run, not once an event.
function(lockstep_optimise level)
  foreach(target ${ARGN})
    target_compile_options(${target} PRIVATE $<$<CONFIG:Release>:${level}>)
  endforeach()
endfunction()

# lockstep_compile_edits_alone(folder...): ./lockstep lists the sources that were edited, so that the next edit of one
# does not compile its whole unit.
function(lockstep_compile_edits_alone)
  set(list ${PROJECT_BINARY_DIR}/edited-sources.txt)
  file(APPEND ${list} "")
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${list})
  file(STRINGS ${list} sources)
  foreach(source ${sources})
    set_source_files_properties(${source} DIRECTORY ${ARGN} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
  endforeach()
endfunction()
