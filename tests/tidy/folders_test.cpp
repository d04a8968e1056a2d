// Folders side by side never depend on each other, directly or through others. A folder includes its subfolders.
#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <filesystem>
#include <fstream>
#include <map>
#include <set>
#include <string>

namespace lockstep::tidy {
namespace {

using FolderGraph = std::map<std::filesystem::path, std::set<std::filesystem::path>>;

/// An edge between the folders at which the two paths part.
void add_include(FolderGraph& graph, const std::filesystem::path& file, const std::filesystem::path& header) {
  const std::filesystem::path from = file.parent_path(), to = header.parent_path();
  const auto [own, other] = std::mismatch(from.begin(), from.end(), to.begin(), to.end());
  if (own == from.end() || other == to.end()) return;
  std::filesystem::path common;
  for (auto part = from.begin(); part != own; ++part) common /= *part;
  graph[common / *own].insert(common / *other);
}

/// The folders that are on a cycle, or depend on one.
std::string cycles_in(FolderGraph graph) {
  const auto is_leaf = [&](const auto& entry) {
    return std::none_of(entry.second.begin(), entry.second.end(), [&](const auto& to) { return graph.contains(to); });
  };
  while (std::erase_if(graph, is_leaf) > 0) {
  }
  std::string left;
  for (const auto& entry : graph) left += entry.first.string() + " ";
  return left;
}

}  // namespace

TEST_CASE("no two folders depend on each other", "[tidy]") {
  const std::filesystem::path root = LOCKSTEP_SOURCE_DIR;
  FolderGraph graph;
  for (const char* top : {"sim", "algorithms", "lab", "viz", "extras", "cli"}) {
    if (!exists(root / top)) continue;
    for (const auto& entry : std::filesystem::recursive_directory_iterator(root / top)) {
      if (!entry.path().string().ends_with("pp")) continue;
      std::ifstream input(entry.path());
      for (std::string line; std::getline(input, line);)
        if (line.starts_with("#include \"")) add_include(graph, entry.path().lexically_relative(root), line.substr(10));
    }
  }
  CHECK(graph.at("lab/search").contains("lab/scenario"));
  INFO(cycles_in(graph));
  CHECK(cycles_in(graph).empty());
  add_include(graph, "sim/kernel/time.hpp", "lab/search/explore/explore.hpp");
  CHECK_FALSE(cycles_in(graph).empty());
}

}  // namespace lockstep::tidy
