#include "extras/application/masking.hpp"

#include <fmt/format.h>

#include <catch2/catch_test_macros.hpp>

#include "extras/application/postgres/sql_text.hpp"
#include "sim/kernel/random.hpp"

namespace lockstep::application {
namespace {

std::string masked_alone(const std::string& text) {
  Secrets secrets;
  secrets.add_from_text(text);
  return Mask(secrets)(text);
}

std::string generated_secret(std::uint64_t seed) {
  constexpr std::string_view alphabet = "GHJKQWXZ23456789-_/+";
  std::string secret = "Z";
  while (secret.size() < 8 + seed % 50) secret += alphabet[random::mix(seed * 100 + secret.size()) % alphabet.size()];
  return secret;
}

}  // namespace

TEST_CASE("a named secret is masked in each notation, and nothing else is", "[application]") {
  std::uint64_t seed = 0;
  for (const char* name : {"password", "DB_PASSWORD", "api_key", "X-Api-Key", "clientSecret", "token", "RELEASE_TOKEN",
                           "DB_PASS", "password_hash"})
    for (const char* notation :
         {"GET /a?{}={}&page=2", R"({{"{}":"{}","n":1}})", "{{'{}': b'{}'}}", "{{ {}: '{}' }}", "f({}='{}', n=1)",
          R"("{{\"{}\": \"{}\"}}")", "{}: {}\nHost: a", "[('{}', '{}')]", "h['{}'] == '{}'", "Map {{ '{}' => '{}' }}",
          "{{'{}': ['{}']}}", "UPDATE t SET \"{}\" = '{}' WHERE id = 1", "ALTER ROLE r {} '{}'", "user[{}]={}",
          "redis://{}:{}@host:6379/0"}) {
      const auto with = [&](const std::string& value) { return fmt::format(fmt::runtime(notation), name, value); };
      CHECK(masked_alone(with(fmt::format("z{:x}", random::mix(++seed + 1)))) == with("[secret 1]"));
    }
}

TEST_CASE("a string is masked in each expression that relates it to a secret column", "[application]") {
  for (const char* expression : {"'{}'", "md5('{}')", "crypt('{}', gen_salt('bf'))", "E'{}'::text", "ARRAY['a', '{}']"})
    for (const char* statement : {"UPDATE users SET password = {}, name = 'public'",
                                  "SELECT 1 WHERE lower(u.api_key) IN ('a', {}) OR n = 'public'",
                                  "INSERT INTO users VALUES ('public', 'a'), ('public', {}) RETURNING 1, 'public'",
                                  "INSERT INTO users (password, name) SELECT {}, 'public'",
                                  "DELETE FROM tokens WHERE n = 'public' AND token = {}"}) {
      const auto with = [&](const char* value) {
        return fmt::format(fmt::runtime(statement), fmt::format(fmt::runtime(expression), value));
      };
      Secrets secrets;
      postgres::add_secrets(with("hunter-2222"), {{"users", {"name", "password"}}}, secrets);
      CHECK(Mask(secrets)(with("hunter-2222")) == with("[secret 1]"));
    }
}

TEST_CASE("a secret is masked however its signs are escaped", "[application]") {
  for (std::uint64_t seed = 1; seed < 100; seed += 7)
    for (const char* escape : {"%{:02X}", "%25{:02x}", "\\u{:04x}", "&#{};", "\\\\x{:x}", "?", "+"}) {
      const std::string secret = generated_secret(seed) + " \u00e4\"2F=" + generated_secret(seed + 1) + 'Z';
      std::string encoded;
      for (const char c : secret)
        encoded += std::isalnum(c & 0xFF) != 0 ? std::string(1, c) : fmt::format(fmt::runtime(escape), c & 0xFF);
      Secrets secrets;
      secrets.add_named("password", secret);
      CHECK(Mask(secrets)("GET /?p=" + encoded + "&page=2") == "GET /?p=[secret 1]&page=2");
      CHECK(Mask(secrets)("p=" + encoded.substr(0, encoded.size() - 3) + "...") == "p=[secret 1]...");
    }
}

TEST_CASE("no four bytes of a secret are left, wherever a text is cut", "[application]") {
  for (std::uint64_t seed = 1; seed < 100; seed += 7) {
    const std::string secret = generated_secret(seed), text = "assert '" + secret + "' == 'other'";
    Secrets secrets;
    secrets.add_named("Authorization", "Bearer " + secret);
    Mask mask(secrets);
    for (std::size_t from = 0; from < text.size(); ++from)
      for (std::size_t to = from + 1; to <= text.size(); ++to) {
        const std::string masked = mask(text.substr(0, from) + "..." + text.substr(to));
        for (std::size_t i = 0; i + 4 <= secret.size(); ++i)
          if (masked.find(secret.substr(i, 4)) != std::string::npos) FAIL(masked);
      }
    CHECK(mask(text) == "assert '[secret 1]' == 'other'");
  }
}

TEST_CASE("the tokens of locks stay readable, or distinguishable", "[application]") {
  for (const char* text : {"write(token=1700000000123)", "{ token: 17000000001n }", "fencingToken: 'a1b2c3d4e5'",
                           "lock_token='a1b2c3d4e5'", "POST /charges key=order-12345", "GET token:user-12345",
                           "invalid token: expired", "password=None", "SET password = excluded.password"})
    CHECK(masked_alone(text) == text);
  CHECK(masked_alone("token='worker-0001' token='worker-0002' SET lock worker-0001") ==
        "token='[secret 1]' token='[secret 2]' SET lock [secret 1]");
}

TEST_CASE("in source code, only literals are secrets", "[application]") {
  const std::string line = R"(get("/a?api_key=first", password=settings.PASSWORD, secret="se\"cond"))";
  Secrets secrets;
  secrets.add_from_code(line);
  CHECK(Mask(secrets)(line) == R"(get("/a?api_key=[secret 1]", password=settings.PASSWORD, secret="[secret 2]"))");
}

TEST_CASE("any text can be searched for secrets", "[application]") {
  const std::vector<std::string> pieces = {"password", "cookie", "Bearer", "=",    ":",    "://",     "@",  "'",
                                           "\"",       "\\",     "...",    "%",    "%4",   " ",       "\n", "(",
                                           ")",        ",",      "values", "abcd", "\xff", "KEY-----"};
  for (std::uint64_t seed = 0; seed < 5000; ++seed) {
    std::string text;
    for (std::uint64_t i = 0; i < seed % 12; ++i) text += pieces[random::mix(seed * 12 + i) % pieces.size()];
    RunRecord run;
    run.steps.push_back({.sql = text});
    postgres::add_secrets("insert " + text, {{"abcd", {"password"}}}, run.secrets);
    const std::string masked = Mask(secrets_of(run))(text);
    CHECK((masked == text || masked.find("[secret 1]") != std::string::npos));
  }
}

}  // namespace lockstep::application
