#pragma once

#include "frames.h"
#include "key.h"
#include "socket.h"
#include "takeover.h"
#include "tallystick/connection.h"
#include "wire.h"

namespace tallystick::detail {

/// A peer's text, fit for a log.
std::string printable(std::string_view text);

/// Of a ViewData. Throws ProtocolError if it is cut off.
std::string_view viewContent(const Message& data);

/// Keeps a connection to one of the gateways: logon, heartbeats, and the change to the next.
class GatewayLink final : public Wire {
public:
    enum class Event { NONE, PROGRESS, CONNECTED, MESSAGE, LOST, REFUSED };

    /// With a key it asks for order entry, otherwise for the public feed.
    GatewayLink(const GatewayConfig& config, std::optional<Key> key, std::string participant);

    /// Makes its next connections ask a feed process, with the block of a ReaderRequest.
    void askFor(const std::string& request, std::uint8_t feedIndex);
    /// The same for a closed link, which then connects at once.
    void openView(const std::string& request, std::uint8_t feedIndex);
    /// Takes one step. After REFUSED it is closed.
    Event next();
    /// Of the last MESSAGE or CONNECTED.
    const Message& message() const { return *message_; }
    /// Of the last LOST or REFUSED.
    const Ending& failure() const { return failure_; }

    bool hasRoom() const override { return out_.room() >= 8 * MAX_MESSAGE_BYTES; }
    void put(const Message& message) override;
    /// Writes what the socket takes, and a heartbeat if one is due.
    void flush();
    /// Gives up this gateway. The next event reports it.
    void drop(const std::string& why);
    /// Pins the first cluster, and drops a gateway of any other.
    bool acceptCluster(std::int64_t clusterId);
    void close();

    pollfd descriptor() const;
    GatewayList& gateways() { return gateways_; }
    std::int64_t token() const { return token_; }
    std::int64_t clusterId() const { return config_.clusterId; }
    std::int64_t takeoverId() const { return config_.takeoverId; }
    void requireTakeover(std::int64_t id) { config_.takeoverId = id; }
    /// Requires the takeover only of a site of that cluster, or of every site if the cluster id is 0.
    void requireTakeoverOf(std::int64_t clusterId, std::int64_t id) { stored_ = {clusterId, id}; }
    const std::string& participant() const { return participant_; }

private:
    enum class State { PAUSED, CONNECTING, GREETED, PROVED, CONNECTED, CLOSED };

    bool isTalking() const { return state_ >= State::GREETED && state_ <= State::CONNECTED; }
    Event step();
    Event receive();
    Event onControl(const Message& message);
    void sendHello();
    void onChallenge(std::string_view challenge);
    bool acceptSite(std::string_view nonce);
    void onGoodbye(const Message& message);
    void checkTimeouts() const;
    void distrust(const std::string& why);
    void refuse();

    GatewayConfig config_;
    Site stored_;
    GatewayList gateways_;
    std::optional<Key> key_;
    std::string participant_;
    /// Empty unless it asks for a view.
    std::string request_;
    std::uint8_t feedIndex_ = 0;
    Socket socket_;
    Frames in_;
    Frames out_;
    std::optional<Message> message_;
    Ending failure_{};
    State state_ = State::PAUSED;
    Event untold_ = Event::NONE;
    std::int64_t token_ = 0;
    std::size_t failures_ = 0;
    bool hasServed_ = false;
    Nanos attemptAt_{};
    Nanos heardAt_{};
    Nanos sentAt_{};
};

}  // namespace tallystick::detail
