# The libraries. Ninja begins them in this order, so those that take longest come first. docs/performance.md says why
# each is optimised as it is.

# A release build mixes optimisation levels, and g++ generates other code with a header precompiled at another level.
if(CMAKE_UNITY_BUILD AND (EMSCRIPTEN OR NOT CMAKE_BUILD_TYPE STREQUAL "Release") AND NOT CMAKE_CONFIGURATION_TYPES)
  add_library(lockstep_headers OBJECT ${PROJECT_SOURCE_DIR}/cmake/precompiled.cpp)
  target_link_libraries(lockstep_headers PRIVATE Boost::headers fmt::fmt nlohmann_json::nlohmann_json)
  target_precompile_headers(lockstep_headers PRIVATE ${PROJECT_SOURCE_DIR}/cmake/precompiled.hpp)
  target_compile_options(lockstep_headers PRIVATE "$<$<CXX_COMPILER_ID:Clang>:SHELL:-Xclang -fno-pch-timestamp>")  # for ccache
endif()

# A sweep runs these after every run, so they need -O2.
set(per_run analysis/availability.cpp analysis/metrics.cpp analysis/observations.cpp analysis/number_bounds.cpp analysis/caveat_evidence.cpp
            sweep/engine/question.cpp sweep/engine/run_measures.cpp sweep/engine/tally.cpp
            sweep/engine/cost_tally.cpp)
# These run once for a study, so they are compiled with the reports.
set(per_study scenario/batch.cpp scenario/value_list.cpp scenario/variant.cpp scenario/variation.cpp)
# Where the catalogue is once installed, from the program.
file(RELATIVE_PATH installed_catalogue "/${CMAKE_INSTALL_BINDIR}" "/${CMAKE_INSTALL_DATADIR}/lockstep/scenarios")

# --- What `run` needs; see also cmake/LockstepFirstRun.cmake ---

lockstep_library(services OPTIMISE -O2
                 PARTS services/list services/raft services/etcd services/zookeeper services/sql services/consul
                       services/chubby services/wlock services/redis services/redis/replication
                       services/redis/sentinel services/redis/cluster services/redis/libraries
                 LINKS lockstep::core lockstep::scripting)

lockstep_library(core PARTS kernel trace model service lock check LINKS Boost::headers fmt::fmt)
# Samplers are inline, so a user's code must not fuse their multiplications and additions either.
target_compile_options(lockstep_core INTERFACE -ffp-contract=off)
if(CMAKE_UNITY_BUILD AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  # g++ inlines less in a long source than in many short ones, unless it may let the source grow.
  target_compile_options(lockstep_core PRIVATE $<$<CONFIG:Release>:--param=inline-unit-growth=200>)
endif()

# Redis's string commands and scripts, and users' locks in Lua or in a child process.
lockstep_library(scripting OPTIMISE -O1
                 PARTS lua child services/redis/argv services/redis/argv/commands services/redis/argv/lua
                       ../algorithms/user ../algorithms/lua ../algorithms/command ../algorithms/user_locks.cpp
                 LINKS lockstep::services lockstep::algorithms PkgConfig::LUA nlohmann_json::nlohmann_json)

# These two and the locks call each other, so the linker has to see them more than twice.
set_target_properties(lockstep_services PROPERTIES LINK_INTERFACE_MULTIPLICITY 4)

lockstep_library(format OPTIMISE -Og PARTS scenario/format input measurements
                 LINKS lockstep::algorithms lockstep::services nlohmann_json::nlohmann_json Libcsv::Libcsv)

lockstep_library(analysis OPTIMISE -O1 PARTS analysis analysis/index analysis/cause analysis/tested_cause
                 EXCEPT ${per_run} analysis/index/causality.cpp LINKS lockstep::scenario)
# It judges each run of a search.
lockstep_library(contract OPTIMISE -O2 PARTS analysis/contract LINKS lockstep::analysis)

lockstep_library(report OPTIMISE -Og PARTS report sweep/engine teach/exercise ${per_study} EXCEPT ${per_run}
                 LINKS lockstep::contract)
target_compile_definitions(lockstep_report PUBLIC LOCKSTEP_VERSION="${PROJECT_VERSION}")
# Its users get the exports too. The first build does not need them.
target_link_libraries(lockstep_report INTERFACE $<INSTALL_INTERFACE:lockstep::exports>)
if(NOT PROJECT_IS_TOP_LEVEL)
  target_link_libraries(lockstep_report INTERFACE $<BUILD_INTERFACE:lockstep::exports>)
endif()

lockstep_library(scenario OPTIMISE -O2 PARTS scenario scenario/cost ${per_run} EXCEPT ${per_study}
                 LINKS lockstep::format Threads::Threads)
target_compile_definitions(lockstep_scenario PRIVATE LOCKSTEP_INSTALLED_CATALOGUE="${installed_catalogue}")

set(run_commands program/check.cpp program/list.cpp program/run.cpp program/schema.cpp)
set(other_helpers completions export_run failure_command lock_alone manual_page sweep_output sweep_results)
list(TRANSFORM other_helpers REPLACE ".+" "program/common/\\0.cpp")
lockstep_library(commands OPTIMISE -Og PARTS program/common ${run_commands} EXCEPT ${other_helpers}
                 LINKS lockstep::report $<BUILD_INTERFACE:CLI11::CLI11>)
target_compile_definitions(lockstep_commands
  PRIVATE LOCKSTEP_SOURCE_CATALOGUE="${PROJECT_SOURCE_DIR}/scenarios" LOCKSTEP_INSTALLED_CATALOGUE="${installed_catalogue}")

# --- The rest ---

lockstep_library(search OPTIMISE -O1 PARTS search/explore search/shrink LINKS lockstep::report)
lockstep_library(choose OPTIMISE -Og PARTS choose choose/diagnosis LINKS lockstep::search)

lockstep_library(picture OPTIMISE -O2
                 PARTS report/picture report/state report/telling analysis/index/causality.cpp service/state services/list/state
                       services/redis/state services/raft/state services/etcd/state services/zookeeper/state
                       services/sql/state
                 LINKS lockstep::exports lockstep::contract)
if(LOCKSTEP_SANITIZE)
  target_compile_options(lockstep_picture PRIVATE -O1)  # also in an unoptimised build: the tests paint thousands of frames
  set_target_properties(lockstep_picture PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)
endif()
lockstep_library(exports OPTIMISE -Og PARTS report/exports confirm/record LINKS lockstep::analysis lockstep::picture)

# What the viewer has too, also in a browser.
lockstep_library(stage OPTIMISE -O1 PARTS teach/stage LINKS lockstep::picture lockstep::scripting)
lockstep_library(experiment OPTIMISE -Og PARTS report/chart sweep/experiment LINKS lockstep::report lockstep::picture)
lockstep_library(teach OPTIMISE -Og PARTS search/explain scenario/link choose/form teach/grade teach/schedule teach/course
                 LINKS lockstep::choose lockstep::experiment lockstep::stage ZLIB::ZLIB)

lockstep_library(sweep OPTIMISE -Og PARTS sweep/report sweep/ranks search/matrix LINKS lockstep::teach)

lockstep_library(other_commands OPTIMISE -Og PARTS program ${other_helpers} program/main/all_commands.cpp teach/classroom
                 EXCEPT ${run_commands} program/confirm.cpp program/application.cpp
                 LINKS lockstep::commands lockstep::sweep $<TARGET_NAME_IF_EXISTS:PkgConfig::LIBZIP>
                       $<TARGET_NAME_IF_EXISTS:Iconv::Iconv>)
add_executable(lockstep program/main/lockstep_main.cpp)
target_link_libraries(lockstep PRIVATE lockstep::other_commands)
lockstep_optimise(-Og lockstep)
if(CMAKE_SYSTEM_NAME STREQUAL "Linux" AND NOT LOCKSTEP_SANITIZE AND NOT CMAKE_CXX_FLAGS MATCHES "-fsanitize")
  add_library(lockstep_small_blocks OBJECT program/main/small_blocks.cpp)
  target_compile_features(lockstep_small_blocks PRIVATE cxx_std_20)
  target_link_libraries(lockstep PRIVATE lockstep_small_blocks)
endif()

# Application tests, and runs on real servers. The program `lockstep` alone has them, and only on Linux.
if(CMAKE_SYSTEM_NAME STREQUAL "Linux")
  lockstep_library(postgres OPTIMISE -O1 PARTS application/postgres spawn LINKS lockstep::application)
  lockstep_library(application OPTIMISE -O1 PARTS application
                   LINKS lockstep::postgres lockstep::exports lockstep::report lockstep::scripting)
  lockstep_library(confirm OPTIMISE -Og PARTS confirm program/confirm.cpp program/application.cpp
                   LINKS lockstep::application lockstep::other_commands $<BUILD_INTERFACE:CLI11::CLI11>)
  file(RELATIVE_PATH installed_shim "/${CMAKE_INSTALL_BINDIR}" "/${CMAKE_INSTALL_LIBDIR}/lockstep")
  target_compile_definitions(lockstep_postgres PRIVATE LOCKSTEP_INSTALLED_SHIM="${installed_shim}")
  target_link_libraries(lockstep PRIVATE lockstep::confirm)
  target_compile_definitions(lockstep PRIVATE LOCKSTEP_WITH_CONFIRM)

  # These are loaded into other programs.
  add_library(lockstep-clock MODULE confirm/shim/clock_shim.cpp)
  add_library(lockstep-postgres MODULE application/shim/postgres_shim.cpp)
  add_library(lockstep-sockets MODULE application/shim/sockets_shim.cpp)
  foreach(shim lockstep-clock lockstep-postgres lockstep-sockets)
    set_target_properties(${shim} PROPERTIES PREFIX "" LIBRARY_OUTPUT_DIRECTORY ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
    target_include_directories(${shim} PRIVATE ${PROJECT_SOURCE_DIR})
    target_compile_options(${shim} PRIVATE -fno-sanitize=all -fno-exceptions -U_FORTIFY_SOURCE)
    target_link_options(${shim} PRIVATE -fno-sanitize=all -Wl,--as-needed)
    target_link_libraries(${shim} PRIVATE ${CMAKE_DL_LIBS})
    add_dependencies(lockstep ${shim})
  endforeach()
endif()

# A sweep's journal knows from which sources its program was built.
file(GLOB_RECURSE deciding CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/sim/*.?pp ${PROJECT_SOURCE_DIR}/algorithms/*.?pp)
list(FILTER deciding EXCLUDE REGEX "/sim/(report/(chart|exports|picture)|program|confirm)/")
set(script ${PROJECT_SOURCE_DIR}/cmake/SourceFingerprint.cmake)
set(header ${CMAKE_CURRENT_BINARY_DIR}/sweep/report/source_fingerprint.hpp)
add_custom_command(OUTPUT ${header}
                   COMMAND ${CMAKE_COMMAND} -DROOT=${PROJECT_SOURCE_DIR} -DOUT=${header} -P ${script}
                   DEPENDS ${deciding} ${script}
                   COMMENT "Fingerprint of the sources")
add_custom_target(source_fingerprint DEPENDS ${header})
add_dependencies(lockstep_sweep source_fingerprint)
target_include_directories(lockstep_sweep PRIVATE ${PROJECT_BINARY_DIR})  # as in the sources, from the root
# Compiled alone, since it changes with every source.
set_source_files_properties(sweep/report/program_version.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

# Sweeps over several machines. Everything else works without.
set(LOCKSTEP_HAS_MPI FALSE CACHE INTERNAL "the program knows MPI")
if(NOT LOCKSTEP_MPI STREQUAL "OFF")
  find_package(MPI COMPONENTS CXX QUIET)
  find_package(Boost 1.74 COMPONENTS mpi serialization QUIET)
  if(MPI_CXX_FOUND AND Boost_MPI_FOUND)
    set(LOCKSTEP_HAS_MPI TRUE CACHE INTERNAL "the program knows MPI")
    target_compile_definitions(lockstep_sweep PRIVATE LOCKSTEP_WITH_MPI)
    target_link_libraries(lockstep_sweep PRIVATE Boost::mpi Boost::serialization MPI::MPI_CXX)
  elseif(LOCKSTEP_MPI STREQUAL "ON")
    message(FATAL_ERROR "LOCKSTEP_MPI is ON, but Boost.MPI or an MPI was not found. "
                        "On Debian or Ubuntu: apt-get install libboost-mpi-dev libopenmpi-dev openmpi-bin")
  endif()
endif()
