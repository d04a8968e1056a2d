# What scikit-build-core puts in the wheel; see pyproject.toml.
cmake_minimum_required(VERSION 4.4)
project(lockstep_wheel LANGUAGES NONE)

set(LOCKSTEP_BUILD "" CACHE PATH "A finished build to take the program from, instead of compiling it")
set(LOCKSTEP_LICENCES "" CACHE PATH "The licences of the libraries that auditwheel will add")

if(NOT LOCKSTEP_BUILD)
  add_custom_target(program ALL sh ${PROJECT_SOURCE_DIR}/compile.sh USES_TERMINAL VERBATIM)
  set(LOCKSTEP_BUILD ${PROJECT_SOURCE_DIR}/../../build/packages)
endif()
install(CODE "execute_process(COMMAND [[${CMAKE_COMMAND}]] --install [[${LOCKSTEP_BUILD}]] --component programs --strip
                                      --prefix [[${SKBUILD_PLATLIB_DIR}/lockstep_program]]
                              OUTPUT_QUIET COMMAND_ERROR_IS_FATAL ANY)")
if(LOCKSTEP_LICENCES)
  install(DIRECTORY ${LOCKSTEP_LICENCES}/ DESTINATION ${SKBUILD_METADATA_DIR}/licenses)
endif()
