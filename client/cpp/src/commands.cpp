#include "tallystick/commands.h"

#include <org_tallystick_codecs_entry/ListRequest.h>
#include <org_tallystick_codecs_entry/MassCancelRequest.h>
#include <org_tallystick_codecs_entry/MassQuote.h>
#include <org_tallystick_codecs_entry/MmpGroupRequest.h>
#include <org_tallystick_codecs_entry/MmpRequest.h>
#include <org_tallystick_codecs_entry/MmpResetRequest.h>
#include <org_tallystick_codecs_entry/NewOrderBracket.h>
#include <org_tallystick_codecs_entry/NewOrderExtended.h>
#include <org_tallystick_codecs_entry/NewOrderPair.h>
#include <org_tallystick_codecs_entry/NewOrderSingle.h>
#include <org_tallystick_codecs_entry/OrderCancelReplaceRequest.h>
#include <org_tallystick_codecs_entry/OrderCancelRequest.h>
#include <org_tallystick_codecs_entry/OrderChangeRequest.h>

namespace tallystick {

namespace {

// Chosen ids have the layout of the Java client's, so that both can use one account.
constexpr unsigned SESSION_SHIFT = 42;
constexpr unsigned LEG_BITS = 2;
constexpr unsigned SIDE_BITS = 6;
constexpr std::uint64_t QUOTE_BIT = std::uint64_t{1} << 41;

constexpr std::uint16_t TAGGED_VERSION = 2;
constexpr std::size_t MAX_LISTED_IDS = 100;

std::int64_t chosenId(Id sessionId, std::uint64_t low) {
    return static_cast<std::int64_t>(static_cast<std::uint64_t>(sessionId) << SESSION_SHIFT | low % (2 * QUOTE_BIT));
}

void require(bool condition, const char* rule) {
    if (!condition) {
        throw std::invalid_argument(rule);
    }
}

std::string_view textId(std::string_view text) {
    require(text.size() <= entry::OrderEntry::clOrdTextLength(), "a text id has at most 36 characters");
    require(text.find('\0') == std::string_view::npos, "a text id must not contain a zero byte");
    return text;
}

bool fitsSingle(const Order& order) {
    return order.minQty == ABSENT && order.trailOffset == ABSENT && order.pegOffset == ABSENT &&
           order.algoId == ABSENT && order.selfTradeGroup == NO_ID && order.trailUnit == TrailUnit::NULL_VALUE &&
           order.pegType == PegType::NULL_VALUE && order.selfTradePrevention == SelfTradePrevention::NULL_VALUE &&
           order.clOrdText.empty();
}

template <class Codec>
void putBasics(Codec& out, const Order& order, std::int64_t id) {
    require(order.side != Side::NULL_VALUE, "an order needs a side");
    require(order.type != OrdType::NULL_VALUE, "an order needs a type: limit, market, stop, ...");
    out.clOrdId(id).instrumentId(order.instrumentId).side(order.side).orderQty(order.quantity).ordType(order.type);
    out.price(order.price).stopPx(order.stopPx).displayQty(order.displayQty);
    out.timeInForce(order.timeInForce == TimeInForce::NULL_VALUE ? TimeInForce::DAY : order.timeInForce);
    out.expireTime(order.expireTimeNs).flags().rawValue(order.flags);
}

void putEntry(entry::OrderEntry out, const Order& order, std::int64_t id) {
    putBasics(out, order, id);
    out.minQty(order.minQty).trailOffset(order.trailOffset).trailUnit(order.trailUnit);
    out.pegOffset(order.pegOffset).pegType(order.pegType).putClOrdText(textId(order.clOrdText));
    out.selfTradeGroup(order.selfTradeGroup).selfTradePrevention(order.selfTradePrevention);
}

template <class Codec>
void putRef(Codec& out, const OrderRef& order) {
    out.accountId(order.accountId).instrumentId(order.instrumentId).origClOrdId(order.clOrdId).orderId(order.orderId);
}

template <class Codec>
void putReplacement(Codec& out, const Replacement& terms) {
    out.clOrdId(terms.clOrdId).price(terms.price).orderQty(terms.quantity);
    out.quantityMeaning(terms.quantityMeaning).assumedCumQty(terms.assumedCumQty);
}

template <class Codec>
void putScope(Codec& out, const MmpScope& scope) {
    require(scope.group.size() <= Codec::mmpGroupLength(), "a group's name has at most 24 characters");
    require(scope.group.find('\0') == std::string_view::npos, "a group's name must not contain a zero byte");
    out.accountId(scope.accountId).instrumentId(scope.instrumentId).putMmpGroup(scope.group);
}

std::int32_t millisOf(std::chrono::milliseconds time) {
    require(time.count() >= 0 && time.count() <= std::numeric_limits<std::int32_t>::max(),
            "a window or freeze must not be negative, or exceed 2^31 - 1 ms");
    return static_cast<std::int32_t>(time.count());
}

}  // namespace

std::int64_t Commands::idOr(std::int64_t stated, std::size_t leg) const {
    return stated != ABSENT ? stated
                            : chosenId(sessionId(), static_cast<std::uint64_t>(nextClientSeq()) << LEG_BITS | leg);
}

Sent Commands::sendWithId(const Message& message, std::int64_t id) {
    Sent sent = sendRaw(message);
    sent.clOrdId = sent ? id : ABSENT;
    return sent;
}

template <class Codec>
Sent Commands::sendEntries(std::initializer_list<const Order*> orders, Link link) {
    const Order& first = **orders.begin();
    const bool statesLink = link != Link::ONE_CANCELS_OTHER;
    Encoded<Codec> out;
    out.accountId(first.accountId);
    int tags = 0;
    std::uint8_t leg = 0;
    for (const Order* order : orders) {
        require(order->accountId == first.accountId, "linked orders must have the same account");
        // Pairs and brackets begin like NewOrderExtended.
        const auto offset =
            HEADER_BYTES + entry::NewOrderExtended::orderEncodingOffset() + leg * entry::OrderEntry::encodedLength();
        putEntry({out.buffer(), offset, out.bufferLength(), SCHEMA_VERSION}, *order, idOr(order->clOrdId, leg));
        tags += (order->algoId != ABSENT ? 1 : 0) + (statesLink ? 1 : 0);
        ++leg;
    }
    if (tags == 0) {
        return sendWithId(out.message(), idOr(first.clOrdId));
    }
    auto& group = out.taggedTermsCount(static_cast<std::uint16_t>(tags));
    leg = 0;
    for (const Order* order : orders) {
        if (order->algoId != ABSENT) {
            group.next().term().tag(OrderField::ALGO_ID).value(order->algoId).leg(leg);
        }
        if (statesLink) {
            group.next().term().tag(OrderField::CONTINGENCY_TYPE).value(static_cast<std::int64_t>(link)).leg(leg);
        }
        ++leg;
    }
    return sendWithId(out.message(TAGGED_VERSION), idOr(first.clOrdId));
}

Sent Commands::send(const Order& order) {
    if (!fitsSingle(order)) {
        return sendEntries<entry::NewOrderExtended>({&order}, Link::ONE_CANCELS_OTHER);
    }
    Encoded<entry::NewOrderSingle> out;
    putBasics(out.accountId(order.accountId), order, idOr(order.clOrdId));
    return sendWithId(out.message(), out.clOrdId());
}

std::optional<Order> Commands::legOf(const Order& parent, Order leg) {
    if (leg.timeInForce == TimeInForce::NULL_VALUE) {
        leg.goodTillCancel();
    }
    if (leg.statesReduceOnly || OrderFlags::reduceOnly(leg.flags)) {
        return leg;
    }
    require(!OrderFlags::reduceOnly(parent.flags),
            "the legs of a reduce-only entry would open the position again: call reduceOnly(false) for each");
    const auto isTaken = takesReduceOnly(leg.instrumentId);
    return isTaken ? std::optional(leg.reduceOnly(*isTaken)) : std::nullopt;
}

Sent Commands::sendPair(const Order& first, const Order& second, Link link) {
    const auto other = link == Link::ONE_TRIGGERS_OTHER ? legOf(first, second) : second;
    return other ? sendEntries<entry::NewOrderPair>({&first, &*other}, link) : Sent{Sent::Status::BACK_PRESSURED};
}

Sent Commands::sendBracket(const Order& parent, const Order& takeProfit, const Order& stopLoss, Link link) {
    const auto profit = legOf(parent, takeProfit);
    const auto stop = legOf(parent, stopLoss);
    return profit && stop ? sendEntries<entry::NewOrderBracket>({&parent, &*profit, &*stop}, link)
                          : Sent{Sent::Status::BACK_PRESSURED};
}

Sent Commands::cancel(const OrderRef& order) {
    if (!order.clOrdText.empty()) {
        return change(ChangeKind::CANCEL, order, {});
    }
    Encoded<entry::OrderCancelRequest> out;
    putRef(out, order);
    return sendRaw(out.message());
}

Sent Commands::replace(const OrderRef& order, const Replacement& terms) {
    if (!order.clOrdText.empty() || !terms.clOrdText.empty() || terms.stopPx != ABSENT) {
        return change(ChangeKind::REPLACE, order, terms);
    }
    Encoded<entry::OrderCancelReplaceRequest> out;
    putRef(out, order);
    putReplacement(out, terms);
    return sendRaw(out.message());
}

Sent Commands::reduce(const OrderRef& order, Quantity by) {
    return change(ChangeKind::REDUCE, order, {ABSENT, by, QuantityMeaning::OPEN});
}

Sent Commands::status(const OrderRef& order) {
    return change(ChangeKind::STATUS, order, {});
}

Sent Commands::change(ChangeKind::Value kind, const OrderRef& order, const Replacement& terms) {
    Encoded<entry::OrderChangeRequest> out;
    putRef(out, order);
    putReplacement(out, terms);
    out.kind(kind).stopPx(terms.stopPx).putOrigClOrdText(textId(order.clOrdText)).putClOrdText(textId(terms.clOrdText));
    return sendRaw(out.message());
}

Sent Commands::massQuote(const MassQuote& request) {
    require(request.count >= 1 && request.count <= MAX_QUOTES, "a mass quote has 1 to 25 quotes");
    const auto chosen = chosenId(sessionId(), QUOTE_BIT | static_cast<std::uint64_t>(nextClientSeq()) << SIDE_BITS);
    Encoded<entry::MassQuote> out;
    out.accountId(request.accountId).quoteId(request.quoteId == ABSENT ? chosen : request.quoteId);
    out.flags()
        .postOnly(request.isPostOnly)
        .shortSale(request.isShortSale)
        .keepOnDisconnect(request.isKeptOnDisconnect);
    auto& group = out.quotesCount(static_cast<std::uint16_t>(request.count));
    for (std::size_t i = 0; i < request.count; ++i) {
        const Quote& quote = request.quotes[i];
        group.next().instrumentId(quote.instrumentId);
        group.bidPx(quote.bidPx).bidQty(quote.bidQty).askPx(quote.askPx).askQty(quote.askQty);
    }
    return sendWithId(out.message(), out.quoteId());
}

Sent Commands::massCancel(const MassCancel& request) {
    require(request.idCount <= MAX_LISTED_IDS, "a mass cancel lists at most 100 ids");
    require(request.ids == nullptr || request.idKind != OrderIdKind::NULL_VALUE, "a list of ids needs its idKind");
    Encoded<entry::MassCancelRequest> out;
    out.massCancelId(idOr(request.massCancelId)).participantId(NO_ID).accountId(request.accountId);
    out.targetSessionId(request.sessionId).instrumentId(request.instrumentId).side(request.side).idKind(request.idKind);
    auto& group = out.idsCount(static_cast<std::uint16_t>(request.idCount));
    std::for_each(request.ids, request.ids + request.idCount, [&](std::int64_t id) { group.next().listedId(id); });
    return sendWithId(out.message(), out.massCancelId());
}

Sent Commands::setMmp(const MmpScope& scope, const MmpLimits& limits) {
    Encoded<entry::MmpRequest> out;
    putScope(out, scope);
    out.quantityLimit(limits.quantityLimit).netLimit(limits.netLimit);
    out.windowMs(millisOf(limits.window)).freezeMs(millisOf(limits.freeze));
    return sendRaw(out.message());
}

Sent Commands::removeMmp(const MmpScope& scope) {
    Encoded<entry::MmpRequest> out;
    putScope(out, scope);
    out.quantityLimit(ABSENT).netLimit(ABSENT);
    out.windowMs(entry::MmpRequest::windowMsNullValue()).freezeMs(entry::MmpRequest::freezeMsNullValue());
    return sendRaw(out.message());
}

Sent Commands::setMmpGroup(Id accountId, Id instrumentId, std::string_view group) {
    Encoded<entry::MmpGroupRequest> out;
    putScope(out, {accountId, instrumentId, group});
    return sendRaw(out.message());
}

Sent Commands::resetMmp(const MmpScope& scope) {
    Encoded<entry::MmpResetRequest> out;
    putScope(out, scope);
    return sendRaw(out.message());
}

Sent Commands::list(const ListPage& page) {
    Encoded<entry::ListRequest> out;
    out.list(page.kind).accountId(page.accountId).instrumentId(page.instrumentId);
    out.cursor().fromId(page.cursor[0]).fromOrderId(page.cursor[1]).seekOrderId(page.cursor[2]).endId(page.cursor[3]);
    return sendRaw(out.message());
}

}  // namespace tallystick
