// The headers that most units need. Others' headers only, so that an edit does not recompile everything.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <bitset>
#include <chrono>
#include <condition_variable>
#include <coroutine>
#include <deque>
#include <filesystem>
#include <fstream>
#include <mutex>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <span>
#include <sstream>
#include <thread>
#include <variant>

#ifdef __clang__
namespace lockstep::precompiled {

// Never called. Clang stores the templates that it instantiates with the headers; g++ would redo them in each unit.
inline void instantiate(nlohmann::ordered_json& json, std::vector<std::string>& list, std::set<std::string>& set) {
  json["key"] = nlohmann::ordered_json::parse(json.dump());
  json.push_back({{"key", 1}, {"key", list[0]}, {"key", json == json[0]}, {"key", json.get<double>()}});
  for (const auto& item : json.items()) list.push_back(item.key());
  list.push_back(json.at("key").get<std::string>());
  list = std::vector(list);
  set.insert(fmt::format("{}{}", fmt::join(list, ""), 1));
}

}  // namespace lockstep::precompiled
#endif
