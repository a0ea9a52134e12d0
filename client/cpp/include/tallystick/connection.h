#pragma once

#include <org_tallystick_codecs_entry/RejectReason.h>
#include <poll.h>

#include <array>
#include <string>

#include "tallystick/types.h"

namespace tallystick {

/// Where the gateways are, and whom to trust.
struct GatewayConfig {
    /// "tls://a:9880,b:9880", tried in turn. "tcp://" is for a gateway with --allow-plain.
    std::string url;
    /// PEM file with the trusted certificates; empty for those of the system.
    std::string tlsCa;
    /// The only cluster to accept. With 0, the first one that responds is pinned.
    std::int64_t clusterId = 0;
    /// -1 for the gateway's only cluster.
    std::int32_t shard = -1;
    /// A gateway is given up after this silence. It sends a heartbeat every second.
    Nanos timeout = std::chrono::seconds(5);
    /// The latest takeover that the program has seen of that cluster. A site without it is refused.
    std::int64_t takeoverId = 0;
};

/// Why a session or a feed has ended for good.
struct Ending {
    enum class Cause {
        /// By close().
        FINISHED,
        /// Another client has taken the session. Do not attach again automatically.
        SUPERSEDED,
        /// Key, certificate, attachment or restart point was rejected. With the reason SITE_RETIRED, a takeover has
        /// replaced the site.
        REJECTED,
        /// The exchange ended the attachment.
        TERMINATED,
        /// The exchange was restored from a backup. Nothing was resent: reconcile orders and fills.
        RESTORED,
        /// The session was removed, or its history has diverged. Nothing was resent.
        DIVERGED
    };

    /// Why SessionConfig::restartFrom was rejected.
    enum class BadPoint {
        NONE,
        /// The cluster id differs, or the report before the point does.
        OTHER_EXCHANGE,
        /// The participant or the name differs, or the session was removed and made again.
        OTHER_SESSION,
        /// Another site has taken over since the point was stored.
        BEFORE_TAKEOVER,
        /// The point is beyond the session's last report.
        FUTURE,
        /// The exchange was restored from a backup that may lack reports before the point.
        LOST_IN_RESTORE
    };

    Cause cause;
    /// For people.
    std::string text;
    RejectReason::Value reason = RejectReason::NONE;
    /// Unless this is NONE, the cause is REJECTED, and the session has sent no command and delivered no report.
    BadPoint badPoint = BadPoint::NONE;
};

/// Sleeps until one of these sessions and feeds has work, or for the timeout. Call it after their poll() returned 0.
template <class... Polled>
void waitFor(std::chrono::milliseconds timeout, const Polled&... polled) {
    std::array<pollfd, sizeof...(polled)> descriptors{polled.descriptor()...};
    ::poll(descriptors.data(), descriptors.size(), static_cast<int>(timeout.count()));
}

}  // namespace tallystick
