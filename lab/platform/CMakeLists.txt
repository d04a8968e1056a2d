if(NOT WIN32)
  lockstep_library(platform OPTIMISE -Og PARTS posix LINKS lockstep_core $<TARGET_NAME_IF_EXISTS:Iconv::Iconv>)
  return()
endif()
lockstep_library(platform OPTIMISE -Og PARTS windows EXCEPT windows/runtime.cpp LINKS lockstep_core)

# Each program links these, although nothing refers to them.
add_library(lockstep_runtime OBJECT windows/runtime.cpp windows/lockstep.rc)
target_link_options(lockstep_runtime INTERFACE LINKER:--wrap=mbrtowc)
set(icon ${PROJECT_SOURCE_DIR}/viz/window/lockstep.svg)
add_custom_command(OUTPUT lockstep.ico DEPENDS ${icon}
                   COMMAND rsvg-convert --width 32 --output small.png ${icon}
                   COMMAND rsvg-convert --width 256 --output large.png ${icon}
                   COMMAND icotool --create --output lockstep.ico small.png --raw large.png)
set_source_files_properties(windows/lockstep.rc PROPERTIES OBJECT_DEPENDS ${CMAKE_CURRENT_BINARY_DIR}/lockstep.ico
                            INCLUDE_DIRECTORIES ${CMAKE_CURRENT_BINARY_DIR})
