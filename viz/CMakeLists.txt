# The viewer. Its panels need Dear ImGui, the window also GLFW and OpenGL.

# What a run says, read from its trace: state at a moment, questions, causes, search.
lockstep_library(viz_story OPTIMISE -O2 PARTS story LINKS lockstep_picture)
# Editing a story and running it again: parameters, faults by hand, branches, seeds, documents, lessons.
lockstep_library(viz_lab OPTIMISE -Og PARTS lab editor editor/experiment document
                 LINKS lockstep_teach lockstep_viz_story)

if(LOCKSTEP_HAS_IMGUI)
  lockstep_library(viz OPTIMISE -O2 PARTS shell panels schedule experiment headless
                   LINKS lockstep_viz_lab lockstep_teach imgui::imgui)
  if(TARGET stb::image_write)
    target_link_libraries(lockstep_viz PUBLIC stb::image_write)
  endif()

  # Its command line and its window.
  lockstep_library(viewer OPTIMISE -Og PARTS viz_main.cpp LINKS lockstep_viz lockstep_other_commands)
  if(LOCKSTEP_HAS_WINDOW)
    file(GLOB window_sources CONFIGURE_DEPENDS window/*.cpp)
    target_sources(lockstep_viewer PRIVATE ${window_sources})
    target_link_libraries(lockstep_viewer PRIVATE glfw OpenGL::GL)
    target_compile_definitions(lockstep_viewer PRIVATE LOCKSTEP_HAS_WINDOW)
  endif()
  add_executable(lockstep-viz lockstep_viz_main.cpp)
  target_compile_definitions(lockstep-viz PRIVATE LOCKSTEP_SCRIPT="${PROJECT_SOURCE_DIR}/lockstep")
  target_link_libraries(lockstep-viz PRIVATE lockstep_viewer $<TARGET_NAME_IF_EXISTS:lockstep_runtime>)

  add_executable(lockstep-viz-bench bench/viz_bench_main.cpp)
  target_link_libraries(lockstep-viz-bench PRIVATE lockstep_viz lockstep_other_commands)
  foreach(program lockstep-viz lockstep-viz-bench)
    target_link_libraries(${program} PRIVATE $<TARGET_NAME_IF_EXISTS:lockstep_small_blocks>)
  endforeach()
  lockstep_optimise(-Og lockstep-viz lockstep-viz-bench)
endif()
