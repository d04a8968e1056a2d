// Actions as values. An action has typed arguments, and an intent is an action with their values.
#pragma once

#include <any>
#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>

namespace lockstep::viz {

/// Where an action's keys work. In the workspace, all but the last two do.
enum class KeyScope : std::uint8_t {
  workspace,
  unless_by_hand,
  unless_presenting,
  document,  ///< any screen of the open scenario
  always,
  presenting,  ///< only then, and before any of the above with the same key
  by_hand,     ///< likewise
};

enum class ActionKind : std::uint8_t {
  plain,
  moves_view,      ///< it applies to the timeline on the screen, which by hand has a view of its own
  saves_scenario,  ///< a screen first puts into the editor what is to be saved
};

struct ActionInfo {
  std::string_view name;                   ///< "cursor.next", for scripts; never changes
  std::string_view title;                  ///< "Next event", for the palette
  std::string_view arguments{};            ///< "TIME", as a user types them; in brackets: optional
  std::array<std::string_view, 5> keys{};  ///< "Ctrl+P", "."; any of them
  std::string_view gesture{};              ///< what the pointer does instead, for the table of keys
  KeyScope scope = KeyScope::workspace;
  ActionKind kind = ActionKind::plain;
  bool is_listed = true;  ///< false: the palette takes only its exact name

  bool needs_arguments() const { return !arguments.empty() && !arguments.starts_with('['); }
};

/// Arguments as a person wrote them, in a script, the palette or a text field. A key gives none.
struct TypedArguments {
  std::string text;
};

template <class... Arguments>
struct ActionOf;

struct Intent {
  const ActionInfo* action = nullptr;
  std::any arguments = TypedArguments();  ///< or the tuple of the action's types

  bool is(const ActionInfo& other) const { return action == &other; }
  /// Null if it is another action. Needs: what was typed has been read.
  template <class... Arguments>
  const std::tuple<Arguments...>* arguments_of(const ActionOf<Arguments...>& other) const {
    return is(other) ? std::any_cast<std::tuple<Arguments...>>(&arguments) : nullptr;
  }
};

/// An intent points to its action, so a copy would leave it dangling.
struct NeverCopied {
  NeverCopied() = default;
  NeverCopied(const NeverCopied&) = delete;
  NeverCopied& operator=(const NeverCopied&) = delete;
};

template <class... Arguments>
struct ActionOf : ActionInfo {
  NeverCopied in_place{};

  Intent operator()(Arguments... values) const { return {this, std::tuple<Arguments...>(std::move(values)...)}; }
};

inline Intent typed(const ActionInfo& action, std::string text) { return {&action, TypedArguments{std::move(text)}}; }

}  // namespace lockstep::viz
