// The files of a zip archive and of the archives in it, read in memory and within limits. Nothing is written.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace lockstep::grading {

/// An archive with all archives in it may have so many entries, and so many bytes may be unpacked from it.
struct ArchiveLimits {
  std::uint64_t entries = 0, bytes = 0;
};
inline constexpr ArchiveLimits class_archive_limits{100'000, std::uint64_t{1} << 30};
inline constexpr ArchiveLimits student_archive_limits{10'000, std::uint64_t{64} << 20};
inline constexpr std::size_t archive_depth_max = 3;

/// A file that somebody has handed in.
struct HandedFile {
  std::vector<std::string> place;      ///< the folders and archives that hold it, then its name
  std::string path;                    ///< for people; of a file that is on the disk also for reading it
  std::optional<std::string> bytes{};  ///< of a file from an archive; empty for a kind that is never an answer
  std::string problem{};               ///< why it cannot be read
};

struct Unpacked {
  std::vector<HandedFile> files;  ///< sorted, without hidden ones. An archive that cannot be read is one with a problem
  std::string problem;            ///< of the archive itself; then there are no files
};

bool is_zip_name(const std::string& name);
/// Whether a file of this name may hold a Lua lock, a scenario or a link. Documents and pictures do not.
bool may_be_text(const std::string& name);

/// Each archive inside has the limits of a student's.
Unpacked unpack(const std::string& path, const ArchiveLimits& limits);

}  // namespace lockstep::grading
