#pragma once

#include <org_tallystick_codecs_entry/CancelOnDisconnect.h>

#include <optional>

#include "tallystick/connection.h"
#include "tallystick/restart_point.h"

namespace tallystick {

/// Where a session stands in its reports. A RestartPoint is checked further, and delays commands until the missed
/// reports are delivered.
struct ResumePoint {
    /// 0 for the next report that the exchange makes.
    Seq nextReportSeq = 0;
    /// Unless this is 0, the session ends if it or the generation has changed.
    Id sessionId = 0;
    std::int64_t generation = 0;
};

struct SessionConfig {
    GatewayConfig gateway;
    /// An Ed25519 key, as `tally keys new` writes it.
    std::string keyFile;
    /// Empty for the key's own.
    std::string participant;
    /// 1 to 24 printable characters. A second client with the same name takes the session over.
    std::string name;
    ResumePoint resume;
    CancelOnDisconnect::Value cancelOnDisconnect = CancelOnDisconnect::NEVER;
    /// Time to come back before the orders are cancelled, up to an hour. With 0, a change of gateway may cancel them.
    Nanos cancelWindow{};
    /// A new order or quote that was lost is given up at this age; Nanos::max() for never. Other commands are always
    /// resent.
    Nanos maxAge = std::chrono::seconds(30);
    /// Unanswered commands, 1 to 65,536; each linked order and quote side counts. Their reports should fit the
    /// session's ring. Each takes about 1.3 KB from the start.
    std::size_t maxUnacknowledged = 512;
    /// Silence after which the session asks what was lost: while it waits for a response, and otherwise.
    Nanos retryAfter = std::chrono::milliseconds(500);
    Nanos idleInterval = std::chrono::seconds(1);
    /// Reports that the exchange no longer holds come from a feed process. One that is behind or unavailable gets
    /// this long for the next report, up to a day. With 0, nothing is recovered.
    Nanos recoveryTimeout = std::chrono::seconds(30);
    /// A stored Session::restartPoint(), in place of `resume`. Every report since then is delivered, or named as lost,
    /// before onEstablished. A point that does not fit the exchange ends the session with an Ending::BadPoint.
    /// If the reports need a feed process and none answers within recoveryTimeout, the session ends with the reason
    /// HISTORY_LOST, and restartPoint() is still valid.
    std::optional<RestartPoint> restartFrom = std::nullopt;
    /// Cancels the session's orders at any end of the program, and at its start those that an earlier run has left.
    /// Means cancelOnDisconnect BOTH with a cancelWindow of 0, so leave those two unset.
    bool cancelOnExit = false;
};

}  // namespace tallystick
