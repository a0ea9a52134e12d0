#pragma once

#include <string>
#include <string_view>

#include "tallystick/types.h"

namespace tallystick {

/// A position in one session's reports. Store it in one write with all that the earlier reports have changed, and give
/// it to SessionConfig::restartFrom at the next start.
struct RestartPoint {
    std::string participant;
    std::string sessionName;
    /// 0 if unknown, which matches every cluster.
    std::int64_t clusterId = 0;
    std::int64_t takeoverId = 0;
    std::int64_t generation = 0;
    Id sessionId = 0;
    /// 1 or more.
    Seq nextReportSeq = 1;
    /// Log position and engine time of the report before nextReportSeq. Both are 0 if that report is unknown.
    std::int64_t logPosition = 0;
    std::int64_t timeNs = 0;

    /// One line without a line end, the same as in Java.
    std::string toString() const;
    /// Reads what toString() wrote, and ignores whitespace around it. Any other text throws std::invalid_argument.
    static RestartPoint parse(std::string_view text);
};

}  // namespace tallystick
