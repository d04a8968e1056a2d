#include "sim/platform/files.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <io.h>
#include <share.h>
#include <sys/stat.h>
#include <windows.h>

#include <cerrno>
#include <system_error>

namespace lockstep::platform {
namespace {

/// Returns the system's error code, or 0.
DWORD write_new_file(const std::string& path, std::string_view bytes) {
  HANDLE file = CreateFileA(path.c_str(), GENERIC_WRITE, 0, nullptr, CREATE_ALWAYS, FILE_ATTRIBUTE_NORMAL, nullptr);
  if (file == INVALID_HANDLE_VALUE) return GetLastError();
  DWORD written = 0;
  const bool is_flushed = WriteFile(file, bytes.data(), static_cast<DWORD>(bytes.size()), &written, nullptr) != 0 &&
                          FlushFileBuffers(file) != 0;
  const DWORD error = !is_flushed ? GetLastError() : written < bytes.size() ? ERROR_DISK_FULL : 0;
  CloseHandle(file);
  return error;
}

}  // namespace

const char* const path_separators = "/\\";

std::string replace_file(const std::string& path, std::string_view bytes) {
  const std::string temporary = fmt::format("{}.{}.new", path, GetCurrentProcessId());
  DWORD error = write_new_file(temporary, bytes);
  // ReplaceFile keeps the old file's permissions, and so needs one.
  if (error == 0 &&
      ReplaceFileA(path.c_str(), temporary.c_str(), nullptr, REPLACEFILE_IGNORE_MERGE_ERRORS, nullptr, nullptr) == 0 &&
      MoveFileExA(temporary.c_str(), path.c_str(), MOVEFILE_REPLACE_EXISTING) == 0)
    error = GetLastError();
  if (error == 0) return "";
  DeleteFileA(temporary.c_str());
  return std::system_category().message(static_cast<int>(error));
}

int open_for_exclusive_append(const std::string& path) {
  const int file = _sopen(path.c_str(), _O_WRONLY | _O_CREAT | _O_APPEND | _O_BINARY | _O_NOINHERIT, _SH_DENYWR,
                          _S_IREAD | _S_IWRITE);
  if (file < 0 && _doserrno == ERROR_SHARING_VIOLATION) errno = EWOULDBLOCK;
  return file;
}

std::optional<std::tm> modification_time(const std::string& path) {
  struct stat status = {};
  if (std::tm at{}; stat(path.c_str(), &status) == 0 && localtime_s(&at, &status.st_mtime) == 0) return at;
  return std::nullopt;
}

}  // namespace lockstep::platform
