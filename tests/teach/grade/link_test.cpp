#include "lab/scenario/link/link.hpp"

#include <zlib.h>

#include <catch2/catch_test_macros.hpp>

#include "lab/scenario/link/untrusted.hpp"

using namespace lockstep;

namespace {

Json example_view() {
  return Json::parse(R"({"lockstep_view":1,"scenario":"overrun","overrides":[{"op":"replace","path":"/algorithm/ttl",
                         "value":"20s"}],"place":{"cursor":10000000000}})");
}

/// Without the checks of encode_link, and by other code.
std::string link_of_text(const std::string& text) {
  const std::vector<unsigned char> plain(text.begin(), text.end());
  uLongf size = compressBound(plain.size());
  std::vector<unsigned char> packed(size + 1);
  REQUIRE(compress(packed.data(), &size, plain.data(), plain.size()) == Z_OK);
  const std::string digits = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
  std::string link = "#v1.";
  for (std::size_t bit = 0; bit < size * 8; bit += 6) {
    const std::size_t pair = std::size_t{packed[bit / 8]} * 256 + packed[bit / 8 + 1];
    link += digits[(pair >> (10 - bit % 8)) % 64];
  }
  return link;
}

void check_refused(const std::string& link, const std::string& words) {
  const DecodedLink decoded = decode_link(link);
  CAPTURE(decoded.problem, words);
  CHECK_FALSE(decoded.view);
  CHECK(decoded.problem.find(words) != std::string::npos);
}

}  // namespace

TEST_CASE("the link of lab/scenario/link/README.md opens", "[link]") {
  const std::string stored =
      "#v1.eNo9jcEKAjEMRP8l54VdPfZXRCTU4BbjpiRpPZT-u0HBOQ3zHswAlvw0p3rrhd6QTgtYpgO1CCSQTqrtgOXXyp0M0mWA1IBKlTFTwIq-"
      "x7AiP0SL76_VnWPvyI0CnDeDeQ3v66cBuamJxtv2z5wfO94t7A";
  CHECK(decode_link(stored).view == example_view());
  CHECK(decode_link("See <https://example.org/?a=1" + stored + ">. Thanks").view == example_view());
  CHECK(decode_link(stored.substr(0, 70) + "\r\n" + stored.substr(70) + "\r\nRegards").view == example_view());
  for (std::size_t size = 4; size < stored.size(); ++size) check_refused(stored.substr(0, size), "cut short");
}

TEST_CASE("a view of any length survives its link", "[link]") {
  Json view = example_view();
  std::string title;
  for (int i = 0; i < 40; ++i) {
    title += std::to_string(i * 7919) + "ü";
    view["scenario"] = {{"title", title}};
    const std::string fragment = encode_link(view).fragment.value_or("");
    CHECK(fragment.find_first_of("+/=% ") == std::string::npos);
    CHECK(decode_link(fragment).view == view);
  }
}

TEST_CASE("a link is validated and limited", "[link]") {
  check_refused("https://example.org/#viewer", "expected a link");
  check_refused("#v2.AAAA", "version \"2\"");
  check_refused("#v1." + std::string(link_bytes_max, 'A'), "longer than");
  check_refused(link_of_text(std::string(std::size_t{16} << 20, ' ')), "larger than 1 MiB");
  check_refused(link_of_text(std::string(100'000, '[')), "nesting");
  check_refused(link_of_text("[]"), "lockstep_view");
  check_refused(link_of_text(R"({"lockstep_view": 1, "scenario": "../mine.json"})"), "name from the catalogue");
  check_refused(link_of_text(R"({"lockstep_view": 1, "scenario": {"algorithm": {"lua": "a.lua"}}})"), "names a file");
  Json view = example_view();
  view["overrides"][0] = {{"op", "copy"}, {"from", ""}, {"path", "/twice"}};
  check_refused(link_of_text(view.dump()), "JSON Patch");
  CHECK_FALSE(encode_link(view).fragment);
}

TEST_CASE("edits that do not fit are refused", "[link]") {
  const Json scenario = {{"seed", 1}, {"faults", Json::array()}};
  for (const char* path : {"/seed/deeper", "/nodes/count", "/faults/3", "/faults/x", "seed"})
    for (const char* operation : {"add", "replace", "remove"}) {
      CAPTURE(path, operation);
      const Json step = {{"op", operation}, {"path", path}, {"value", 2}};
      CHECK_FALSE(apply_edits(scenario, {{"overrides", Json::array({step})}}));
    }
}
