# conformance SERVICE: recorded answers of real servers against the simulated ones. One folder per service.
file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*/*.cpp)
add_library(lockstep_conformance STATIC program.cpp services.cpp cases.cpp ${sources})
target_link_libraries(lockstep_conformance PUBLIC lockstep_algorithms lockstep_services nlohmann_json::nlohmann_json CLI11::CLI11 fmt::fmt)
add_executable(conformance conformance_main.cpp)
add_executable(redis-conformance redis_conformance_main.cpp)  # an older name for conformance redis
target_link_libraries(conformance PRIVATE lockstep_conformance)
target_link_libraries(redis-conformance PRIVATE lockstep_conformance)
lockstep_optimise(-Og lockstep_conformance)
