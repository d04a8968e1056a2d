#include "lab/search/matrix/matrix.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "algorithms/registry.hpp"
#include "lab/report/table.hpp"
#include "lab/scenario/batch.hpp"
#include "lab/search/matrix/cell_search.hpp"

namespace lockstep::matrix {
namespace {

constexpr TroubleWords rows[] = {
    {Trouble::none, "calm", "", "no fault"},
    {Trouble::holder_crash, "holder-crash", "crash", "the worker crashes, and restarts or stays down"},
    {Trouble::holder_pause, "holder-pause", "pause", "the worker pauses while it holds or releases the lock"},
    {Trouble::pause_before, "pause-before", "late grant", "the worker pauses while it acquires the lock"},
    {Trouble::server_clock, "server-clock", "server clock", "a server's wall clock steps by up to an hour"},
    {Trouble::client_clock, "client-clock", "client clock", "a client's wall clock steps by up to an hour"},
    {Trouble::server_restart, "server-restart", "re- start", "a server crashes and restarts within 5 s, from its disk"},
    {Trouble::failover, "failover", "fail- over", "the master or leader crashes and stays down"},
    {Trouble::late_release, "late-release", "late release", "a request of the worker's release is delayed"},
    {Trouble::partition, "partition", "parti- tion", "the worker is cut off from some or all lock servers"},
};

std::string text_of(const Cell& cell) { return std::string(word_of(cell.harm)) + (cell.needs_second_fault ? "+" : ""); }

}  // namespace

std::span<const TroubleWords> troubles() { return rows; }

std::string_view word_of(Harm harm) {
  constexpr std::string_view words[] = {"-", "stuck", "other", "two", "DATA", "", "waits"};
  return words[static_cast<std::size_t>(harm)];
}

std::optional<Scenario> story_of(const Algorithm& lock, Trouble trouble, bool fenced, bool watches, const LockCommand& command) {
  return search_cell(lock, trouble, {.fenced = fenced, .watches = watches, .lock_command = command}, true).witness;
}

std::optional<std::vector<Cell>> run_all(const std::vector<const Algorithm*>& locks, const MatrixOptions& options) {
  std::vector<Cell> cells;
  for (const Algorithm* lock : locks)
    for (const TroubleWords& row : rows) cells.push_back({std::string(lock->name), row.trouble});
  std::vector<Algorithm> copies;  // an interrupted batch may outlive this call
  for (const Algorithm* lock : locks) copies.push_back(*lock);
  const BatchEnd end = run_batch<Cell>(
      cells.size(), options.jobs,
      [copies, fenced = options.fenced, watches = options.watches, command = options.lock_command](std::size_t i) {
        return search_cell(copies[i / std::size(rows)], rows[i % std::size(rows)].trouble,
                           {.fenced = fenced, .watches = watches, .lock_command = command}, false).cell;
      },
      [&cells](std::size_t i, Cell&& cell) { cells[i] = std::move(cell); },
      {.progress = [&](std::size_t done) { options.progress(done, cells.size()); }, .is_interrupted = options.is_interrupted});
  if (end == BatchEnd::interrupted) return std::nullopt;
  return cells;
}

std::string table_text(const std::vector<Cell>& cells, bool markdown) {
  constexpr std::size_t columns = std::size(rows);
  const auto name_of = [&](std::size_t i) {
    const std::string name = markdown ? '`' + cells[i].lock + '`' : cells[i].lock;
    return cells[i].harm == Harm::none ? name : name + (markdown ? " \\*" : " *");
  };
  if (markdown) {
    std::string text = "| lock |", line = "| --- |";
    for (const TroubleWords& row : rows) {
      if (row.heading.empty()) continue;
      text += fmt::format(" {} |", row.name);
      line += " --- |";
    }
    text += "\n" + line + "\n";
    for (std::size_t i = 0; i < cells.size(); i += columns) {
      text += "| " + name_of(i) + " |";
      for (std::size_t k = 1; k < columns; ++k) text += fmt::format(" {} |", text_of(cells[i + k]));
      text += "\n";
    }
    return text;
  }
  std::size_t width = 0;
  for (std::size_t i = 0; i < cells.size(); i += columns) width = std::max(width, name_of(i).size());
  std::vector<std::string> first = {""}, second = {"lock"};
  std::vector<Column> layout = {{"", width}};
  for (const TroubleWords& row : rows) {
    if (row.heading.empty()) continue;
    const std::size_t gap = row.heading.find(' ');
    first.emplace_back(gap == std::string_view::npos ? "" : row.heading.substr(0, gap));
    second.emplace_back(gap == std::string_view::npos ? row.heading : row.heading.substr(gap + 1));
    layout.push_back({"", std::max({first.back().size(), second.back().size(), std::size_t{5}})});
  }
  const Table table(layout);
  std::string text = table.row(first) + "\n" + table.row(second) + "\n";
  for (std::size_t i = 0; i < cells.size(); i += columns) {
    std::vector<std::string> row = {name_of(i)};
    for (std::size_t k = 1; k < columns; ++k) row.emplace_back(text_of(cells[i + k]));
    text += table.row(row) + "\n";
  }
  return text;
}

}  // namespace lockstep::matrix
