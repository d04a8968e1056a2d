// Every random or nondeterministic decision of a run, through one door.
//
// A choice is addressed by a stream, named after who chooses and why ("link/alice-n3/delay"), and by its
// ordinal in that stream. By default the answer is a pure function of (seed, stream, ordinal); one choice
// uses one ordinal however many random words it takes, so answers never shift each other.
//
// An oracle may answer instead: a replay from a record, an explorer as it likes, a shrinker with the dullest value. It
// sees the usual answer, the distribution that it was drawn from, and what is about to run out at that moment.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/kernel/distribution.hpp"
#include "sim/kernel/random.hpp"
#include "sim/kernel/true_time.hpp"

namespace lockstep {

enum class ChoiceKind : std::uint8_t {
  duration,  ///< nanoseconds
  chance,    ///< 0 or 1
  index,     ///< 0 .. n-1
  bits,      ///< 64 random bits, such as an owner token
  rank       ///< of several events of one instant the one with the lowest goes first; of equals, the one posted first
};

/// One decision and its answer, as a record keeps it.
struct Choice {
  std::string stream;
  std::uint64_t ordinal = 0;
  std::int64_t value = 0;

  friend bool operator==(const Choice&, const Choice&) = default;
};

/// What an oracle can learn about the moment of a choice. It is found out when it is asked for, and not before.
class ChoiceContext {
 public:
  virtual ~ChoiceContext() = default;
  virtual TrueTime now() const = 0;
  /// When something runs out by itself from now on, such as a timer or a key; sorted, each time once.
  virtual std::vector<TrueTime> deadlines() = 0;
};

/// A decision that is to be made.
struct Question {
  std::string_view stream;  ///< stays valid as long as the run
  std::uint64_t ordinal = 0;
  ChoiceKind kind{};
  std::int64_t usual = 0;             ///< the answer without an oracle
  std::int64_t dullest = 0;           ///< the least eventful one: the shortest delay, "does not happen"
  std::uint64_t alternatives = 0;     ///< how many answers there are; 0: a range too wide to enumerate
  const Distribution* distribution = nullptr;  ///< of a duration: what it is drawn from
  Duration elapsed{0};                ///< so much of it has passed already; the answer is the rest
  ChoiceContext* context = nullptr;    ///< null when there is no simulated world around
};

/// Answers choices instead of the seeded generator.
class Oracle {
 public:
  virtual ~Oracle() = default;
  /// Units: as ChoiceKind says. What is outside the possible range is taken for the nearest answer that is in it.
  virtual std::int64_t answer(const Question& question) = 0;
};

class Choices;

/// One named sequence of choices. Cheap to copy around by reference; belongs to a Choices.
class Stream {
 public:
  Stream() = default;

  /// How long something takes.
  Duration duration(const Distribution& distribution) {
    if (watched_ == nullptr) [[likely]] {
      if (distribution.kind() == Distribution::Family::exponential) return exponential(distribution);
      if (distribution.is_constant()) {
        pass();
        return distribution.base();
      }
      if (distribution.kind() == Distribution::Family::uniform) return uniform(distribution);
    }
    return other_duration(distribution);
  }

  /// What is left of a wait of this distribution that has already lasted `elapsed`: drawn anew from the conditional distribution.
  Duration residual(const Distribution& distribution, Duration elapsed);

  /// Whether something with this probability happens.
  bool chance(double probability) {
    const bool value = random::unit(draw()) < probability;
    if (watched_ != nullptr) [[unlikely]]
      return ask({.kind = ChoiceKind::chance, .usual = value ? 1 : 0, .alternatives = 2}) != 0;
    return value;
  }

  /// A number from 0 to n-1; n > 0.
  std::uint64_t below(std::uint64_t n) {
    const std::uint64_t value = random::scale(draw(), n);
    if (watched_ != nullptr) [[unlikely]]
      return static_cast<std::uint64_t>(
          ask({.kind = ChoiceKind::index, .usual = static_cast<std::int64_t>(value), .alternatives = n}));
    return value;
  }

  /// 64 random bits.
  std::uint64_t bits() {
    const std::uint64_t value = draw();
    if (watched_ != nullptr) [[unlikely]]
      return static_cast<std::uint64_t>(ask({.kind = ChoiceKind::bits, .usual = static_cast<std::int64_t>(value)}));
    return value;
  }

  /// An event's rank among `count` of its instant: drawn, or else zero, which is first come first served.
  std::uint64_t rank(bool is_drawn, std::size_t count);
  /// A choice whose answer is not needed; it uses up its ordinal all the same.
  void skip() { pass(); }

 private:
  friend class Choices;
  using Answers = std::map<std::uint64_t, std::int64_t>;  // by ordinal
  /// A stream for which an oracle may answer.
  struct Watched {
    Choices* choices;
    std::string name;
    const Answers* recorded;  // nullptr: none
  };
  Stream(std::uint64_t seed, const Watched* watched)
      : key_(no_key_yet), counter_(nothing_ahead), watched_(watched), ahead_(seed) {}

  // Many streams never draw, so the first draw derives the key. Until then `ahead_` holds its seed. Keys are odd.
  static constexpr std::uint64_t no_key_yet = 2;
  /// The random word at `position()`, when it was not computed ahead.
  [[gnu::noinline]] std::uint64_t word_at_position();

  // One choice has 256 counters of the generator, one per attempt: rejection sampling stays inside its ordinal.
  // So the low bits of the counter are free to say what is ahead: a word, a value of the exponential or of the normal,
  // or nothing.
  static constexpr std::uint64_t attempts = 256, nothing_ahead = 1, exponential_ahead = 2, normal_ahead = 4;

  /// How many choices were made.
  std::uint64_t ordinal() const { return counter_ / attempts; }
  /// The counter of the next choice's first attempt.
  std::uint64_t position() const { return counter_ & ~(attempts - 1); }
  /// The random word of this choice. That of the next one is computed now, off the critical path.
  [[gnu::always_inline]] std::uint64_t draw() {
    std::uint64_t word = ahead_;
    if ((counter_ & (attempts - 1)) != 0) [[unlikely]] {
      counter_ = position();
      word = word_at_position();
    }
    counter_ += attempts;
    ahead_ = random::squares(counter_, key_);
    return word;
  }
  /// A choice that needs no random word.
  void pass() { counter_ = (position() + attempts) | nothing_ahead; }
  /// An exponential is ready before it is asked for: a link draws one after the other, and an event waits for each.
  Duration exponential(const Distribution& distribution);
  /// So is the normal quantile of a lognormal.
  Duration from_normal(const Distribution& distribution);
  Duration uniform(const Distribution& distribution);
  [[gnu::cold, gnu::noinline]] Duration first_exponential(const Distribution& distribution);
  [[gnu::noinline]] Duration look_further(std::uint64_t bits, Duration drawn);
  double exponential_from(std::uint64_t bits, std::uint64_t counter) const;
  [[gnu::noinline]] Duration other_duration(const Distribution& distribution);
  /// About the choice that has just been made.
  [[gnu::cold, gnu::noinline]] std::int64_t ask(Question question) const;

  std::uint64_t key_ = 0;
  std::uint64_t counter_ = 0;  // of the next choice, and what is ahead
  const Watched* watched_ = nullptr;  // null on the hot path: the generator alone answers
  std::uint64_t ahead_ = 0;
};

/// All streams of one run.
class Choices {
 public:
  explicit Choices(std::uint64_t seed) : seed_(seed) {}
  Choices(const Choices&) = delete;
  Choices& operator=(const Choices&) = delete;

  // These three come before the first stream: one that is made earlier does not hear of them.

  /// Lets `oracle` answer. Not owned.
  void set_oracle(Oracle* oracle) { oracle_ = oracle; }
  /// Answers these choices from a record, whatever an oracle says: a replay.
  void set_overrides(const std::vector<Choice>& choices);
  /// Every choice whose answer is not the usual one is kept in `recorded()`.
  void record() { recording_ = true; }

  const std::vector<Choice>& recorded() const { return recorded_; }
  /// What an oracle is told about the moment of a question. Not owned.
  void set_context(ChoiceContext* context) { context_ = context; }
  /// Whether an oracle or a record may answer for a stream whose name begins like that.
  bool may_answer_for(std::string_view beginning) const;

  /// A stream by name. Ask once, at wiring time; asking for one name twice gives two streams with the same
  /// numbers, which is rarely what you want.
  Stream stream(std::string_view name);
  /// The same for the concatenation of `parts`, which is built only if an oracle or a record needs it.
  Stream stream_of_parts(std::initializer_list<std::string_view> parts);

 private:
  friend class Stream;
  std::int64_t answer(const Stream::Watched& stream, const Question& question);
  bool watched() const { return oracle_ != nullptr || recording_ || !overrides_.empty(); }

  std::uint64_t seed_;
  Oracle* oracle_ = nullptr;
  ChoiceContext* context_ = nullptr;
  bool recording_ = false;
  std::vector<std::unique_ptr<Stream::Watched>> watched_streams_;
  std::map<std::string, Stream::Answers, std::less<>> overrides_;
  std::vector<Choice> recorded_;
};

[[gnu::always_inline]] inline Duration Stream::exponential(const Distribution& distribution) {
  if ((counter_ & exponential_ahead) == 0) [[unlikely]] return first_exponential(distribution);
  const double value = __builtin_bit_cast(double, ahead_);
  const Duration drawn = distribution.base() + Duration(static_cast<std::int64_t>(value * distribution.scale_ns()));
  counter_ += attempts;
  // The one with mean 1 that the next choice will use: nearly always the first attempt lies under the curve.
  const std::uint64_t bits = random::squares(position(), key_);
  const std::uint64_t fraction = bits >> 11;
  const random::Ziggurat::Layer& layer = random::ziggurat.layers[bits & 255];
  if (fraction >= layer.inside) [[unlikely]] return look_further(bits, drawn);
  ahead_ = __builtin_bit_cast(std::uint64_t, static_cast<double>(fraction) * layer.width);
  return drawn;
}

}  // namespace lockstep
