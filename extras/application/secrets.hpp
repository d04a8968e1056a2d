// Finds passwords, keys and tokens: by the name that a value has, or by a well-known form.
#pragma once

#include <set>
#include <span>
#include <string>
#include <string_view>

namespace lockstep::application {

class Secrets {
 public:
  /// Such as "X-Api-Key", "clientSecret" or "access_token:42", but not "lock_token".
  static bool is_name(std::string_view name);

  /// If the name is that of a secret. A token that is a number is a fencing token, and no secret.
  void add_named(std::string_view name, std::string_view value);
  /// From URLs, forms, headers, JSON, SQL, and objects as Python and Node.js print them. The text may be cut short.
  void add_from_text(std::string_view text) { scan(text, false); }
  /// Only from string literals.
  void add_from_code(std::string_view line) { scan(line, true); }
  /// A Redis command with its arguments.
  void add_from_command(std::span<const std::string_view> command);
  void add_all(const Secrets& others) { values_.insert(others.values_.begin(), others.values_.end()); }
  void add_from_environment();

  /// Each has at least `shortest` bytes.
  const std::set<std::string>& values() const { return values_; }
  static constexpr std::size_t shortest = 4;

 private:
  void add(std::string_view value);
  void scan(std::string_view text, bool is_code);
  void add_known_form(std::string_view word, std::string_view from_word);

  std::set<std::string> values_;
};

}  // namespace lockstep::application
