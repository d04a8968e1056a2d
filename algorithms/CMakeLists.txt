lockstep_library(algorithms OPTIMISE -O2
                 PARTS . redis redis/redisson redis/redlock_clients redis/libraries schedulers
                       etcd kubernetes zookeeper consul sql chubby wlock
                 LINKS lockstep::lock)
# Several units, so that a change in one lock does not compile all.
set_target_properties(lockstep_algorithms PROPERTIES UNITY_BUILD_BATCH_SIZE 34)
