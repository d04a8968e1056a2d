// How large letters are: all that laying out needs to know about fonts. All sizes follow from `em`.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>

namespace lockstep::picture {

enum class Face : std::uint8_t { small, text, strong, title, mono };
inline constexpr int face_count = 5;

/// Height of a face's letters in parts of an em.
constexpr float relative_size(Face face) {
  switch (face) {
    case Face::small:
      return 0.8125F;
    case Face::text:
    case Face::strong:
      return 1.0F;
    case Face::title:
      return 1.3125F;
    case Face::mono:
      return 0.875F;
  }
  return 1.0F;
}

class FontMetrics {
 public:
  /// `least`: no letters are lower than that, whichever face they have.
  explicit FontMetrics(float em, float least = 0) : em_(em), least_(least) {}
  virtual ~FontMetrics() = default;
  FontMetrics(const FontMetrics&) = default;
  FontMetrics& operator=(const FontMetrics&) = default;

  float em() const { return em_; }
  float height(Face face) const { return std::max(em_ * relative_size(face), least_); }
  /// Half the height of a small label: what lies on a line reaches so far above and below it.
  float half_label() const { return std::max(em_ * 0.42F, height(Face::small) * 0.5F); }
  /// The size of the font, as a file names it: a face is as high as a line of its letters.
  float font_size(Face face) const;
  /// In pixels. Here as wide as the letters of Inter; with fonts loaded, what will be drawn.
  virtual float width(Face face, std::string_view text) const;

 private:
  float em_;
  float least_;
};

/// With line breaks, at blanks only and never between a number and its unit, so that no line is wider than `wide`.
std::string wrapped(std::string_view text, const FontMetrics& metrics, Face face, float wide);

}  // namespace lockstep::picture
