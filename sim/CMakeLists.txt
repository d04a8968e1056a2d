# The simulated world. tests/bench/README.md says why each library is optimised as it is.

lockstep_library(core PARTS kernel trace model service lock check LINKS Boost::headers fmt::fmt)
# Samplers are inline, so a user's code must not fuse their multiplications and additions either.
target_compile_options(lockstep_core INTERFACE -ffp-contract=off)
if(CMAKE_UNITY_BUILD AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND NOT LOCKSTEP_QUICK_BUILD)
  # g++ inlines less in a long source than in many short ones, unless it may let the source grow.
  target_compile_options(lockstep_core PRIVATE $<$<CONFIG:Release>:--param=inline-unit-growth=200>)
endif()

lockstep_library(services OPTIMISE -O1 PARTS lua services/redis/argv services/redis/argv/commands services/redis/argv/lua
                 HOT -O2 services/list services/raft services/etcd services/zookeeper services/sql services/consul
                         services/chubby services/wlock services/redis services/redis/replication
                         services/redis/sentinel services/redis/cluster services/redis/libraries
                 LINKS lockstep_core PkgConfig::LUA)

# What pictures show of a server. A run needs none of it.
lockstep_library(states OPTIMISE -O2
                 PARTS service/state services/list/state services/redis/state services/raft/state services/etcd/state
                       services/zookeeper/state services/sql/state
                 LINKS lockstep_services)
