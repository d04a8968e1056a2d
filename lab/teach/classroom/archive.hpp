// The files of a zip archive and of the archives in it, read in memory and within limits. Nothing is written.
#pragma once

#include <cstdint>
#include <set>
#include <string>

#include "lab/teach/classroom/handed_file.hpp"

namespace lockstep::grading {

/// An archive with all archives in it may have so many entries, and so many bytes may be unpacked from it.
struct ArchiveLimits {
  std::uint64_t entries = 0, bytes = 0;
};
inline constexpr ArchiveLimits class_archive_limits{100'000, std::uint64_t{1} << 30};
inline constexpr ArchiveLimits student_archive_limits{10'000, std::uint64_t{64} << 20};
inline constexpr std::size_t archive_depth_max = 3;

struct Unpacked {
  HandedFiles files{};             ///< sorted. An archive that cannot be read is one with a problem
  std::string problem{};           ///< of the archive itself; then there are no files
  std::set<std::string> hidden{};  ///< the paths of hidden files and folders, which are not among `files`
  std::string guessed_name{};      ///< the path of one entry whose name has an unknown encoding, if any
};

/// Each archive inside has the limits of a student's. `encoding`: of names that are not UTF-8; may be empty.
Unpacked unpack(const std::string& path, const ArchiveLimits& limits, const std::string& encoding);

}  // namespace lockstep::grading
