#pragma once

#include "tallystick/message.h"

namespace tallystick::detail {

/// The reports of a session from `from` to before `to`, and what is known of those before them.
struct Gap {
    Id sessionId = 0;
    Seq from = 0;
    Seq to = 0;
    std::int64_t knownLogPosition = 0;
    Seq knownClientSeq = 0;
};

/// Where the reports come from that the exchange no longer holds. One gap at a time.
class History {
public:
    static constexpr Seq NOT_YET = 0;
    /// A feed process has no event that counts the reports up to the gap's end. An attachment makes one.
    static constexpr Seq UNCOUNTED = -1;
    /// The next poll gives up the rest of the gap, although no history has said that it lacks those reports.
    static constexpr Seq UNANSWERED = -2;

    virtual ~History() = default;

    /// Returns the gap's first number that is not lost, or one of the constants. Unless that is the gap's end, take()
    /// has its report. Never blocks.
    virtual Seq poll(const Gap& gap) = 0;
    /// Lost numbers below this one were given up. From it on, a history that covers them has skipped them.
    virtual Seq coveredFrom() const = 0;
    /// Valid until the next poll.
    virtual Message take() = 0;
    /// The next poll is for a new gap.
    virtual void close() = 0;
};

}  // namespace tallystick::detail
