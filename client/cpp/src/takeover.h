#pragma once

#include <cstdint>
#include <string>

#include "tallystick/connection.h"

namespace tallystick::detail {

/// Which exchange a site serves, and the latest takeover in its history.
struct Site {
    std::int64_t clusterId = 0;
    std::int64_t takeoverId = 0;
};

/// Why a site that lacks this takeover is refused.
inline std::string outdatedSite(std::int64_t seenId) {
    return "refusing an old site of the exchange: takeover " + std::to_string(seenId) +
           " has replaced it. Connect to the new site";
}

inline Ending restoredTo(std::int64_t generation) {
    return {Ending::Cause::RESTORED,
            "the exchange was restored from a backup, generation " + std::to_string(generation),
            RejectReason::BAD_SEQUENCE};
}

}  // namespace tallystick::detail
