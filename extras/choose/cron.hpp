// The times at which a cron expression fires, in the dialects of Unix, Spring, Quartz, AWS, Kubernetes and Celery.
#pragma once

#include <string>
#include <vector>

#include "lab/input/typed_values.hpp"

namespace lockstep::choose {

struct CronSchedule {
  /// From the start of 2027 in its zone's standard time: four years, or the first 20 000.
  std::vector<Duration> ticks;
  Duration mean_gap{0};
  std::string remark;  ///< what was left out
  bool is_in_repeated_hour = false;

  std::vector<Duration> gaps() const;
  /// "2 an hour, 15 min to 45 min apart".
  std::string words() const;
};

/// The five to seven fields, or the macro, with which `text` begins; empty: it has none.
std::string cron_at_start(const std::string& text);
/// Whether the text is meant as one, however wrongly.
bool looks_like_cron(const std::string& text);
/// "[DIALECT] FIELDS [ZONE]". `likely`: the dialect that settles an ambiguous one.
Typed<CronSchedule> read_cron(const std::string& text, std::string_view likely = "");

}  // namespace lockstep::choose
