#include "lab/report/picture/look.hpp"

namespace lockstep::picture {

std::string_view name_of(Theme theme) {
  return theme == Theme::dark ? "dark" : theme == Theme::light ? "light" : "print";
}

std::optional<Theme> theme_named(std::string_view name) {
  if (name == "dark") return Theme::dark;
  if (name == "light") return Theme::light;
  return std::nullopt;
}

// To eyes without red or green receptors, orange, amber and olive look like red. So clients are bluish or much lighter.
Look::Look(Theme chosen) : theme(chosen) {
  if (chosen == Theme::dark) {
    ground = Colour(0x15181D);
    panel = Colour(0x1B1F26);
    raised = Colour(0x2A303A);
    stripe = Colour(0x191D23);
    hairline = Colour(0x2C323B);
    ink = Colour(0xE8EAED);
    quiet = Colour(0xA7AEB8);
    faint = Colour(0x6B737E);
    accent = Colour(0xF0F3F7);
    danger = Colour(0xF0402F);
    danger_text = Colour(0xFF7F70);
    good = Colour(0x4CC38A);
    fault = Colour(0xB9A7E6);
    past = Colour(0x56B4E9);
    future = Colour(0xF5E663);
    clients = {Colour(0x56B4E9), Colour(0xF5E663), Colour(0x3FD9B0),
               Colour(0xF7B8E0), Colour(0x7C88F7), Colour(0xE6EAF0)};
  } else if (chosen == Theme::print) {
    ground = panel = stripe = Colour(0xFFFFFF);
    raised = Colour(0xE4E4E4);
    hairline = Colour(0xCFCFCF);
    ink = accent = danger = danger_text = good = past = future = Colour(0x000000);
    quiet = fault = Colour(0x3C3C3C);
    faint = Colour(0x777777);
    clients = {Colour(0x2A2A2A), Colour(0x7A7A7A), Colour(0x505050),
               Colour(0x8C8C8C), Colour(0x3C3C3C), Colour(0x646464)};
  } else {
    ground = Colour(0xFFFFFF);
    panel = Colour(0xF6F7F9);
    raised = Colour(0xE6E9EE);
    stripe = Colour(0xFAFBFC);
    hairline = Colour(0xE1E4E8);
    ink = Colour(0x1B1F24);
    quiet = Colour(0x565E69);
    faint = Colour(0x949BA5);
    accent = Colour(0x101418);
    danger = Colour(0xD92B1C);
    danger_text = Colour(0xC02214);
    good = Colour(0x107A55);
    fault = Colour(0x6D55B5);
    past = Colour(0x0072B2);
    future = Colour(0x0E9A85);
    clients = {Colour(0x0072B2), Colour(0x19B39B), Colour(0xD08BE0),
               Colour(0x2B2F8F), Colour(0xC9B400), Colour(0x5FB0F0)};
  }
}

}  // namespace lockstep::picture
