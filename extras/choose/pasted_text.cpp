#include "extras/choose/pasted_text.hpp"

#include <boost/algorithm/string.hpp>
#include <set>

#include "extras/choose/cron.hpp"
#include "extras/choose/quantities.hpp"
#include "lab/input/units.hpp"

namespace lockstep::choose {
namespace {

bool is_one_of(char c, std::string_view all) { return all.find(c) != std::string_view::npos; }
bool is_numeral(char c) { return c >= '0' && c <= '9'; }
bool is_capital(char c) { return c >= 'A' && c <= 'Z'; }
bool is_letter(char c) { return is_capital(c) || (c >= 'a' && c <= 'z'); }
bool is_in_name(char c) { return is_letter(c) || is_numeral(c) || c == '_'; }

/// The place of the quote that closes the one at `at` in its line; otherwise `at`.
std::size_t closing_quote(const std::string& text, std::size_t at) {
  if (!is_one_of(text[at], "\"'`")) return at;
  const std::size_t end = text.find_first_of(std::string{text[at], '\n'}, at + 1);
  return end == std::string::npos || text[end] == '\n' ? at : end;
}

std::string unquoted(std::string text) {
  boost::trim(text);
  return text.size() >= 2 && closing_quote(text, 0) == text.size() - 1 ? text.substr(1, text.size() - 2) : text;
}

bool follows_operand(const std::string& text, std::size_t at) {
  const std::size_t before = text.find_last_not_of(' ', at - 1);
  return before != std::string::npos && (is_in_name(text[before]) || text[before] == ')');
}

std::string without_comments(std::string text, std::string_view language) {
  for (const char* quote : {"\u201C", "\u201D", "\u2018", "\u2019"}) boost::replace_all(text, quote, "\"");
  for (const char* space : {"\u00A0", "\uFEFF", "\t"}) boost::replace_all(text, space, " ");
  boost::replace_all(text, "$$\"", "\"");  // Kotlin's ways to write a property
  boost::replace_all(text, "\\${", "${");
  std::replace(text.begin(), text.end(), '\r', '\n');
  for (std::size_t i = 0; i < text.size(); i = closing_quote(text, i) + 1) {
    const std::string_view rest = std::string_view(text).substr(i);
    if (i > 0 && !is_one_of(text[i - 1], " \n;,()")) continue;
    std::size_t length = 0;
    const bool divides = language == "Python" && i > 0 && follows_operand(text, i);
    if (rest.starts_with('#') || (rest.starts_with("//") && !divides) || rest.starts_with("-- "))
      length = rest.find('\n');
    if (rest.starts_with("/*")) length = std::min(rest.find("*/"), rest.size()) + 2;
    if (length > 0) text.replace(i, length, " ");
  }
  return text;
}

std::size_t after_spaces(const std::string& text, std::size_t at) {
  return std::min(text.find_first_not_of(' ', at), text.size());
}

std::size_t after_name(const std::string& text, std::size_t at) {
  while (at < text.size() && (is_in_name(text[at]) || (is_one_of(text[at], ".-") && is_letter(text[at + 1])))) ++at;
  return at;
}

/// The length of the sign that gives a name its value.
std::size_t assignment_at(const std::string& text, std::size_t at) {
  const std::string two = text.substr(at, 2);
  return two == "=>" || two == ":=" ? 2 : two != "==" && two != "::" && is_one_of(two[0], "=:") ? 1 : 0;
}

/// Whether "/=", "++" or the like is there.
bool modifies_at(const std::string& text, std::size_t at) {
  const std::string sign = text.substr(at, std::min<std::size_t>(text.find_first_not_of("+-*/%<>|&^", at) - at, 3));
  const char next = text[at + sign.size()];
  return next == '=' ? !sign.empty() && sign != "<" && sign != ">" : (sign == "++" || sign == "--") && !is_letter(next);
}

/// Whether the line after this newline begins with an operator.
bool continues_after(const std::string& text, std::size_t newline) {
  const std::string line = text.substr(std::min(text.find_first_not_of(" \n", newline), text.size()), 100);
  return line.size() > 2 && line[1] == ' ' &&
         (is_one_of(line[0], "/%") || (is_one_of(line[0], "*+-") && is_numeral(line[2]))) &&
         cron_at_start(line).empty();
}

/// Outside brackets and quotes: one of `stops`, a closing bracket, or with stops also the next `name=`.
std::size_t end_of_value(const std::string& text, std::size_t at, std::string_view stops) {
  int depth = 0;
  for (std::size_t i = at; i < text.size(); i = closing_quote(text, i) + 1) {
    depth += is_one_of(text[i], "([{") ? 1 : is_one_of(text[i], ")]}") ? -1 : 0;
    if (text[i] == '\n' && continues_after(text, i)) continue;
    if (depth < 0 || (depth == 0 && is_one_of(text[i], stops))) return i;
    if (depth > 0 || stops.size() < 2 || text[i] != ' ') continue;
    const std::size_t next = i + (text.compare(i, 3, " --") == 0 ? 3 : 1);
    if (is_letter(text[next]) && assignment_at(text, after_name(text, next)) > 0) return i;
  }
  return text.size();
}

class NameScanner {
 public:
  NameScanner(const std::string& text, std::string_view language) : text_(without_comments(text, language)) {}

  std::vector<NamedValue> scan() {
    for (std::size_t at = 0; at < text_.size();) {
      if (const std::size_t end = after_cron(at); end > at)
        at = end;
      else if (const std::size_t quote = closing_quote(text_, at); quote > at)
        at = read_string(at, quote + 1);
      else if (is_in_name(text_[at]))
        at = is_numeral(text_[at]) ? after_name(text_, at) : read_name(at, after_name(text_, at));
      else
        ++at;
    }
    return std::move(found_);
  }

 private:
  /// Of one without quotes.
  std::size_t after_cron(std::size_t at) {
    if (!is_one_of(text_[at], "0123456789*@") || (at > 0 && !is_one_of(text_[at - 1], " \n=:("))) return at;
    std::string line = text_.substr(at, 1000);
    line.resize(std::min({line.find(", "), line.find_first_of(");"), line.size()}));
    const std::string cron = cron_at_start(line);
    std::size_t end = at;
    for (const char c : cron)
      if (c != ' ') end = after_spaces(text_, end) + 1;
    if (end > at) found_.push_back({"cron", cron, false, at, end});
    return end;
  }

  std::size_t read_string(std::size_t begin, std::size_t end) {
    const std::string content = text_.substr(begin + 1, end - begin - 2);
    if (content.starts_with("cron(") || content.find("TZ=") != std::string::npos || !cron_at_start(content).empty())
      found_.push_back({"cron", content, false, begin, end});
    else if (content.starts_with("@every "))
      found_.push_back({"fixedRate", content.substr(7), false, begin, end});
    else if (assignment_at(text_, after_spaces(text_, end)) > 0 || content == "EX" || content == "PX")
      return read_name(begin, end);
    return end;
  }

  /// Returns where its value begins.
  std::size_t read_name(std::size_t begin, std::size_t end) {
    NamedValue named{.name = unquoted(text_.substr(begin, end - begin)), .begin = begin, .end = end};
    std::size_t at = after_spaces(text_, end);
    named.is_call = text_[at] == '(';
    named.is_annotation = begin > 0 && text_[begin - 1] == '@';
    named.is_modified = modifies_at(text_, at);
    if (begin > 2 && text_.compare(begin - 2, 2, "::") == 0 && !found_.empty() && found_.back().end == begin - 2)
      named.scope = found_.back().name + "::";
    const bool is_redis_option = named.name == "EX" || named.name == "PX";
    const std::size_t sign = named.is_call || (is_redis_option && text_[at] == ',') ? 1 : assignment_at(text_, at);
    if (sign > 0 || is_redis_option) {
      at = after_spaces(text_, at + sign);
      named.end = end_of_value(text_, at, named.is_call ? "" : is_redis_option ? " ,;\n" : ",;\n");
      named.value = unquoted(text_.substr(at, named.end - at));
    }
    const std::size_t before = begin == 0 ? std::string::npos : text_.find_last_not_of(" \n->.", begin - 1);
    const bool is_member = before != std::string::npos && is_one_of(text_[begin - 1], ">.");
    if (is_member && text_[before] == ')') named.chained_to = before;
    const char next = text_[std::min(text_.find_first_not_of(" \n", named.end + 1), text_.size())];
    named.opens_block = named.is_call && !is_member && named.name.find('.') == std::string::npos &&
                        (text_[end] == ' ' || is_one_of(next, "{:"));
    // The commas of a cron expression end no value.
    if (const std::size_t cron_end = sign > 0 ? after_cron(at) : at; cron_end > at) {
      named.value = found_.back().value;
      at = named.end = cron_end;
    }
    found_.push_back(std::move(named));
    return at;
  }

  std::string text_;
  std::vector<NamedValue> found_;
};

/// False: the name is neither a unit nor a part of the usual ways to write a duration.
bool read_unit(const std::string& name, std::optional<Duration>& unit) {
  static const std::set<std::string> fillers = {"time", "duration", "span", "unit", "chrono", "timedelta", "datetime",
                                                "of",   "from",     "int",  "long", "l",      "f"};
  const std::vector<std::string> words = words_of_name(name);
  if (words.size() > 1 && (words[0] == "to" || words[0] == "total")) return unit.has_value();
  for (const std::string& word : words) {
    if (fillers.contains(word)) continue;
    if (unit) return false;
    unit = word == "millis" ? 1ms : word.size() > 2 ? parse_typed_unit(word) : std::nullopt;
    if (!unit) return false;
  }
  return true;
}

}  // namespace

std::vector<NamedValue> named_values_in(const std::string& text, std::string_view language) {
  return NameScanner(text, language).scan();
}

std::vector<std::string> positional_arguments(const std::string& arguments) {
  std::vector<std::string> found;
  for (std::size_t at = 0; at < arguments.size();) {
    const std::size_t end = end_of_value(arguments, at, ",");
    const std::string one = boost::trim_copy(arguments.substr(at, end - at));
    if (one.empty() || one.starts_with('{') || assignment_at(one, after_spaces(one, after_name(one, 0))) == 1) break;
    found.push_back(unquoted(one));
    at = end + 1;
  }
  return found;
}

std::vector<std::string> words_of_name(std::string_view name) {
  std::vector<std::string> words;
  char before = '_';
  for (const char c : name) {
    const bool goes_on = is_numeral(c) ? is_numeral(before) : is_capital(c) ? is_capital(before) : is_letter(before);
    before = c;
    if (!is_letter(c) && !is_numeral(c)) continue;
    if (!goes_on) words.emplace_back();
    words.back() += is_capital(c) ? static_cast<char>(c - 'A' + 'a') : c;
  }
  return words;
}

std::string bare_name(std::string_view name) {
  std::string bare = boost::join(words_of_name(name.substr(name.rfind('.') + 1)), "");
  if (bare.size() > 6 && bare.ends_with("string")) bare.resize(bare.size() - 6);
  return bare.size() > 3 && bare.starts_with("set") ? bare.substr(3) : bare;
}

Typed<Duration> duration_in_code(const std::string& text, Duration unit) {
  if (const std::optional<Duration> plain = unit > 0s ? parse_measured(text, unit) : std::nullopt) return {plain, ""};
  Typed<Duration> typed = parse_typed_duration(text);
  if (typed.value) return typed;
  std::optional<Duration> named;
  std::optional<double> product;
  bool takes_factor = true;
  for (std::size_t at = 0, end = 1; at < text.size(); at = end++) {
    if (is_numeral(text[at])) {
      while (is_numeral(text[end]) || (is_one_of(text[end], "._e") && is_numeral(text[end + 1]))) ++end;
      if (!std::exchange(takes_factor, false)) return typed;
      product =
          product.value_or(1) * std::strtod(boost::erase_all_copy(text.substr(at, end - at), "_").c_str(), nullptr);
    } else if (is_letter(text[at])) {
      while (is_in_name(text[end])) ++end;
      if (!read_unit(text.substr(at, end - at), named)) return typed;
    } else if (!is_one_of(text[at], " \n*().,=:")) {
      return typed;
    }
    takes_factor = takes_factor || text[at] == '*';
  }
  // Go's time.Minute is a duration; Java's TimeUnit.MINUTES is none.
  if (product ? named.value_or(unit) == 0s || !(*product < 1e15) : !named || !text.starts_with("time.")) return typed;
  return {scaled(named.value_or(unit), product.value_or(1)), ""};
}

}  // namespace lockstep::choose
