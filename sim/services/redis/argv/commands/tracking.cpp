// CLIENT TRACKING and its kin. Over RESP2 a server tells a client only through another one, which is not modelled; so
// tracking can be switched on, and nothing comes of it. Over RESP3 it is refused: a client would trust a cache that is
// never invalidated.
// Source: redis/redis 7.0, src/networking.c (clientCommand), src/tracking.c (checkPrefixCollisionsOrReply).
#include <fmt/format.h>

#include <algorithm>

#include "sim/services/redis/argv/commands/commands.hpp"
#include "sim/services/redis/argv/engine.hpp"

namespace lockstep::redis::commands {
namespace {

bool overlap(std::string_view a, std::string_view b) { return a.starts_with(b) || b.starts_with(a); }

Call::Problem collision(const std::vector<std::string>& known, const std::vector<std::string>& asked) {
  const auto problem = [](std::string_view one, const char* what, std::string_view other) {
    return error(
        fmt::format("ERR Prefix '{}' overlaps with {} prefix '{}'. Prefixes for a single client must not overlap.", one,
                    what, other));
  };
  for (std::size_t i = 0; i < asked.size(); ++i) {
    for (const std::string& one : known)
      if (one != asked[i] && overlap(one, asked[i])) return problem(asked[i], "an existing", one);
    for (std::size_t j = i + 1; j < asked.size(); ++j)
      if (overlap(asked[i], asked[j])) return problem(asked[i], "another provided", asked[j]);
  }
  return std::nullopt;
}

Call::Problem read_options(Call& call, Tracking& wanted) {
  bool redirected = false;
  for (std::size_t i = 3; i < call.count(); ++i) {
    const bool more = i + 1 < call.count();
    if (call.word(i, "redirect") && more) {
      if (redirected) return error("ERR A client can only redirect to a single other client");
      std::int64_t id = 0;
      if (Call::Problem problem = call.read_integer(++i, id)) return problem;
      if (call.engine.session(static_cast<std::uint64_t>(id)) == nullptr)
        return error("ERR The client ID you want redirect to does not exist");
      redirected = true;
    } else if (call.word(i, "bcast")) {
      wanted.broadcast = true;
    } else if (call.word(i, "optin")) {
      wanted.opt_in = true;
    } else if (call.word(i, "optout")) {
      wanted.opt_out = true;
    } else if (call.word(i, "noloop")) {
      wanted.no_loop = true;
    } else if (call.word(i, "prefix") && more) {
      wanted.prefixes.emplace_back(call.argv[++i]);
    } else {
      return syntax_error();
    }
  }
  if (redirected && call.word(2, "on")) return call.engine.unmodelled(error("ERR REDIRECT is not modelled by this simulated server"));
  return std::nullopt;
}

Call::Problem incompatible(const Tracking& now, const Tracking& wanted) {
  if (!wanted.broadcast && !wanted.prefixes.empty())
    return error("ERR PREFIX option requires BCAST mode to be enabled");
  if (now.on && now.broadcast != wanted.broadcast)
    return error(
        "ERR You can't switch BCAST mode on/off before disabling tracking for this client, and then re-enabling it "
        "with a different mode.");
  if (wanted.broadcast && (wanted.opt_in || wanted.opt_out))
    return error("ERR OPTIN and OPTOUT are not compatible with BCAST");
  if (wanted.opt_in && wanted.opt_out) return error("ERR You can't specify both OPTIN mode and OPTOUT mode");
  if ((wanted.opt_in && now.opt_out) || (wanted.opt_out && now.opt_in))
    return error(
        "ERR You can't switch OPTIN/OPTOUT mode before disabling tracking for this client, and then re-enabling it "
        "with a different mode.");
  return collision(now.prefixes, wanted.prefixes);
}

}  // namespace

RespReply client_tracking(Call& call) {
  Tracking wanted{.on = true};
  if (Call::Problem problem = read_options(call, wanted)) return std::move(*problem);
  Tracking& now = call.session.tracking;
  if (call.word(2, "off")) {
    now = {};
    return ok();
  }
  if (!call.word(2, "on")) return syntax_error();
  if (Call::Problem problem = incompatible(now, wanted)) return std::move(*problem);
  if (call.session.protocol == Protocol::resp3)
    return call.engine.unmodelled(error("ERR CLIENT TRACKING over RESP3 is not modelled by this simulated server"));
  if (wanted.broadcast && wanted.prefixes.empty()) wanted.prefixes.emplace_back();
  for (std::string& known : now.prefixes)
    if (std::find(wanted.prefixes.begin(), wanted.prefixes.end(), known) == wanted.prefixes.end())
      wanted.prefixes.push_back(std::move(known));
  std::sort(wanted.prefixes.begin(), wanted.prefixes.end());
  now = std::move(wanted);
  return ok();
}

RespReply client_caching(Call& call) {
  Tracking& tracking = call.session.tracking;
  if (!tracking.on)
    return error(
        "ERR CLIENT CACHING can be called only when the client is in tracking mode with OPTIN or OPTOUT mode enabled");
  const bool yes = call.word(2, "yes");
  if (!yes && !call.word(2, "no")) return syntax_error();
  if (yes && !tracking.opt_in)
    return error("ERR CLIENT CACHING YES is only valid when tracking is enabled in OPTIN mode.");
  if (!yes && !tracking.opt_out)
    return error("ERR CLIENT CACHING NO is only valid when tracking is enabled in OPTOUT mode.");
  return ok();
}

RespReply client_getredir(Call& call) { return integer(call.session.tracking.on ? 0 : -1); }

RespReply client_trackinginfo(Call& call) {
  const Tracking& tracking = call.session.tracking;
  RespReply flags = set_reply({bulk(tracking.on ? "on" : "off")}), prefixes = array();
  if (tracking.broadcast) flags.items.push_back(bulk("bcast"));
  if (tracking.opt_in) flags.items.push_back(bulk("optin"));
  if (tracking.opt_out) flags.items.push_back(bulk("optout"));
  if (tracking.no_loop) flags.items.push_back(bulk("noloop"));
  for (const std::string& prefix : tracking.prefixes) prefixes.items.push_back(bulk(prefix));
  return map_reply({bulk("flags"), std::move(flags), bulk("redirect"), client_getredir(call), bulk("prefixes"),
                    std::move(prefixes)});
}

}  // namespace lockstep::redis::commands
