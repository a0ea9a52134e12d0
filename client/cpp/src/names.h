#pragma once

#include <algorithm>
#include <stdexcept>
#include <string>

namespace tallystick::detail {

/// Throws std::invalid_argument unless a participant or a session can have this name.
inline void checkName(const std::string& what, const std::string& name) {
    if (name.empty() || name.size() > 24 ||
        std::any_of(name.begin(), name.end(), [](char each) { return each <= ' ' || each > '~'; })) {
        throw std::invalid_argument(what + " must be 1 to 24 printable ASCII characters without spaces: '" + name +
                                    "'");
    }
}

}  // namespace tallystick::detail
