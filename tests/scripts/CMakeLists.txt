# Tests of the program and of the scripts around it, from outside: each is a POSIX shell script that gets the
# program and the source folder, and a folder of its own to work in.

# What a test needs to build a project of its own like this one was built.
set(environment "LOCKSTEP_BUILD=${PROJECT_BINARY_DIR};LOCKSTEP_CMAKE=${CMAKE_COMMAND}"
                "CMAKE_GENERATOR=${CMAKE_GENERATOR};CXX=${CMAKE_CXX_COMPILER}")
if(LOCKSTEP_HAS_MPI)
  list(APPEND environment "LOCKSTEP_HAS_MPI=1")
endif()
if(LOCKSTEP_SANITIZE)
  list(APPEND environment "CXXFLAGS=-fsanitize=address,undefined")
endif()

function(lockstep_script_test name)
  set(work ${CMAKE_CURRENT_BINARY_DIR}/${name})
  file(MAKE_DIRECTORY ${work})
  add_test(NAME "program: ${name}"
           COMMAND sh ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.sh $<TARGET_FILE:lockstep> ${PROJECT_SOURCE_DIR}
           WORKING_DIRECTORY ${work})
  set_tests_properties("program: ${name}" PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 900
                       ENVIRONMENT "${environment}")
endfunction()

lockstep_script_test(exit_status)
lockstep_script_test(same_bytes)
lockstep_script_test(output_files)
lockstep_script_test(interrupt)
lockstep_script_test(entry_script)
lockstep_script_test(backports)
lockstep_script_test(pictures)
lockstep_script_test(faults_needed)
lockstep_script_test(shellcheck)
lockstep_script_test(sweep)
lockstep_script_test(released_scenarios)
lockstep_script_test(released_journals)
lockstep_script_test(released_views)
lockstep_script_test(released_systems)
lockstep_script_test(choose)
lockstep_script_test(quoted_output)
lockstep_script_test(doc_examples)
lockstep_script_test(doc_links)
lockstep_script_test(doc_coverage)
lockstep_script_test(sweep_interrupt)
lockstep_script_test(ranks)
lockstep_script_test(explore)
lockstep_script_test(grade)
lockstep_script_test(lua)
lockstep_script_test(lock_command)
lockstep_script_test(install)
lockstep_script_test(library)
lockstep_script_test(fetch_content)
lockstep_script_test(package)
lockstep_script_test(released_programs)
# They all write the build's install manifest.
set_tests_properties("program: install" "program: library" "program: package" "program: released_programs"
                     PROPERTIES RESOURCE_LOCK installation)
lockstep_script_test(node_adapter)
lockstep_script_test(python_adapter)
lockstep_script_test(node_redlock_port)
lockstep_script_test(redis_py_port)
lockstep_script_test(reported_defects)
