#include "lab/input/plain_text.hpp"

#include <boost/locale/encoding_utf.hpp>

#include "lab/input/scanning.hpp"
#include "sim/kernel/utf8.hpp"

namespace lockstep::measuring {
namespace {

using namespace scanning;

bool is_utf16(std::string_view bytes) { return bytes.starts_with("\xFE\xFF") || bytes.starts_with("\xFF\xFE"); }

std::string from_utf16(std::string_view bytes) {
  const bool big_endian = bytes.starts_with("\xFE\xFF");
  std::u16string units;
  for (std::size_t i = 0; i + 1 < bytes.size(); i += 2) {
    const auto first = static_cast<unsigned char>(bytes[i]), second = static_cast<unsigned char>(bytes[i + 1]);
    units += static_cast<char16_t>(big_endian ? first << 8 | second : second << 8 | first);
  }
  return boost::locale::conv::utf_to_utf<char>(units);
}

std::string with_plain_spacing(std::string_view rest) {
  std::string text;
  text.reserve(rest.size());
  while (!rest.empty()) {
    const char* const end = rest.data() + rest.size();
    const char* special = rest.data();
    while (special != end && ((*special >= ' ' && *special <= '~') || *special == '\n')) ++special;
    text += rest.substr(0, static_cast<std::size_t>(special - rest.data()));
    rest.remove_prefix(static_cast<std::size_t>(special - rest.data()));
    if (rest.empty()) break;
    switch (const char32_t character = utf8::take(rest).code) {
      case '\r':
        // `paste` leaves the CR of a CRLF file in front of a separator.
        if (rest.substr(0, 1).find_first_of("\n,;\t") != 0 || !contains(rest.substr(0, 4096), "\n")) text += '\n';
        break;
      case 0xA0:    // no-break space
      case 0x2009:  // thin space
      case 0x202F:  // narrow no-break space
        text += ' ';
        break;
      case 0:       // left by logrotate's copytruncate
      case 0x1A:    // DOS end of file
      case 0x200B:  // zero-width space
      case 0xFEFF:  // byte order mark
        break;
      default:
        utf8::append(text, character);
    }
  }
  return text;
}

}  // namespace

std::string_view binary_format_of(std::string_view bytes) {
  if (bytes.starts_with("\x1F\x8B")) return "a gzip archive; unpack it first";
  if (bytes.starts_with("PK\x03\x04")) return "a workbook or zip archive; save it as CSV, or unpack it";
  if (bytes.starts_with("\xD0\xCF\x11\xE0")) return "an Excel workbook; save it as CSV";
  return "";
}

std::string utf16_as_utf8(std::string_view bytes) { return is_utf16(bytes) ? from_utf16(bytes) : std::string(bytes); }

std::string plain_text(std::string_view bytes) {
  return is_utf16(bytes) ? with_plain_spacing(from_utf16(bytes)) : with_plain_spacing(bytes);
}

}  // namespace lockstep::measuring
