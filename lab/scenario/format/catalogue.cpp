#include "lab/scenario/format/catalogue.hpp"

#include <algorithm>
#include <filesystem>

#include "lab/input/file_names.hpp"
#include "lab/scenario/format/reader.hpp"

namespace lockstep {
namespace {

namespace fs = std::filesystem;

// As a reader counts: 9-redis-cluster before 10-etcd.
bool comes_before(const std::string& a, const std::string& b) {
  const auto digit = [](char c) { return c >= '0' && c <= '9'; };
  const auto [x, y] = std::mismatch(a.begin(), a.end(), b.begin(), b.end());
  const auto digits_a = std::find_if_not(x, a.end(), digit) - x;
  const auto digits_b = std::find_if_not(y, b.end(), digit) - y;
  const bool within_a_number = (x != a.begin() && digit(*std::prev(x))) || (digits_a > 0 && digits_b > 0);
  return within_a_number && digits_a != digits_b ? digits_a < digits_b : a < b;
}

bool is_within(const fs::path& path, const fs::path& folder) {
  return std::mismatch(folder.begin(), folder.end(), path.begin(), path.end()).first == folder.end();
}

/// Only hidden entries and schemas are in neither list, so that nothing is left out silently. `listed`: the real paths
/// of the folders so far. A link to one of them or into it is not followed, and neither is one that leads back up.
void list_below(const fs::path& folder, std::vector<fs::path>& listed, ScenarioListing& listing) {
  std::error_code error;
  listed.push_back(fs::weakly_canonical(folder, error));
  std::vector<fs::path> links;
  fs::recursive_directory_iterator entry(folder, error);
  for (; !error && entry != fs::recursive_directory_iterator(); entry.increment(error)) {
    const std::string name = entry->path().filename().string();
    if (name.starts_with('.')) {
      entry.disable_recursion_pending();
    } else if (entry->is_directory(error)) {
      if (entry->is_symlink(error)) links.push_back(entry->path());
    } else if ((entry->is_regular_file(error) || !entry->exists(error)) && !has_extension(name, ".schema.json")) {
      // Reading reports a broken link.
      (is_json_file_name(name) ? listing.files : listing.others).push_back(entry->path().string());
    }
    error.clear();  // of a file that vanished meanwhile
  }
  if (error) listing.error = error.message();
  std::sort(links.begin(), links.end());
  for (const fs::path& link : links) {
    const fs::path target = fs::weakly_canonical(link, error);
    if (!is_within(fs::weakly_canonical(link.parent_path(), error), target) &&
        std::none_of(listed.begin(), listed.end(), [&target](const fs::path& one) { return is_within(target, one); }))
      list_below(link, listed, listing);
  }
}

}  // namespace

ScenarioListing scenarios_below(const std::string& folder) {
  ScenarioListing listing;
  std::vector<fs::path> listed;
  list_below(folder, listed, listing);
  std::sort(listing.files.begin(), listing.files.end(), comes_before);
  std::sort(listing.others.begin(), listing.others.end(), comes_before);
  return listing;
}

std::optional<std::string> story_named(const std::string& name, const std::string& folder) {
  if (name.empty() || name.find('/') != std::string::npos) return std::nullopt;
  for (const std::string& file : scenarios_below(folder).files)
    if (stem_of(file) == name) return file;
  // The shipped experiments are beside the catalogue.
  const fs::path experiment = (fs::path(folder) / ".." / "experiments" / (name + ".json")).lexically_normal();
  if (std::error_code error; fs::is_regular_file(experiment, error)) return experiment.string();
  return std::nullopt;
}

}  // namespace lockstep
