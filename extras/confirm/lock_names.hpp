// Which lock some bytes are about. Redis, etcd, ZooKeeper and PostgreSQL all carry a lock's name as plain text.
#pragma once

#include <cctype>
#include <string>
#include <string_view>
#include <vector>

#include "sim/trace/ids.hpp"

namespace lockstep::confirm {

struct NamedLock {
  std::string name;
  Resource lock;
};

/// The lock with the longest name that is a word of `bytes`; none if there is no such lock.
inline Resource lock_named_in(std::string_view bytes, const std::vector<NamedLock>& locks) {
  const auto is_in_word = [bytes](std::size_t at) {
    return at < bytes.size() && std::isalnum(static_cast<unsigned char>(bytes[at])) != 0;
  };
  const NamedLock* found = nullptr;
  for (const NamedLock& one : locks) {
    if (found != nullptr && found->name.size() >= one.name.size()) continue;
    for (std::size_t at = bytes.find(one.name); at != std::string_view::npos; at = bytes.find(one.name, at + 1))
      if (!is_in_word(at - 1) && !is_in_word(at + one.name.size())) found = &one;
  }
  return found != nullptr ? found->lock : Resource();
}

}  // namespace lockstep::confirm
