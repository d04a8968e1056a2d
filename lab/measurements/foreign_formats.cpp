#include "lab/measurements/foreign_formats.hpp"

#include <algorithm>
#include <array>
#include <string>
#include <utility>

#include "lab/input/scanning.hpp"
#include "lab/measurements/cells.hpp"
#include "lab/measurements/csv_rows.hpp"
#include "lab/measurements/moments.hpp"

namespace lockstep::measuring {
namespace {

using namespace scanning;
using Signature = std::pair<std::string_view, std::string_view>;

constexpr std::string_view compressed_file = "a compressed file; unpack it first";
constexpr auto magic_numbers = std::to_array<Signature>({
    {{"FLR\0", 4}, "a Java Flight Recorder file; write a GC log with -Xlog:gc*,safepoint:file=gc.log"},
    {"PAR1", "a Parquet file; export the durations as CSV"},
    {"SQLite format 3", "an SQLite database; export the durations as CSV"},
    {"%PDF", "a PDF document; export the data as CSV"},
    {"\x89PNG", "a picture; export the data as CSV"},
    {"\xFF\xD8\xFF", "a picture; export the data as CSV"},
    {"BZh", compressed_file},
    {"\xFD\x37zXZ", compressed_file},
    {"\x28\xB5\x2F\xFD", compressed_file},
});

constexpr std::string_view openj9_log = "an OpenJ9 GC log; save the durationms of each <exclusive-end> as CSV";
constexpr auto telltale_texts = std::to_array<Signature>({
    {"<verbosegc", openj9_log},
    {"<exclusive-start", openj9_log},
    {"<exclusive-end", openj9_log},
    {" YGCT ", "the output of jstat, which has only totals; write a GC log with -Xlog:gc*,safepoint:file=gc.log"},
    {"1/(1-Percentile)", "an HdrHistogram report; type its percentiles, as in \"p50 5ms, p99 50ms, max 4s\""},
});

bool is_binary(std::string_view text) {
  const auto controls = std::count_if(text.begin(), text.end(), [](char c) {
    return static_cast<unsigned char>(c) < ' ' && c != '\n' && c != '\t' && c != '\x1B';
  });
  return static_cast<std::size_t>(controls) * 50 > text.size();
}

bool begins_like_json(std::string_view text) {
  if (!skip(text, "[") && !text.starts_with('{')) return false;
  take_while(text, blanks);
  if (skip(text, "{")) return stripped(text).starts_with('"');
  take_while(text, "0123456789. \n");
  return text.starts_with('"') || text.starts_with(',') || text.starts_with('[');
}

/// Whether some separator gives a header that names a duration, or numbers in a good part of the rows.
bool resembles_table(std::string_view text) {
  constexpr std::size_t sampled_rows = 100;
  const auto names_duration = [](std::string_view cell) {
    return words_of_header(cell).size() <= 4 && cell.find_first_of(digits) == cell.npos && !contains(cell, "  ") &&
           duration_score(cell) > 0;
  };
  for (const char separator : {',', ';', '\t', '|'}) {
    const CsvRows table(text, separator, sampled_rows);
    std::size_t with_number = 0, with_prose = 0;
    for (const CsvRow& row : table.rows()) {
      if (std::any_of(row.cells.begin(), row.cells.end(), names_duration)) return true;
      if (std::any_of(row.cells.begin(), row.cells.end(), is_numeric)) ++with_number;
      if (contains(row.cell(0), " ")) ++with_prose;
    }
    if (with_number * 4 >= table.rows().size() || with_prose * 2 < table.rows().size()) return true;
  }
  return false;
}

}  // namespace

std::string_view foreign_format_of(std::string_view bytes, std::string_view text) {
  constexpr std::size_t sampled_bytes = std::size_t{64} << 10;
  text = stripped(text.substr(0, sampled_bytes));
  for (const auto& [magic, format] : magic_numbers) {
    if (bytes.starts_with(magic)) return format;
  }
  if (is_binary(text)) return "a binary file";
  for (const auto& [telltale, format] : telltale_texts) {
    if (contains(text, telltale)) return format;
  }
  if (begins_like_json(text)) {
    return "JSON that is no result of a Prometheus query; extract the durations or the log's lines, as with jq -r";
  }
  if (text.starts_with('<') && text.find_first_of(digits) != 1 && contains(text, ">")) {
    return "XML or HTML; export the durations as CSV";
  }
  const std::string_view header = text.substr(0, text.find('\n'));
  if (resembles_table(text) ||
      (names_start(header) && names_end(header) && header.find_first_of(digits) == std::string_view::npos))
    return "";
  if (contains(take_line(text), "   ")) return "columns aligned with spaces; separate them with commas or tabs";
  return "a log or other free text; extract the durations, one a line, as in 1.5s";
}

Problem unsupported_format(std::string_view seems_to_be) {
  return {"", "a CSV or TSV table, a GC log of HotSpot, Go or Node.js, or Prometheus metrics",
          "what seems to be " + std::string(seems_to_be), ""};
}

}  // namespace lockstep::measuring
