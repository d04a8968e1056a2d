# The libraries, each after those that it links. docs/performance.md says why each is optimised as it is.

# A release build mixes optimisation levels, and g++ generates other code with a header precompiled at another level.
if(CMAKE_UNITY_BUILD AND (EMSCRIPTEN OR NOT CMAKE_BUILD_TYPE STREQUAL "Release") AND NOT CMAKE_CONFIGURATION_TYPES)
  add_library(lockstep_headers OBJECT ${PROJECT_SOURCE_DIR}/cmake/precompiled.cpp)
  target_link_libraries(lockstep_headers PRIVATE Boost::headers fmt::fmt nlohmann_json::nlohmann_json)
  target_precompile_headers(lockstep_headers PRIVATE ${PROJECT_SOURCE_DIR}/cmake/precompiled.hpp)
  target_compile_options(lockstep_headers PRIVATE "$<$<CXX_COMPILER_ID:Clang>:SHELL:-Xclang -fno-pch-timestamp>")  # for ccache
endif()

# Where the catalogue is once installed, from the program.
file(RELATIVE_PATH installed_catalogue "/${CMAKE_INSTALL_BINDIR}" "/${CMAKE_INSTALL_DATADIR}/lockstep/scenarios")

# --- One run ---

lockstep_library(core PARTS kernel trace model service lock check LINKS Boost::headers fmt::fmt)
# Samplers are inline, so a user's code must not fuse their multiplications and additions either.
target_compile_options(lockstep_core INTERFACE -ffp-contract=off)
if(CMAKE_UNITY_BUILD AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND NOT LOCKSTEP_QUICK_BUILD)
  # g++ inlines less in a long source than in many short ones, unless it may let the source grow.
  target_compile_options(lockstep_core PRIVATE $<$<CONFIG:Release>:--param=inline-unit-growth=200>)
endif()

add_subdirectory(platform)

lockstep_library(services OPTIMISE -O1 PARTS lua services/redis/argv services/redis/argv/commands services/redis/argv/lua
                 HOT -O2 services/list services/raft services/etcd services/zookeeper services/sql services/consul
                         services/chubby services/wlock services/redis services/redis/replication
                         services/redis/sentinel services/redis/cluster services/redis/libraries
                 LINKS lockstep_core PkgConfig::LUA)

add_subdirectory(../algorithms ${PROJECT_BINARY_DIR}/algorithms)

lockstep_library(format OPTIMISE -Og PARTS scenario/format input measurements HOT -O2 scenario/format/cost_metrics.cpp
                 LINKS lockstep_algorithms Libcsv::Libcsv)
lockstep_library(scenario OPTIMISE -O2 PARTS scenario scenario/cost LINKS lockstep_format Threads::Threads)
target_compile_definitions(lockstep_scenario PRIVATE LOCKSTEP_INSTALLED_CATALOGUE="${installed_catalogue}")

# A sweep or a search runs the hot parts after every run.
lockstep_library(analysis OPTIMISE -O1 PARTS analysis analysis/index analysis/cause analysis/tested_cause
                 HOT -O2 analysis/contract analysis/availability.cpp analysis/metrics.cpp analysis/observations.cpp
                         analysis/number_bounds.cpp analysis/caveat_evidence.cpp analysis/index/causality.cpp
                 LINKS lockstep_scenario)

# A run's report judges its exercise. It has no intervals, whose Boost.Math is slow to compile.
lockstep_library(report OPTIMISE -Og PARTS report teach/exercise EXCEPT report/interval.cpp LINKS lockstep_analysis)
target_compile_definitions(lockstep_report PUBLIC LOCKSTEP_VERSION="${PROJECT_VERSION}")

# --- Pictures ---

lockstep_library(exports OPTIMISE -Og PARTS report/exports confirm/record LINKS lockstep_analysis)
lockstep_library(picture OPTIMISE -O2
                 PARTS report/picture report/state report/telling service/state services/list/state services/redis/state
                       services/raft/state services/etcd/state services/zookeeper/state services/sql/state
                 LINKS lockstep_exports)
if(LOCKSTEP_SANITIZE)
  target_compile_options(lockstep_picture PRIVATE -O1)  # also in an unoptimised build: the tests paint thousands of frames
  set_target_properties(lockstep_picture PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)
endif()

# --- Many runs ---

lockstep_library(experiment OPTIMISE -Og PARTS sweep/engine sweep/experiment report/chart report/interval.cpp
                 HOT -O2 sweep/engine/question.cpp sweep/engine/run_measures.cpp sweep/engine/tally.cpp
                         sweep/engine/cost_tally.cpp
                 LINKS lockstep_report lockstep_picture)
lockstep_library(search OPTIMISE -Og PARTS search/explain search/matrix HOT -O1 search/explore search/shrink
                 LINKS lockstep_experiment)
lockstep_library(sweep OPTIMISE -Og PARTS sweep/report sweep/ranks LINKS lockstep_experiment)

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

if(LOCKSTEP_LIBRARY_ONLY)
  return()
endif()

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

# --- Advice and teaching ---

lockstep_library(choose OPTIMISE -Og PARTS choose choose/diagnosis choose/form scenario/link LINKS lockstep_search ZLIB::ZLIB)
lockstep_library(stage OPTIMISE -O2 PARTS report/stage LINKS lockstep_picture)
lockstep_library(teach OPTIMISE -Og PARTS teach/grade teach/schedule teach/course LINKS lockstep_choose lockstep_stage)

include(LockstepPrograms)
