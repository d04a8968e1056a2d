#include "lab/platform/files.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>

namespace lockstep::platform {
namespace {

// These functions return an errno value, or 0.

int write_all_bytes(int file, std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t count = ::write(file, bytes.data(), bytes.size());
    if (count < 0 && errno != EINTR) return errno;
    if (count > 0) bytes.remove_prefix(static_cast<std::size_t>(count));
  }
  return 0;
}

int close_after(int file, int error) { return ::close(file) != 0 && error == 0 ? errno : error; }

int write_as_stream(const std::string& path, std::string_view bytes) {
  const int file = ::open(path.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0666);
  return file < 0 ? errno : close_after(file, write_all_bytes(file, bytes));
}

/// The file grows first, so a full disk shows before any old byte is touched.
int write_in_place(const std::string& path, std::string_view bytes, off_t old_size) {
  const int file = ::open(path.c_str(), O_WRONLY | O_CLOEXEC);
  if (file < 0) return errno;
  const std::size_t head = std::min(bytes.size(), static_cast<std::size_t>(old_size));
  int error = ::lseek(file, old_size, SEEK_SET) < 0 ? errno : write_all_bytes(file, bytes.substr(head));
  if (error == 0) error = ::lseek(file, 0, SEEK_SET) < 0 ? errno : write_all_bytes(file, bytes.substr(0, head));
  if (::ftruncate(file, error == 0 ? static_cast<off_t>(bytes.size()) : old_size) != 0 && error == 0) error = errno;
  return close_after(file, error);
}

/// Follows `target` if it is a symbolic link, and creates a new file beside it. Returns a descriptor, or -1 with errno.
int create_beside(std::filesystem::path& target, std::string& temporary, mode_t mode) {
  std::error_code unknown;
  constexpr int links_max = 40;  // as Linux
  for (int links = 0; std::filesystem::is_symlink(target, unknown); ++links) {
    errno = ELOOP;
    if (links == links_max) return -1;
    target = target.parent_path() / std::filesystem::read_symlink(target, unknown);
  }
  temporary = target.parent_path() / fmt::format(".lockstep-{}.new", ::getpid());
  while (std::filesystem::exists(temporary, unknown)) temporary += '~';
  return ::open(temporary.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode);
}

int write_and_rename(std::filesystem::path target, std::string_view bytes, const struct stat* old) {
  std::string temporary;
  const int file = create_beside(target, temporary, old != nullptr ? 0600 : 0666);
  if (file < 0) return errno;
  int error = 0;
  if (old != nullptr && (::fchown(file, old->st_uid, old->st_gid) != 0 || ::fchmod(file, old->st_mode & 07777) != 0))
    error = EPERM;
  if (error == 0) error = write_all_bytes(file, bytes);
  if (error == 0 && ::fsync(file) != 0 && errno != EINVAL) error = errno;
  error = close_after(file, error);
  if (error == 0 && ::rename(temporary.c_str(), target.c_str()) != 0) error = errno;
  if (error != 0) ::unlink(temporary.c_str());
  return error;
}

int write_safely(const std::string& path, std::string_view bytes) {
#ifdef __EMSCRIPTEN__
  return write_as_stream(path, bytes);  // a browser's files are in memory, and only there to be downloaded
#endif
  struct stat old = {};
  if (::stat(path.c_str(), &old) != 0) return write_and_rename(path, bytes, nullptr);
  if (!S_ISREG(old.st_mode) || is_open_stream(path)) return write_as_stream(path, bytes);
  if (::access(path.c_str(), W_OK) != 0) return errno;
  // No new file can take the place of one with hard links, another owner, a read-only folder or a mount of its own.
  const int error = old.st_nlink > 1 ? EPERM : write_and_rename(path, bytes, &old);
  return error == EPERM || error == EACCES || error == EROFS || error == EBUSY
             ? write_in_place(path, bytes, old.st_size)
             : error;
}

int try_writing(std::filesystem::path target) {
  if (struct stat old = {}; ::stat(target.c_str(), &old) == 0)
    return S_ISDIR(old.st_mode) ? EISDIR : ::access(target.c_str(), W_OK) == 0 ? 0 : errno;
  if (errno != ENOENT) return errno;
  std::string temporary;
  const int file = create_beside(target, temporary, 0600);
  if (file < 0) return errno;
  ::unlink(temporary.c_str());
  return close_after(file, 0);
}

std::string reason_of(int error) {
  return error == 0 ? "" : error == EISDIR ? "it is a folder" : std::generic_category().message(error);
}

}  // namespace

const char* const path_separators = "/";

std::string replace_file(const std::string& path, std::string_view bytes) {
  return reason_of(write_safely(path, bytes));
}

std::string try_replacing(const std::string& path) { return reason_of(try_writing(path)); }

bool is_open_stream(const std::string& path) { return path.starts_with("/dev/std") || path.starts_with("/dev/fd/"); }

int open_for_exclusive_append(const std::string& path) {
  const int file = ::open(path.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0666);
  // Some network file systems know no locks; there, nobody keeps two writers apart.
  if (file < 0 || ::flock(file, LOCK_EX | LOCK_NB) == 0 || errno != EWOULDBLOCK) return file;
  errno = close_after(file, EWOULDBLOCK);
  return -1;
}

std::optional<std::tm> modification_time(const std::string& path) {
  struct stat status = {};
  if (std::tm at{}; ::stat(path.c_str(), &status) == 0 && ::localtime_r(&status.st_mtime, &at) != nullptr) return at;
  return std::nullopt;
}

}  // namespace lockstep::platform
