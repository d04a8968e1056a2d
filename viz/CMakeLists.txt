# The viewer. Its panels need Dear ImGui, the window also GLFW and OpenGL.

# What a run says, read from its trace: state at a moment, questions, causes, search.
lockstep_library(viz_story OPTIMISE -O2 PARTS story LINKS lockstep::telling)
# Editing a story and running it again: parameters, faults by hand, branches, seeds, odds, view files, lessons.
lockstep_library(viz_lab OPTIMISE -Og PARTS lab LINKS lockstep::explore lockstep::viz_story)

if(LOCKSTEP_HAS_IMGUI)
  lockstep_library(viz OPTIMISE -O1 PARTS shell panels headless LINKS lockstep::viz_lab imgui::imgui)

  add_executable(lockstep-viz viz_main.cpp)
  target_link_libraries(lockstep-viz PRIVATE lockstep::viz lockstep::later_commands CLI11::CLI11)
  if(LOCKSTEP_HAS_WINDOW)
    target_sources(lockstep-viz PRIVATE window/window.cpp)
    target_link_libraries(lockstep-viz PRIVATE glfw OpenGL::GL)
    target_compile_definitions(lockstep-viz PRIVATE LOCKSTEP_HAS_WINDOW)
  endif()

  add_executable(lockstep-viz-bench bench/viz_bench_main.cpp)
  target_link_libraries(lockstep-viz-bench PRIVATE lockstep::viz lockstep::later_commands)
  lockstep_optimise(-Og lockstep-viz lockstep-viz-bench)
endif()
