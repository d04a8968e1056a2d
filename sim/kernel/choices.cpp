#include "sim/kernel/choices.hpp"

#include <algorithm>

namespace lockstep {

std::uint64_t Stream::word_at_position() {
  if (key_ == no_key_yet) key_ = random::squares_key(ahead_);
  return random::squares(position(), key_);
}

Duration Stream::uniform(const Distribution& distribution) {
  return distribution.base() + Duration(static_cast<std::int64_t>(random::scale(draw(), distribution.width())));
}

Duration Stream::from_normal(const Distribution& distribution) {
  const double z = (counter_ & normal_ahead) != 0 ? __builtin_bit_cast(double, ahead_)
                                                  : Distribution::normal_at(random::unit(word_at_position()));
  const Duration drawn = distribution.from_normal(z);
  counter_ = (position() + attempts) | normal_ahead;
  ahead_ = __builtin_bit_cast(std::uint64_t, Distribution::normal_at(random::unit(random::squares(position(), key_))));
  return drawn;
}

Duration Stream::first_exponential(const Distribution& distribution) {
  counter_ = position() | exponential_ahead;
  ahead_ = __builtin_bit_cast(std::uint64_t, exponential_from(word_at_position(), position()));
  return exponential(distribution);
}

/// Finds the exponential that is ahead, whose first attempt drew `bits`. Gives `drawn` back, so that the rare way is
/// the end of the common one.
Duration Stream::look_further(std::uint64_t bits, Duration drawn) {
  ahead_ = __builtin_bit_cast(std::uint64_t, exponential_from(bits, position()));
  return drawn;
}

/// An exponential with mean 1; the choice's attempts begin at `counter`.
double Stream::exponential_from(std::uint64_t bits, std::uint64_t counter) const {
  const random::Ziggurat& z = random::ziggurat;
  for (std::uint64_t attempt = 0; attempt < 254; attempt += 2) {
    if (attempt != 0) bits = random::squares(counter + attempt, key_);
    const std::uint64_t fraction = bits >> 11;
    const unsigned layer = bits & 255;
    const double x = static_cast<double>(fraction) * z.layers[layer].width;
    if (fraction < z.layers[layer].inside) return x;
    const double u = random::unit(random::squares(counter + attempt + 1, key_));
    if (layer == 0) return random::Ziggurat::tail_start - math::log(1.0 - u);
    if (z.is_under_curve(layer, x, z.height[layer] + u * (z.height[layer - 1] - z.height[layer]))) return x;
  }
  return 1.0;  // 127 rejections in a row: less likely than 1e-200
}

Duration Stream::other_duration(const Distribution& distribution) {
  const Duration value = [&] {
    switch (distribution.kind()) {
      case Distribution::Family::constant:
        pass();
        return distribution.base();
      case Distribution::Family::uniform:
        return uniform(distribution);
      case Distribution::Family::exponential:
        return exponential(distribution);
      case Distribution::Family::lognormal:
      case Distribution::Family::percentiles:
        return from_normal(distribution);
      default:
        return distribution.quantile(random::unit(draw()));
    }
  }();
  if (watched_ != nullptr) [[unlikely]]
    return Duration(ask({.kind = ChoiceKind::duration,
                         .usual = value.count(),
                         .dullest = distribution.smallest().count(),
                         .alternatives = distribution.is_constant() ? 1u : 0u,
                         .distribution = &distribution}));
  return value;
}

Duration Stream::residual(const Distribution& distribution, Duration elapsed) {
  const Duration value = distribution.residual(elapsed, random::unit(draw()));
  if (watched_ != nullptr)
    return Duration(ask({.kind = ChoiceKind::duration,
                         .usual = value.count(),
                         .dullest = distribution.residual(elapsed, 0).count(),
                         .distribution = &distribution,
                         .elapsed = elapsed}));
  return value;
}

std::uint64_t Stream::rank(bool is_drawn, std::size_t count) {
  std::uint64_t value = 0;
  if (is_drawn)
    value = draw() >> 32;
  else
    pass();
  if (watched_ != nullptr)
    return static_cast<std::uint64_t>(
        ask({.kind = ChoiceKind::rank, .usual = static_cast<std::int64_t>(value), .alternatives = count}));
  return value;
}

std::int64_t Stream::ask(Question question) const {
  question.stream = watched_->name;
  question.ordinal = ordinal() - 1;
  return watched_->choices->answer(*watched_, question);
}

namespace {

/// The nearest possible answer, so that a record or an oracle cannot break the model.
std::int64_t possible(const Question& question, std::int64_t answer) {
  constexpr std::int64_t longest = std::int64_t{1} << 60;  // 36 years, which can still be added to any time of a run
  switch (question.kind) {
    case ChoiceKind::duration:
      return std::clamp(answer, std::int64_t{0}, longest);
    case ChoiceKind::chance:
      return answer != 0 ? 1 : 0;
    case ChoiceKind::index:
      return std::clamp(answer, std::int64_t{0}, static_cast<std::int64_t>(question.alternatives) - 1);
    case ChoiceKind::rank:
      return std::max(answer, std::int64_t{0});
    case ChoiceKind::bits:
      break;
  }
  return answer;
}

}  // namespace

void Choices::set_overrides(const std::vector<Choice>& choices) {
  for (const Choice& choice : choices) overrides_[choice.stream][choice.ordinal] = choice.value;
}

bool Choices::may_answer_for(std::string_view beginning) const {
  const auto first = overrides_.lower_bound(beginning);
  return oracle_ != nullptr || (first != overrides_.end() && first->first.compare(0, beginning.size(), beginning) == 0);
}

Stream Choices::stream(std::string_view name) { return stream_of_parts({name}); }

Stream Choices::stream_of_parts(std::initializer_list<std::string_view> parts) {
  const std::uint64_t seed = random::mix(seed_ + 0x9e3779b97f4a7c15u) ^ random::hash_of_parts(parts);
  if (!watched()) return Stream(seed, nullptr);
  std::string name;
  for (const std::string_view part : parts) name += part;
  const auto recorded = overrides_.find(name);
  const Stream::Answers* answers = recorded == overrides_.end() ? nullptr : &recorded->second;
  // With nothing but a record to answer from, streams that it does not mention stay on the fast path.
  if (oracle_ == nullptr && !recording_ && answers == nullptr) return Stream(seed, nullptr);
  watched_streams_.push_back(std::make_unique<Stream::Watched>(Stream::Watched{this, std::move(name), answers}));
  return Stream(seed, watched_streams_.back().get());
}

std::int64_t Choices::answer(const Stream::Watched& stream, const Question& question) {
  std::optional<std::int64_t> answer;
  if (stream.recorded != nullptr) {
    const auto found = stream.recorded->find(question.ordinal);
    if (found != stream.recorded->end()) answer = found->second;
  }
  if (!answer && oracle_ != nullptr) {
    Question asked = question;
    asked.context = context_;
    answer = oracle_->answer(asked);
  }
  const std::int64_t given = answer ? possible(question, *answer) : question.usual;
  if (recording_ && given != question.usual) recorded_.push_back({stream.name, question.ordinal, given});
  return given;
}

}  // namespace lockstep
