#pragma once

#include <initializer_list>
#include <optional>

#include "tallystick/message.h"
#include "tallystick/order.h"
#include "tallystick/requests.h"

namespace tallystick {

/// Whether the session took a command. If so, it is applied once, or the listener receives onGivenUp or onEnded.
struct [[nodiscard]] Sent {
    enum class Status {
        OK,
        /// There is no attachment at the moment. Poll, and decide again.
        NOT_ESTABLISHED,
        /// Too much is unanswered, or is being resent. Cancels have a reserve.
        WINDOW_FULL,
        /// The gateway does not read, or a bracket waits for its instrument's kind.
        BACK_PRESSURED,
        /// The session is closing or has ended.
        CLOSED
    };

    Status status;
    /// Its direct responses repeat this number.
    Seq clientSeq = ABSENT;
    /// Of the first new order, or of the mass cancel.
    std::int64_t clOrdId = ABSENT;

    explicit operator bool() const { return status == Status::OK; }
};

/// How the orders of a pair or bracket are linked: the values of ContingencyType.
enum class Link { ONE_CANCELS_OTHER = 1, ONE_TRIGGERS_OTHER = 2, ONE_REDUCES_OTHER = 3 };

/// Encodes the commands of a Session without allocating. What no message can hold throws std::invalid_argument.
class Commands {
public:
    virtual ~Commands() = default;

    Sent send(const Order& order);
    /// Ids that the session chooses for linked orders are consecutive.
    Sent sendPair(const Order& first, const Order& second, Link link = Link::ONE_CANCELS_OTHER);
    /// Legs that state nothing are good till cancelled, and reduce-only in a derivative. The session first has to ask
    /// whether the instrument is one, and returns BACK_PRESSURED until it knows. The same holds for ONE_TRIGGERS_OTHER.
    Sent sendBracket(const Order& parent, const Order& takeProfit, const Order& stopLoss,
                     Link link = Link::ONE_CANCELS_OTHER);
    Sent cancel(const OrderRef& order);
    Sent replace(const OrderRef& order, const Replacement& terms);
    /// Takes this quantity off. The order keeps its place.
    Sent reduce(const OrderRef& order, Quantity by);
    Sent status(const OrderRef& order);
    Sent massQuote(const MassQuote& request);
    Sent massCancel(const MassCancel& request);
    /// Sets or changes a market maker protection, which covers quotes and orders with mmp(). This and the next three
    /// get onAdminReport, or onGivenUp before version 5 of the rules. ListKind::MMP lists the protections.
    Sent setMmp(const MmpScope& scope, const MmpLimits& limits);
    Sent removeMmp(const MmpScope& scope);
    /// Moves an instrument into a group that has a protection. With an empty name, it leaves its group.
    Sent setMmpGroup(Id accountId, Id instrumentId, std::string_view group);
    /// Ends freeze and window: of a group, of all protections that cover an instrument, or of all that the account has.
    Sent resetMmp(const MmpScope& scope);
    /// The entries go to onReport, and entry::ListEnd follows them.
    Sent list(const ListPage& page);
    /// Any sequenced message, such as an Encoded one; a RequestKey may follow it. The session fills in its
    /// commandHeader.
    virtual Sent sendRaw(const Message& message) = 0;

    /// 0 until the session is negotiated.
    virtual Id sessionId() const = 0;
    virtual Seq nextClientSeq() const = 0;

protected:
    /// Whether reduce-only orders can rest in an instrument. Empty while that is not known.
    virtual std::optional<bool> takesReduceOnly(Id /*instrumentId*/) { return false; }

private:
    std::optional<Order> legOf(const Order& parent, Order leg);
    template <class Codec>
    Sent sendEntries(std::initializer_list<const Order*> orders, Link link);
    Sent change(ChangeKind::Value kind, const OrderRef& order, const Replacement& terms);
    Sent sendWithId(const Message& message, std::int64_t id);
    std::int64_t idOr(std::int64_t stated, std::size_t leg = 0) const;
};

}  // namespace tallystick
