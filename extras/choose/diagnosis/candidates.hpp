// What can give a system a symptom: a kind of fault, a mistake in the program, or a setting of the servers. Whether one
// does so to a given lock is never written down here; reproduce.hpp finds that out.
#pragma once

#include <span>

#include "extras/choose/trials.hpp"

namespace lockstep::choose {

/// How the programs of the holder and its rival differ from acquire, read, work, write, release.
enum class Program : std::uint8_t {
  usual,
  long_job,
  long_job_unrenewed,
  ignored_refusal,
  other_key,
  early_release,
  late_rival,      ///< it tries once, after the holder's start
  skewed_rival,    ///< the same, since its clock is behind
  punctual_rival,  ///< it tries once, at the same tick
  nested_acquire,
  no_release,
  hung_job,
  rerun,         ///< the rival takes over the job of a dead holder
  ttl_set_apart  ///< by SETNX and EXPIRE, in place of the lock
};

struct Candidate {
  enum class Occurs : std::uint8_t { rarely, at_any_rate, every_time };

  Symptom symptom{};
  std::string_view name;
  std::string_view signs;  ///< that it can leave: words of choose/signs.cpp
  Program program = Program::usual;
  std::string_view fault = {};  ///< as in a search's menu, without a bound
  std::string_view patch = {};  ///< JSON, merged into the scenario; one that the reader refuses does not apply
  bool needs_replicas = false;  ///< otherwise one server stands for them
  bool (*applies)(const JobSystem&, const Option&) = nullptr;
  /// Whether the user has described it as part of the system. Then it is the cause.
  bool (*is_stated)(const JobSystem&) = nullptr;

  std::optional<Cause> counted{};
  /// How common it is, from 1 to 10: a judgement, from public bug reports.
  double weight = 1;
  Duration usual_size{0};  ///< one that has to be as large as this is half as likely; 0: it has no size
  Occurs occurs = Occurs::rarely;

  /// {fmt} patterns: see words_of() in diagnosis.cpp.
  std::string_view condition = {}, look_for = {}, fix = {};
  std::string_view stand_in = {};  ///< what is simulated in its place, with the same effect
};

std::span<const Candidate> candidates();
/// As it is for a host that waits or fires by its clock, or a run that holds no lock.
Candidate fitted_to(const JobSystem& system, const Findings& present, Candidate candidate);

}  // namespace lockstep::choose
