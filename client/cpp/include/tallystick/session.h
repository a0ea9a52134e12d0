#pragma once

#include <memory>

#include "tallystick/commands.h"
#include "tallystick/session_config.h"
#include "tallystick/session_listener.h"

namespace tallystick {

/// An order-entry session on its own connection. It resends what was lost, and changes gateway. One thread at a time.
class Session final : public Commands {
public:
    /// Reads the files and resolves the names, which may block; poll() then connects. Bad settings throw
    /// std::invalid_argument. The listener must outlive the session.
    Session(const SessionConfig& config, SessionListener& listener);
    Session(const Session&) = delete;
    Session& operator=(const Session&) = delete;
    /// Disconnects at once. For an orderly end, close() first.
    ~Session() override;

    /// Never blocks. Returns 0 if there was nothing to do. Call it at least every 100 ms.
    int poll();
    /// What to wait for after poll() returned 0. Each attempt to connect has a new socket; between them, fd is -1.
    /// While reports come from the history, it is the socket of that connection.
    pollfd descriptor() const;

    Sent sendRaw(const Message& message) override;
    /// Holds commands back until flush() or poll(), which send them in bundles. A listener's commands are always
    /// bundled; any other leaves at once.
    void beginBundle();
    void flush();
    /// For clock mode FLOW: the time that commands carry from now on, since the epoch. The default, 0, never moves the
    /// clock.
    void transactTimeNs(std::int64_t timeNs);
    /// Takes no more commands, and ends the attachment when all are acknowledged. Poll until ending() is set.
    void close();
    /// Resolves the gateways' names again, which may block. Returns whether all were found.
    bool resolve();

    /// Whether commands are accepted. False until the reports since SessionConfig::restartFrom are delivered.
    bool isEstablished() const;
    /// Null until it has ended.
    const Ending* ending() const;
    /// HOST:PORT of the gateway that it uses, or tries next.
    const std::string& gateway() const;
    std::int64_t clusterId() const;
    /// The latest takeover that it has seen, 0 for none. Store it for GatewayConfig::takeoverId.
    std::int64_t takeoverId() const;
    Id sessionId() const override;
    Seq nextClientSeq() const override;
    std::size_t unacknowledged() const;
    /// Within a listener, it is behind the report at hand.
    ResumePoint resumePoint() const;
    /// The point to store; poll() changes it in place. Within a listener, it is behind the report at hand. It is the
    /// given point until the exchange has confirmed that one. Without one, it is empty until the session is
    /// established.
    const std::optional<RestartPoint>& restartPoint() const;

private:
    std::optional<bool> takesReduceOnly(Id instrumentId) override;

    struct Parts;
    std::unique_ptr<Parts> parts_;
};

}  // namespace tallystick
