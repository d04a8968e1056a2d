lockstep_library(algorithms OPTIMISE -O2
                 PARTS . redis redis/redisson redis/redlock_clients redis/libraries schedulers
                       etcd kubernetes zookeeper consul sql chubby wlock
                 LINKS lockstep::lock lockstep::user_locks)
# Several units, so that a change in one lock does not compile all.
set_target_properties(lockstep_algorithms PROPERTIES UNITY_BUILD_BATCH_SIZE 34)
# Locks in Lua and in a child process. This library and the one above call each other.
lockstep_library(user_locks OPTIMISE -O1 PARTS user lua command ../sim/child
                 LINKS lockstep::algorithms lockstep::services nlohmann_json::nlohmann_json)
