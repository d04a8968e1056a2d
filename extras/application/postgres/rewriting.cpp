#include "extras/application/postgres/rewriting.hpp"

namespace lockstep::application::postgres {

Startup redirected(WireMessage startup, const Logins& logins) {
  std::string body(startup.bytes(4));
  std::map<std::string, std::string> fields;
  for (std::string name; !(name = startup.text()).empty();) fields[name] = startup.text();
  const std::string asked = fields.contains("database") ? fields["database"] : fields["user"];
  fields["database"] = logins.database_for(asked);
  if (!logins.roles.contains(fields["user"])) fields["user"] = "postgres";
  for (const auto& [name, value] : fields) body.append(name).append(1, '\0').append(value).append(1, '\0');
  return {wire_message(0, body + '\0'), asked, fields["database"]};
}

std::string masked(WireMessage reply, std::int64_t last_table_oid) {
  std::string body(reply.body);
  if (reply.type == 'K') {
    body.replace(4, std::string::npos, body.size() - 4, '\1');
  } else if (reply.type == 'E' && reply.error_field('C') == "40P01") {
    for (const std::string_view word : {"transaction ", "relation "})
      for (std::size_t at = 0; (at = body.find(word, at)) != std::string::npos;) {
        at += word.size();
        if (const std::size_t digits = body.find_first_not_of("0123456789/", at) - at; digits > 0)
          body.replace(at, digits, "0");
      }
  } else if (reply.type == 'T') {
    for (reply.bytes(2); !reply.body.empty(); reply.bytes(14)) {
      reply.text();
      if (reply.integer(4) > last_table_oid) body.replace(body.size() - reply.body.size() - 4, 4, 4, '\0');
    }
  }
  return wire_message(reply.type, body);
}

}  // namespace lockstep::application::postgres
