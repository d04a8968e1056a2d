# The built-in locks, and users' locks in Lua or in a child process.
if(WIN32)
  set(system windows)
else()
  set(system posix)
endif()
lockstep_library(algorithms OPTIMISE -O1 PARTS user lua command command/child command/child/${system}
                 HOT -O2 . etcd kubernetes zookeeper consul sql chubby wlock schedulers
                         redis redis/redlock_clients redis/libraries redis/redisson
                 LINKS lockstep_services nlohmann_json::nlohmann_json)
