#pragma once

#include <cstdint>
#include <string>

namespace tallystick::detail {

/// Why a site that lacks this takeover is refused.
inline std::string outdatedSite(std::int64_t seenId) {
    return "refusing an old site of the exchange: takeover " + std::to_string(seenId) +
           " has replaced it. Connect to the new site";
}

}  // namespace tallystick::detail
