# The same digests from every compiler and optimisation level: one small program, built several times.
add_executable(digests digests.cpp)
target_link_libraries(digests PRIVATE lockstep::story)

if(NOT LOCKSTEP_SANITIZE)
  set(work ${CMAKE_CURRENT_BINARY_DIR}/compilers)
  file(MAKE_DIRECTORY ${work})
  # It begins first (COST) and takes what the other tests leave of the processors (nice).
  add_test(NAME "determinism: the same digests from g++ and clang++, -O0 and -O3"
           COMMAND nice -n 10 sh ${CMAKE_CURRENT_SOURCE_DIR}/compilers_test.sh $<TARGET_FILE:digests> ${PROJECT_SOURCE_DIR}
                   "${CMAKE_CXX_COMPILER_ID} ${CMAKE_BUILD_TYPE}"
           WORKING_DIRECTORY ${work})
  set_tests_properties("determinism: the same digests from g++ and clang++, -O0 and -O3" PROPERTIES
                       LABELS "long;slow" TIMEOUT 4000 COST 1000 ENVIRONMENT "LOCKSTEP_CMAKE=${CMAKE_COMMAND}")
endif()
