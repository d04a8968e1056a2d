// Since {fmt} 11, fmt::join is in <fmt/ranges.h> alone. Neither an older {fmt} nor a unity build misses that header.
#include <catch2/catch_test_macros.hpp>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <string>

#include "tests/tidy/source_text.hpp"

namespace lockstep::tidy {
namespace {

bool lacks_fmt_ranges(std::string_view text) {
  const std::string code = code_of(text);
  return uses(code, "fmt::join") && code.find("#include <fmt/ranges.h>") == std::string::npos;
}

}  // namespace

TEST_CASE("a source that uses fmt::join includes its header", "[tidy]") {
  CHECK(lacks_fmt_ranges("#include <fmt/format.h>\nauto all = fmt::join(names, separator);\n"));
  CHECK_FALSE(lacks_fmt_ranges("#include <fmt/ranges.h>\nauto all = fmt::join(names, separator);\n"));

  const std::filesystem::path root = LOCKSTEP_SOURCE_DIR;
  for (const char* folder : {"sim", "algorithms", "lab", "viz", "extras", "cli", "include", "tests", "examples/cpp"})
    if (exists(root / folder))
      for (const auto& entry : std::filesystem::recursive_directory_iterator(root / folder)) {
        const std::string file = entry.path().lexically_relative(root).generic_string();
        if (!file.ends_with(".cpp") && !file.ends_with(".hpp")) continue;
        std::ifstream input(entry.path());
        if (lacks_fmt_ranges(std::string(std::istreambuf_iterator<char>(input), {})))
          FAIL_CHECK(file << " uses fmt::join; add #include <fmt/ranges.h>");
      }
}

}  // namespace lockstep::tidy
