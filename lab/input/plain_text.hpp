// Removes the differences that editors, shells and spreadsheets make when they save the same text.
#pragma once

#include <string>
#include <string_view>

namespace lockstep::measuring {

/// What the bytes are and how to get text from them, if they begin like an archive or a workbook; otherwise empty.
std::string_view binary_format_of(std::string_view bytes);

/// UTF-16 with a byte order mark becomes UTF-8 with one. Other bytes stay as they are. Only for JSON, whose strings
/// must not change.
std::string utf16_as_utf8(std::string_view bytes);

/// UTF-8 with LF line ends and ordinary spaces, without byte order marks. Reads UTF-8, UTF-16 and Latin-1.
std::string plain_text(std::string_view bytes);

}  // namespace lockstep::measuring
