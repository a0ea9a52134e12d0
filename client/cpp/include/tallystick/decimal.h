#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace tallystick {

/// "1.5" with 2 decimals is 150. Empty if the text is no plain number, overflows, or would need rounding.
std::optional<std::int64_t> parseDecimal(std::string_view text, unsigned decimals);

/// 150 with 2 decimals is "1.50".
std::string formatDecimal(std::int64_t value, unsigned decimals);

}  // namespace tallystick
