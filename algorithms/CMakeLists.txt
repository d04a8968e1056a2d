# The built-in locks, and users' locks in Lua or in a child process.
lockstep_library(algorithms OPTIMISE -O1 PARTS ../algorithms/command/child user lua command
                 HOT -O2 . etcd kubernetes zookeeper consul sql chubby wlock schedulers
                         redis redis/redlock_clients redis/libraries redis/redisson
                 LINKS lockstep_services lockstep_platform nlohmann_json::nlohmann_json)
