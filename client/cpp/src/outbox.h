#pragma once

#include "bundle.h"
#include "tallystick/commands.h"
#include "tallystick/session_config.h"
#include "tallystick/session_listener.h"
#include "wire.h"

namespace tallystick::detail {

/// Keeps a session's commands until they are acknowledged, and sends, resends or skips them in order.
///
/// A command is given up only if it was not sent on the present attachment: copies from earlier ones are rejected.
/// Its number is filled only when all earlier ones are acknowledged, because a fill would skip those too.
class Outbox {
public:
    Outbox(const SessionConfig& config, Wire& wire, SessionListener& listener);

    Seq firstSeq() const { return first_; }
    Seq endSeq() const { return end_; }
    std::size_t size() const { return static_cast<std::size_t>(end_ - first_); }

    Sent add(const Message& command, std::int64_t transactTimeNs);
    void beginAt(Seq seq) { first_ = next_ = end_ = seq; }
    void onAttached(std::int64_t token, Id sessionId, std::size_t maxBundleCount);
    void acknowledgeBelow(Seq seq);
    /// Goes back to the first unacknowledged command; false if it is there already.
    bool rewind();
    /// Marks the command that would be rejected forever; false if none is new.
    bool markUnreadable(const entry::MessageReject& reject);
    /// Asks which number the exchange expects, by a fill that skips nothing.
    void probe() { fillBelow(first_); }

    /// Sends up to the first command that is to be given up. Calls no listener.
    void send();
    /// Also gives commands up. Returns false if that needs a new attachment.
    bool sendAndSkip();

private:
    struct Slot {
        Nanos addedAt;
        std::size_t length;
        std::size_t orders;
        RejectReason::Value rejection;
        bool isGivenUp;
        std::array<char, MAX_MESSAGE_BYTES> bytes;

        Message message() { return {bytes.data(), length}; }
        std::size_t weight() const { return std::max<std::size_t>(orders, 1); }
    };

    Slot& slot(Seq seq) { return slots_[static_cast<std::size_t>(seq) % slots_.size()]; }
    Sent::Status admit(const Message& command) const;
    bool isSendable(Seq seq);
    Message stamped(Seq seq);
    void fillBelow(Seq seq);

    Wire& wire_;
    SessionListener& listener_;
    Nanos maxAge_;
    std::size_t window_;
    std::size_t reserve_;
    std::vector<Slot> slots_;
    BundleWriter bundle_;
    std::size_t weight_ = 0;
    std::size_t maxBundleCount_ = 0;
    std::int64_t token_ = 0;
    Id sessionId_ = 0;
    Seq first_ = 1;
    Seq next_ = 1;
    Seq end_ = 1;
    Seq resendBelow_ = 0;
    /// On the present attachment.
    Seq sentBelow_ = 0;
};

}  // namespace tallystick::detail
