// Saving on Windows while ReplaceFile fails halfway, as Microsoft's page on it describes for each error.
// tests/program/windows_replace_test.sh builds this for Wine.
#include <windows.h>

#include <cstdio>
#include <fstream>
#include <string>

namespace {

DWORD replace_error = 0;

BOOL failing_replace(LPCSTR replaced, LPCSTR /*replacement*/, LPCSTR backup, DWORD, LPVOID, LPVOID) {
  if (replace_error == ERROR_UNABLE_TO_MOVE_REPLACEMENT && backup == nullptr) DeleteFileA(replaced);
  if (replace_error == ERROR_UNABLE_TO_MOVE_REPLACEMENT_2) MoveFileA(replaced, backup != nullptr ? backup : "~RF1.TMP");
  SetLastError(replace_error);
  return FALSE;
}

/// A virus scanner still has the new file open.
BOOL failing_move(LPCSTR, LPCSTR, DWORD) {
  SetLastError(ERROR_SHARING_VIOLATION);
  return FALSE;
}

}  // namespace

#define ReplaceFileA failing_replace
#define MoveFileExA failing_move
#include "lab/platform/windows/files.cpp"  // NOLINT(bugprone-suspicious-include): so that it calls the two above

int main() {
  int failures = 0;
  for (const DWORD error :
       {ERROR_UNABLE_TO_REMOVE_REPLACED, ERROR_UNABLE_TO_MOVE_REPLACEMENT, ERROR_UNABLE_TO_MOVE_REPLACEMENT_2}) {
    replace_error = error;
    std::ofstream("saved.json") << "old";
    const std::string reason = lockstep::platform::replace_file("saved.json", "new");
    std::string content;
    std::ifstream("saved.json") >> content;
    std::printf("error %lu: the file has \"%s\"; %s\n", error, content.c_str(), reason.c_str());
    if (content != "old" || reason.empty()) ++failures;
  }
  return failures;
}
