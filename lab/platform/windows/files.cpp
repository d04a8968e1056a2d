#include "lab/platform/files.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <io.h>
#include <share.h>
#include <sys/stat.h>
#include <windows.h>

#include <cerrno>
#include <system_error>

#include "sim/kernel/ascii.hpp"

namespace lockstep::platform {
namespace {

/// Returns the system's error code, or 0.
DWORD write_new_file(const std::string& path, std::string_view bytes) {
  HANDLE file = CreateFileA(path.c_str(), GENERIC_WRITE, 0, nullptr, CREATE_ALWAYS, FILE_ATTRIBUTE_NORMAL, nullptr);
  if (file == INVALID_HANDLE_VALUE) return GetLastError();
  DWORD written = 0;
  const bool is_flushed = WriteFile(file, bytes.data(), static_cast<DWORD>(bytes.size()), &written, nullptr) != 0 &&
                          (GetFileType(file) != FILE_TYPE_DISK || FlushFileBuffers(file) != 0);
  const DWORD error = !is_flushed ? GetLastError() : written < bytes.size() ? ERROR_DISK_FULL : 0;
  CloseHandle(file);
  return error;
}

bool is_there(const std::string& path) { return GetFileAttributesA(path.c_str()) != INVALID_FILE_ATTRIBUTES; }

/// Virus scanners and synchronisers hold a new file open for a moment.
template <typename Attempt>
DWORD with_retries(Attempt attempt) {
  constexpr int retries_max = 10;
  for (int retries = 0;; ++retries) {
    const DWORD error = attempt() ? 0 : GetLastError();
    const bool is_held = error == ERROR_SHARING_VIOLATION || error == ERROR_ACCESS_DENIED ||
                         error == ERROR_UNABLE_TO_REMOVE_REPLACED || error == ERROR_UNABLE_TO_MOVE_REPLACEMENT;
    if (!is_held || retries == retries_max) return error;
    Sleep(50);
  }
}

/// ReplaceFile keeps the old file's permissions. Without a name for a backup, it can fail after deleting the old file.
DWORD put_in_place(const std::string& temporary, const std::string& path, const std::string& backup) {
  return with_retries([&] {
    return ReplaceFileA(path.c_str(), temporary.c_str(), backup.c_str(), REPLACEFILE_IGNORE_MERGE_ERRORS, nullptr,
                        nullptr) != 0 ||
           MoveFileExA(temporary.c_str(), path.c_str(), MOVEFILE_REPLACE_EXISTING) != 0;
  });
}

std::string name_beside(const std::string& path, std::string_view extension) {
  return fmt::format("{}.{}.{}", path, GetCurrentProcessId(), extension);
}

std::string reason_of(DWORD error) {
  return error == 0                         ? ""
         : error == ERROR_SHARING_VIOLATION ? "another program has it open"
                                            : std::system_category().message(static_cast<int>(error));
}

}  // namespace

const char* const path_separators = "/\\";

std::string replace_file(const std::string& path, std::string_view bytes) {
  if (is_open_stream(path)) return reason_of(write_new_file(path, bytes));
  const std::string temporary = name_beside(path, "new"), backup = name_beside(path, "old");
  DWORD error = write_new_file(temporary, bytes);
  if (error == 0) error = put_in_place(temporary, path, backup);
  if (error == 0) {
    DeleteFileA(backup.c_str());
    return "";
  }
  if (is_there(backup) && with_retries([&] { return MoveFileA(backup.c_str(), path.c_str()) != 0; }) != 0)
    return fmt::format("{}; its old content is in {}, and the new in {}", reason_of(error), backup, temporary);
  DeleteFileA(temporary.c_str());
  return reason_of(error);
}

std::string try_replacing(const std::string& path) {
  if (is_open_stream(path)) return "";
  if (is_there(path)) {
    if ((GetFileAttributesA(path.c_str()) & FILE_ATTRIBUTE_DIRECTORY) != 0) return "it is a folder";
    // Replacing needs the right to delete, which a spreadsheet does not share while it has the file open.
    const DWORD error = with_retries([&] {
      HANDLE file =
          CreateFileA(path.c_str(), GENERIC_WRITE | DELETE, FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE,
                      nullptr, OPEN_EXISTING, FILE_ATTRIBUTE_NORMAL, nullptr);
      return file != INVALID_HANDLE_VALUE && CloseHandle(file) != 0;
    });
    if (error != 0) return reason_of(error);
  }
  const std::string temporary = name_beside(path, "new");
  const DWORD error = write_new_file(temporary, "");
  DeleteFileA(temporary.c_str());
  return reason_of(error);
}

bool is_open_stream(const std::string& path) {
  return equal_ignoring_case(path, "NUL") || equal_ignoring_case(path, "CON");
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
