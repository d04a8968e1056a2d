#include "extras/application/excerpts.hpp"

#include <algorithm>
#include <string_view>

#include "sim/kernel/utf8.hpp"

namespace lockstep::application {
namespace {

class KeptParts {
 public:
  explicit KeptParts(const Excerpt& excerpt) : text_(excerpt.text), is_kept_(text_.size()) {
    keep(0, excerpt.head);
    const std::size_t tail = text_.size() - std::min(excerpt.tail, text_.size());
    keep(tail <= excerpt.head ? tail : text_.find(' ', tail), text_.size());
  }

  /// In whole words, if those are short.
  void keep_around(std::size_t at, std::size_t reach) {
    const std::size_t from = at - std::min(at, reach), first_space = text_.find(' ', from),
                      last_space = text_.rfind(' ', at + reach);
    keep(
        first_space < at ? first_space : from,
        last_space > at && last_space != std::string_view::npos && at + reach < text_.size() ? last_space : at + reach);
  }

  std::string shown() const {
    constexpr std::string_view dots = "...";
    std::string out;
    for (std::size_t from = 0, to = 0; from < text_.size(); from = to) {
      while (to < text_.size() && (is_kept_[to] == is_kept_[from] || !utf8::begins_character(text_[to]))) ++to;
      if (is_kept_[from] || to - from <= dots.size())
        out += text_.substr(from, to - from);
      else
        out.erase(out.find_last_not_of(". ") + 1) += dots;
    }
    return out;
  }

 private:
  void keep(std::size_t from, std::size_t to) {
    for (; from < std::min(to, text_.size()); ++from) is_kept_[from] = true;
  }

  std::string_view text_;
  std::vector<bool> is_kept_;
};

}  // namespace

std::vector<std::string> distinct_excerpts(const std::vector<Excerpt>& excerpts) {
  std::vector<KeptParts> parts(excerpts.begin(), excerpts.end());
  for (std::size_t reach = 20;; reach += reach / 4) {
    std::vector<std::string> shown;
    for (const KeptParts& one : parts) shown.push_back(one.shown());
    bool are_distinct = true;
    for (std::size_t i = 0; i < shown.size(); ++i)
      for (std::size_t j = 0; j < shown.size(); ++j) {
        const std::string &one = excerpts[i].text, &other = excerpts[j].text;
        if (shown[i] != shown[j] || one == other) continue;
        const auto difference = std::mismatch(one.begin(), one.end(), other.begin(), other.end()).first;
        parts[i].keep_around(static_cast<std::size_t>(difference - one.begin()), reach);
        are_distinct = false;
      }
    if (are_distinct) return shown;
  }
}

std::vector<std::string> distinct_places(const std::vector<std::string>& places) {
  constexpr std::size_t path_bytes = 28;
  const auto path_of = [](std::string_view place) { return place.substr(0, place.rfind(':')); };
  std::vector<std::string> shown;
  for (const std::string& place : places) {
    const std::string_view whole = path_of(place);
    std::string_view path = whole;
    while (path.size() > path_bytes && std::count(path.begin(), path.end(), '/') > 1) {
      const std::string_view shorter = path.substr(path.find('/') + 1);
      if (std::any_of(places.begin(), places.end(), [&](const std::string& other) {
            return path_of(other) != whole && path_of(other).ends_with(shorter);
          }))
        break;
      path = shorter;
    }
    shown.push_back(place.substr(whole.size() - path.size()));
  }
  return shown;
}

}  // namespace lockstep::application
