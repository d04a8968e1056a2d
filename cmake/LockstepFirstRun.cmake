# The unoptimised programs, which ./lockstep builds for `run SCENARIO` and `view` in a new tree. Optimising the simulator
# takes far longer than it saves in a few runs. They share the libraries that are never optimised.

# lockstep_unoptimised(TARGET unit...): compiles the sources of libraries again. A unit is a comma-separated list of them.
function(lockstep_unoptimised target)
  set_target_properties(${target} PROPERTIES UNITY_BUILD_MODE GROUP)
  lockstep_optimise(-Og ${target})
  foreach(unit ${ARGN})
    string(REPLACE "," ";" libraries ${unit})
    list(GET libraries 0 group)
    foreach(library ${libraries})
      get_target_property(sources lockstep_${library} SOURCES)
      target_sources(${target} PRIVATE ${sources})
      set_source_files_properties(${sources} PROPERTIES UNITY_GROUP ${group})
    endforeach()
  endforeach()
endfunction()

# By their files, since their targets would bring in the optimised libraries.
function(lockstep_link_files target)
  foreach(library ${ARGN})
    set_target_properties(lockstep_${library} PROPERTIES OPTIMIZE_DEPENDENCIES ON)
    target_link_libraries(${target} PRIVATE $<TARGET_FILE:lockstep_${library}>)
    add_dependencies(${target} lockstep_${library})
  endforeach()
endfunction()

add_library(plain_simulator OBJECT EXCLUDE_FROM_ALL)
lockstep_unoptimised(plain_simulator core,scenario services,algorithms scripting,contract)
target_include_directories(plain_simulator PUBLIC ${PROJECT_SOURCE_DIR})
target_compile_definitions(plain_simulator PRIVATE $<TARGET_PROPERTY:lockstep_scenario,COMPILE_DEFINITIONS>)
target_link_libraries(plain_simulator PUBLIC Boost::headers fmt::fmt nlohmann_json::nlohmann_json PkgConfig::LUA
                      Libcsv::Libcsv Threads::Threads)

add_executable(lockstep-plain EXCLUDE_FROM_ALL sim/program/main/plain_main.cpp)
lockstep_unoptimised(lockstep-plain)
lockstep_link_files(lockstep-plain commands report analysis format)
target_link_libraries(lockstep-plain PRIVATE plain_simulator)

if(LOCKSTEP_HAS_WINDOW)
  set(commands viz/plain_viz_main.cpp sim/program/view.cpp sim/program/export.cpp sim/program/common/export_run.cpp)
  set_source_files_properties(${commands} PROPERTIES UNITY_GROUP viz)
  add_executable(lockstep-viz-plain EXCLUDE_FROM_ALL ${commands})
  lockstep_unoptimised(lockstep-viz-plain picture,stage,viz_story search viz,viewer)
  # The command `view` starts the lockstep-viz of its own folder. That is a link: with this OUTPUT_NAME, Ninja would build
  # this program for the target lockstep-viz.
  set_target_properties(lockstep-viz-plain PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/plain)
  add_custom_command(TARGET lockstep-viz-plain POST_BUILD
    COMMAND ${CMAKE_COMMAND} -E create_symlink lockstep-viz-plain $<TARGET_FILE_DIR:lockstep-viz-plain>/lockstep-viz)
  target_compile_definitions(lockstep-viz-plain
    PRIVATE LOCKSTEP_UNOPTIMISED $<TARGET_PROPERTY:lockstep_viewer,COMPILE_DEFINITIONS>)
  lockstep_link_files(lockstep-viz-plain viz_lab teach experiment choose exports commands report analysis format)
  target_link_libraries(lockstep-viz-plain PRIVATE plain_simulator CLI11::CLI11 ZLIB::ZLIB imgui::imgui
                        $<TARGET_NAME_IF_EXISTS:lockstep_stb> glfw OpenGL::GL)
endif()
