// Containers for the judges, which a search makes anew for each run.
#pragma once

#include <list>
#include <map>
#include <vector>

#include "sim/kernel/frame_pool.hpp"

namespace lockstep::analysis {

template <class Value>
using PooledVector = std::vector<Value, PoolAllocator<Value>>;
template <class Value>
using PooledList = std::list<Value, PoolAllocator<Value>>;
template <class Key, class Value>
using PooledMap = std::map<Key, Value, std::less<Key>, PoolAllocator<std::pair<const Key, Value>>>;

}  // namespace lockstep::analysis
