# The libraries share one precompiled header.

# A release build mixes optimisation levels, and g++ generates other code with a header precompiled at another level.
if(CMAKE_UNITY_BUILD AND (EMSCRIPTEN OR NOT CMAKE_BUILD_TYPE STREQUAL "Release") AND NOT CMAKE_CONFIGURATION_TYPES)
  add_library(lockstep_headers OBJECT ${PROJECT_SOURCE_DIR}/cmake/precompiled.cpp)
  target_link_libraries(lockstep_headers PRIVATE Boost::headers fmt::fmt nlohmann_json::nlohmann_json)
  target_precompile_headers(lockstep_headers PRIVATE ${PROJECT_SOURCE_DIR}/cmake/precompiled.hpp)
  target_compile_options(lockstep_headers PRIVATE "$<$<CXX_COMPILER_ID:Clang>:SHELL:-Xclang -fno-pch-timestamp>")  # for ccache
endif()
