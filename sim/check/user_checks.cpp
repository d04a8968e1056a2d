#include "sim/check/user_checks.hpp"

#include <array>
#include <utility>

namespace lockstep {
namespace {

struct UserChecks {
  std::array<UserCheck, user_checks_max> slots;
  std::size_t count = 0;
};

UserChecks& user_checks() {
  static UserChecks only;
  return only;
}

constexpr auto all_check_numbers = [] {
  std::array<std::size_t, check_count + user_checks_max> numbers{};
  for (std::size_t i = 0; i < numbers.size(); ++i)
    numbers[i] = i < check_count ? i : first_user_check + i - check_count;
  return numbers;
}();

}  // namespace

std::span<const std::size_t> check_numbers() { return {all_check_numbers.data(), check_count + user_checks().count}; }

std::optional<Check> add_user_check(UserCheck check) {
  UserChecks& all = user_checks();
  std::size_t slot = 0;
  while (slot < all.count && all.slots[slot].name != check.name) ++slot;
  if (slot == user_checks_max) return std::nullopt;
  if (slot == all.count) ++all.count;
  all.slots[slot] = std::move(check);
  return static_cast<Check>(first_user_check + slot);
}

void remove_user_checks() { user_checks() = {}; }

const UserCheck& user_check(Check check) {
  return user_checks().slots.at(static_cast<std::size_t>(check) - first_user_check);
}

void run_user_checks(const Trace& trace, const History& history, std::vector<Violation>& violations) {
  const UserChecks& all = user_checks();
  for (std::size_t slot = 0; slot < all.count; ++slot) {
    for (Violation& violation : all.slots[slot].find(trace, history)) {
      violation.check = static_cast<Check>(first_user_check + slot);
      violations.push_back(std::move(violation));
    }
  }
}

}  // namespace lockstep
