#include "tallystick/decimal.h"

#include <charconv>

namespace tallystick {

std::optional<std::int64_t> parseDecimal(std::string_view text, unsigned decimals) {
    const auto point = text.find('.');
    std::string digits(text.substr(0, point));
    std::string fraction(point == std::string_view::npos ? "" : text.substr(point + 1));
    if (digits.empty() || digits == "-" || fraction.find_first_not_of('0', decimals) != std::string::npos) {
        return std::nullopt;
    }
    fraction.resize(decimals, '0');
    digits += fraction;
    std::int64_t value = 0;
    const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), value);
    return error == std::errc() && end == digits.data() + digits.size() ? std::optional(value) : std::nullopt;
}

std::string formatDecimal(std::int64_t value, unsigned decimals) {
    std::string text = std::to_string(value);
    const std::size_t sign = value < 0 ? 1 : 0;
    if (text.size() - sign <= decimals) {
        text.insert(sign, decimals + 1 + sign - text.size(), '0');
    }
    if (decimals > 0) {
        text.insert(text.size() - decimals, 1, '.');
    }
    return text;
}

}  // namespace tallystick
