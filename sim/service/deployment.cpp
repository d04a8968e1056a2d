#include "sim/service/deployment.hpp"

#include "sim/service/settings.hpp"

namespace lockstep {
namespace {

constexpr double ppm_min = -1'000'000, ppm_max = 900'000;  // ClockSegment's range
constexpr std::string_view a_drift = "a drift in ppm from -1000000 (frozen) to 900000";
constexpr std::string_view drift_text =
    "drift in ppm, or microseconds per second (positive: fast, negative: slow)";

constexpr Setting wall_clock_rows[] = {
    setting<&ClockSpec::wall_offset>("offset", "offset from true time (positive: ahead, negative: behind)")
        .or_negative().quiet().say("wall clock off by {offset}"),
    setting<&ClockSpec::wall_drift_ppm>("drift_ppm", drift_text)
        .between(ppm_min, ppm_max, a_drift).quiet().say("wall clock drifts {drift_ppm} ppm"),
};
constexpr ObjectSettings wall_clock_settings =
    describes<ClockSpec>("wall_clock", "A wall clock at the start of the run", wall_clock_rows);

constexpr Setting monotonic_clock_rows[] = {
    setting<&ClockSpec::monotonic_drift_ppm>("drift_ppm", drift_text)
        .between(ppm_min, ppm_max, a_drift).quiet().say("monotonic clock drifts {drift_ppm} ppm"),
};
constexpr ObjectSettings monotonic_clock_settings =
    describes<ClockSpec>("monotonic_clock", "A monotonic clock at the start of the run", monotonic_clock_rows);

constexpr Setting clock_rows[] = {
    part("wall_clock", "the wall clock at the start", wall_clock_settings)
        .by_default("exact").quiet().say("{wall_clock}"),
    part("monotonic_clock", "the monotonic clock at the start", monotonic_clock_settings)
        .by_default("exact").quiet().say("{monotonic_clock}"),
};

constexpr Setting service_rows[] = {
    setting<&ServiceSpec::read>("read", "service time of reads"),
    setting<&ServiceSpec::write>("write", "service time of writes"),
};

constexpr Setting node_rows[] = {
    included<&NodeSpec::clock>(clock_settings),
    setting<&NodeSpec::service>("service_time", "time to execute a request; a server executes one at a time")
        .of(service_settings).say("service time {service_time}"),
    own_settings<&NodeSpec::own>(),
    setting<&NodeSpec::delayed_restart>("delayed_restart",
                                        "minimum downtime after a crash")
        .or_zero().quiet().say("restart delayed by {delayed_restart}"),
    setting<&NodeSpec::site>("site", "the network site that hosts it")
        .naming(NameOf::site).quiet().say("in {site}").unwritten(),
};

}  // namespace

constexpr ObjectSettings clock_settings =
    describes<ClockSpec>("clocks", "The clocks of a process", clock_rows).say("", "exact clocks");
constexpr ObjectSettings service_settings =
    describes<ServiceSpec>("service_times", "Service times of reads and writes", service_rows)
        .say("{read} to read, {write} to write").or_short_for(ObjectSettings::Short::all);
constexpr ObjectSettings node_settings = describes<NodeSpec>("node", "One node of the lock service", node_rows);

}  // namespace lockstep
