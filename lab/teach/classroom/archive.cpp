#include "lab/teach/classroom/archive.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <zip.h>

#include <algorithm>
#include <array>
#include <memory>
#include <utility>

#include "lab/input/limits.hpp"
#include "lab/teach/classroom/entry_name.hpp"

namespace lockstep::grading {
namespace {

using Zip = std::unique_ptr<zip_t, decltype(&zip_discard)>;

/// What is left of an archive's limits. It is spent together with that of the archive around it.
struct Allowance {
  ArchiveLimits limits, used{};
  Allowance* outer = nullptr;

  /// False, and nothing is spent: this or an outer allowance does not have that much. See `problem` of that one.
  bool spend(std::uint64_t entries, std::uint64_t bytes) {
    for (Allowance* one = this; one != nullptr; one = one->outer) {
      if (entries > one->limits.entries - one->used.entries)
        one->problem = fmt::format("the archive has more than {} entries", one->limits.entries);
      else if (bytes > one->limits.bytes - one->used.bytes)
        one->problem = fmt::format("the archive unpacks to more than {} MiB", one->limits.bytes >> 20);
      if (!one->problem.empty()) return false;
    }
    for (Allowance* one = this; one != nullptr; one = one->outer)
      one->used = {one->used.entries + entries, one->used.bytes + bytes};
    return true;
  }

  std::string problem{};
};

std::string damage_of(zip_error_t* error) {
  const int code = zip_error_code_zip(error);
  if (code == ZIP_ER_NOPASSWD) return "it is encrypted; hand it in without a password";
  return fmt::format("the zip archive is damaged or cannot be read ({})", zip_error_strerror(error));
}

/// Reads no more than the size that the archive declares.
void read_entry(zip_t* zip, const zip_stat_t& entry, HandedFile& file) {
  const std::unique_ptr<zip_file_t, decltype(&zip_fclose)> input(zip_fopen_index(zip, entry.index, 0), zip_fclose);
  if (!input) {
    file.problem = damage_of(zip_get_error(zip));
    return;
  }
  std::string bytes(entry.size + 1, '\0');
  const zip_int64_t size = zip_fread(input.get(), bytes.data(), bytes.size());
  bytes.pop_back();
  std::array<char, 1> beyond{};  // the checksum is compared at the end
  if (size != std::ssize(bytes) || zip_fread(input.get(), beyond.data(), 1) != 0)
    file.problem = "the zip archive is damaged (a file has the wrong size or checksum)";
  else
    file.bytes = std::move(bytes);
}

Unpacked unpack_source(zip_source_t* source, const HandedFile& archive, Allowance& allowance, std::size_t depth,
                       const std::string& encoding);

// NOLINTNEXTLINE(misc-no-recursion): at most archive_depth_max deep
void add_archive(HandedFile file, Allowance& outer, std::size_t depth, const std::string& encoding, Unpacked& all) {
  const std::string bytes = std::exchange(file.bytes, std::string()).value_or("");
  Allowance allowance{.limits = student_archive_limits, .outer = &outer};
  Unpacked inner =
      unpack_source(zip_source_buffer_create(bytes.data(), bytes.size(), 0, nullptr), file, allowance, depth, encoding);
  file.problem = inner.problem.empty() && inner.files.empty() ? "the archive is empty" : inner.problem;
  if (!file.problem.empty()) all.files.push_back(std::move(file));
  std::move(inner.files.begin(), inner.files.end(), std::back_inserter(all.files));
  all.hidden.merge(inner.hidden);
  if (all.guessed_name.empty()) all.guessed_name = inner.guessed_name;
}

struct Entry {
  zip_stat_t stat{};
  HandedFile file;
  bool is_read = false;
};

Entry entry_of(const zip_stat_t& stat, const EntryName& name, const HandedFile& archive, std::size_t depth) {
  Entry entry{stat, {.place = archive.place, .path = archive.path, .bytes = ""}};
  HandedFile& file = entry.file;
  file.place.insert(file.place.end(), name.parts.begin(), name.parts.end());
  file.path += fmt::format("/{}", fmt::join(name.parts, "/"));
  const bool is_zip = is_zip_name(file.path);
  if (name.is_folder)
    file.place.emplace_back();  // it may be that of a student who has handed in nothing
  else if (is_zip && depth >= archive_depth_max)
    file.problem = fmt::format("archives are nested more than {} deep", archive_depth_max);
  else if (is_zip && stat.size > student_archive_limits.bytes)
    file.problem = fmt::format("the archive is larger than {} MiB", student_archive_limits.bytes >> 20);
  else if (!is_zip && stat.size > limits::scenario_bytes)
    file.problem = "the file is larger than 1 MiB";
  else
    entry.is_read = is_zip || may_be_text(file.path);
  return entry;
}

/// Notes in `unpacked` what is hidden, a guessed name, and a damaged directory.
std::vector<Entry> entries_of(zip_t* zip, const HandedFile& archive, std::size_t depth, const std::string& encoding,
                              Unpacked& unpacked) {
  std::vector<Entry> entries;
  for (zip_uint64_t i = 0, count = static_cast<zip_uint64_t>(zip_get_num_entries(zip, 0)); i < count; ++i) {
    zip_stat_t stat{};
    const char* const raw = zip_get_name(zip, i, ZIP_FL_ENC_RAW);
    if (raw == nullptr || zip_stat_index(zip, i, ZIP_FL_ENC_GUESS, &stat) != 0) {
      unpacked.problem = damage_of(zip_get_error(zip));
      return {};
    }
    EntryName name = read_entry_name(raw, stat.name, encoding);
    if (name.parts.empty() && !name.is_folder) name.parts = {"(no name)"};
    const std::string path = fmt::format("{}/{}", archive.path, fmt::join(name.parts, "/"));
    if (name.is_hidden) {
      if (!unpacked.hidden.insert(path).second) continue;
      name.parts.pop_back();  // its folder stays
      name.is_folder = true;
    } else if (name.is_guessed && unpacked.guessed_name.empty()) {
      unpacked.guessed_name = path;
    }
    if (!name.parts.empty()) entries.push_back(entry_of(stat, name, archive, depth));
  }
  return entries;
}

// NOLINTNEXTLINE(misc-no-recursion): at most archive_depth_max deep
Unpacked unpack_source(zip_source_t* source, const HandedFile& archive, Allowance& allowance, std::size_t depth,
                       const std::string& encoding) {
  zip_error_t error;
  zip_error_init(&error);
  const Zip zip(source == nullptr ? nullptr : zip_open_from_source(source, ZIP_RDONLY, &error), zip_discard);
  const std::string damage = zip ? "" : damage_of(&error);
  zip_error_fini(&error);
  if (!zip) {
    zip_source_free(source);
    return {{}, damage};
  }
  const auto exceeded = [&allowance] {
    return Unpacked{{}, allowance.problem.empty() ? "the archive around it exceeds its limits" : allowance.problem};
  };
  if (!allowance.spend(static_cast<std::uint64_t>(zip_get_num_entries(zip.get(), 0)), 0)) return exceeded();
  Unpacked unpacked;
  std::vector<Entry> entries = entries_of(zip.get(), archive, depth, encoding, unpacked);
  std::uint64_t bytes = 0;
  for (const Entry& entry : entries) bytes += entry.is_read ? entry.stat.size : 0;
  if (!allowance.spend(0, bytes)) return exceeded();
  for (Entry& entry : entries) {
    if (entry.is_read) read_entry(zip.get(), entry.stat, entry.file);
    if (entry.is_read && entry.file.problem.empty() && is_zip_name(entry.file.path))
      add_archive(std::move(entry.file), allowance, depth + 1, encoding, unpacked);
    else
      unpacked.files.push_back(std::move(entry.file));
    if (!allowance.problem.empty()) return exceeded();
  }
  return unpacked;
}

}  // namespace

Unpacked unpack(const std::string& path, const ArchiveLimits& limits, const std::string& encoding) {
  Allowance allowance{.limits = limits};
  Unpacked unpacked =
      unpack_source(zip_source_file_create(path.c_str(), 0, -1, nullptr), {.path = path}, allowance, 1, encoding);
  std::stable_sort(unpacked.files.begin(), unpacked.files.end(),
                   [](const HandedFile& a, const HandedFile& b) { return a.place < b.place; });
  return unpacked;
}

}  // namespace lockstep::grading
