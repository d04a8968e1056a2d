// The locks of each service or library: a list beside them, in list.cpp.
#pragma once

#include <vector>

#include "algorithms/algorithm.hpp"

namespace lockstep {

namespace redis {
std::vector<Algorithm> locks();
}
namespace etcd {
std::vector<Algorithm> locks();
}
namespace kubernetes {
std::vector<Algorithm> locks();
}
namespace zookeeper {
std::vector<Algorithm> locks();
}
namespace consul {
std::vector<Algorithm> locks();
}
namespace chubby {
std::vector<Algorithm> locks();
}
namespace wlock {
std::vector<Algorithm> locks();
}
namespace sql {
std::vector<Algorithm> locks();
}
namespace redisson {
std::vector<Algorithm> locks();
}
namespace redlock_clients {
std::vector<Algorithm> locks();
}
namespace redis_libraries {
std::vector<Algorithm> locks();
}
namespace user {
std::vector<Algorithm> locks();
}
namespace schedulers {
std::vector<Algorithm> locks();
}

}  // namespace lockstep
