// What the lock command has answered, by a hash of the events that led to the answer. All threads share it.
#pragma once

#include <cstdint>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>

namespace lockstep {

class KnownAnswers {
 public:
  std::optional<std::string> find(std::uint64_t history);
  /// Returns an earlier answer that differs.
  std::optional<std::string> add(std::uint64_t history, const std::string& answer);
  void clear();

 private:
  /// When `recent_` has so many bytes it replaces `older_`. What is still in use moves back.
  static constexpr std::size_t generation_bytes = std::size_t{48} << 20;

  void keep(std::uint64_t history, const std::string& answer);

  std::mutex mutex_;
  std::unordered_map<std::uint64_t, std::string> recent_;
  std::unordered_map<std::uint64_t, std::string> older_;
  std::size_t bytes_ = 0;
};

/// What a client did in one of two different answers to the same event, and what in the other, with a remedy.
std::string difference_words(std::string_view client, std::string_view event, std::string_view earlier,
                             std::string_view later);

}  // namespace lockstep
