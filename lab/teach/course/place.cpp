#include "lab/teach/course/place.hpp"

#include <algorithm>

#include "lab/teach/course/released_phrases.hpp"
#include "lab/teach/course/step_events.hpp"

namespace lockstep::course {

const Json& member_of(const Json& object, std::string_view key) {
  static const Json absent;
  return object.is_object() && object.contains(key) ? object.at(key) : absent;
}

Json place_of(const Lesson& lesson, std::size_t position) {
  for (std::size_t i = position; i > 0; --i)
    if (const auto event =
            lesson.slides[i].is_step ? event_of(*lesson.walkthrough, lesson.slides[i].snapshot - 1) : std::nullopt)
      return {{"after", json_of(*event)}, {"slides", position - i}};
  return {{"slides", position}};
}

std::size_t position_in(const Lesson& lesson, const Json& progress) {
  const auto number = [](const Json& value, std::size_t otherwise) {
    return value.is_number_unsigned() ? value.get<std::size_t>() : otherwise;
  };
  const auto text = [](const Json& value) { return value.is_string() ? value.get<std::string>() : ""; };
  const std::vector<Slide>& slides = lesson.slides;
  if (const Json& place = member_of(progress, "place"); place.is_object()) {
    const Json& event = member_of(place, "after");
    const std::optional<std::size_t> step =
        step_of(*lesson.walkthrough, {text(member_of(event, "event")), text(member_of(event, "subject")),
                                      number(member_of(event, "occurrence"), 1)});
    const auto slide = std::find_if(slides.begin(), slides.end(),
                                    [step](const Slide& one) { return one.is_step && one.snapshot - 1 == step; });
    return (slide == slides.end() ? 0 : static_cast<std::size_t>(slide - slides.begin())) +
           std::min(number(member_of(place, "slides"), 0), slides.size());
  }
  // Releases up to 0.8 stored the number of one of their slides.
  std::size_t position = 0;
  for (std::size_t count = 0; position + 1 < slides.size() && count < number(member_of(progress, "slide"), 0);) {
    const Slide& next = slides[++position];
    count += next.is_step ? released_sentences(lesson.walkthrough->recording->account,
                                               lesson.walkthrough->steps[next.snapshot - 1], false)
                                .size()
                          : 1;
  }
  return position;
}

}  // namespace lockstep::course
