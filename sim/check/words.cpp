#include "sim/check/words.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace lockstep {
namespace {

// The magnitude as an unsigned number: also right for the most negative Duration.
std::uint64_t magnitude_of(std::int64_t ns) {
  return ns < 0 ? ~static_cast<std::uint64_t>(ns) + 1 : static_cast<std::uint64_t>(ns);
}

/// `scaled` / 10^decimals, with all its decimals. Faster than fmt::format, and every violation has several.
std::string fixed_point(bool is_negative, std::uint64_t scaled, int decimals) {
  std::array<char, 24> text{};  // a sign, 20 digits and a point
  auto first = text.end();
  for (int digits = 1; scaled != 0 || digits <= decimals + 1; ++digits, scaled /= 10) {
    *--first = static_cast<char>('0' + scaled % 10);
    if (digits == decimals) *--first = '.';
  }
  if (is_negative) *--first = '-';
  return {first, text.end()};
}

}  // namespace

std::string words_of(Duration length) {
  const bool is_negative = length.count() < 0;
  std::uint64_t thousandths = magnitude_of(length.count());
  if (thousandths < 1000) return fixed_point(is_negative, thousandths, 0) + " ns";

  // Rounding may carry into the next unit: 999'999'600 ns is a second, not 1000 ms.
  std::string_view unit = "us";
  for (const std::string_view larger : {"ms", "s"}) {
    if (thousandths < 1'000'000) break;
    thousandths = (thousandths + 500) / 1000;
    unit = larger;
  }
  std::string text = fixed_point(is_negative, thousandths, 3);
  while (text.back() == '0') text.pop_back();
  if (text.back() == '.') text.pop_back();
  text.append(" ").append(unit);
  return text;
}

std::string words_of(TrueTime at) {
  const bool is_negative = at.ns() < 0;
  std::uint64_t ns = magnitude_of(at.ns());
  if (ns != 0 && ns < 1'000'000) {
    if (ns % 1000 != 0) return fixed_point(is_negative, ns, 9) + " s";
    return fixed_point(is_negative, ns / 1000, 6) + " s";
  }
  const std::uint64_t us = (ns + 500) / 1000;
  if (us % 1000 != 0) return fixed_point(is_negative, us, 6) + " s";
  return fixed_point(is_negative, us / 1000, 3) + " s";
}

std::string quoted(const Trace& trace, Resource resource) {
  std::string text(1, '"');
  text.append(trace.name_of(resource)).push_back('"');
  return text;
}

std::string names_of(const Trace& trace, std::span<const ProcessId> clients) {
  constexpr std::size_t most = 4;  // with more of them, three and the number of the others
  const std::size_t shown = clients.size() > most ? most - 1 : clients.size();
  std::string text;
  for (std::size_t i = 0; i < shown; ++i) {
    if (i > 0) text += i + 1 == clients.size() ? " and " : ", ";
    text += trace.name_of(clients[i]);
  }
  if (shown < clients.size()) text += fmt::format(" and {} others", clients.size() - shown);
  return text;
}

std::string words_of_permits(const Acquisition& one, const Acquisition& other) {
  if (!may_share(one, other)) return "";
  return fmt::format(", with others too many for its {} permits,", std::min(one.others_max, other.others_max) + 1);
}

}  // namespace lockstep
