#pragma once

#include <org_tallystick_codecs_entry/OrdType.h>
#include <org_tallystick_codecs_entry/OrderFlags.h>
#include <org_tallystick_codecs_entry/PegType.h>
#include <org_tallystick_codecs_entry/SelfTradePrevention.h>
#include <org_tallystick_codecs_entry/TimeInForce.h>
#include <org_tallystick_codecs_entry/TrailUnit.h>

#include <string_view>

#include "tallystick/types.h"

namespace tallystick {

/// A new order. Set its fields, or chain the methods: Order::buy(account, instrument, 10).limit(9950).postOnly().
/// The exchange validates it; see docs/reference/matching-rules.md.
struct Order {
    Id accountId = NO_ID;
    Id instrumentId = NO_ID;
    Side::Value side = Side::NULL_VALUE;
    Quantity quantity = ABSENT;
    OrdType::Value type = OrdType::NULL_VALUE;
    /// If absent, it is DAY, and GTC for a leg of a bracket.
    TimeInForce::Value timeInForce = TimeInForce::NULL_VALUE;
    /// If absent, it is derived from the session's id and the message's number, and so unique across restarts.
    std::int64_t clOrdId = ABSENT;
    /// A text id of up to 36 characters. It must stay valid until the order is sent.
    std::string_view clOrdText{};
    Price price = ABSENT;
    Price stopPx = ABSENT;
    Quantity displayQty = ABSENT;
    Quantity minQty = ABSENT;
    /// Since the epoch.
    std::int64_t expireTimeNs = ABSENT;
    std::int64_t trailOffset = ABSENT;
    TrailUnit::Value trailUnit = TrailUnit::NULL_VALUE;
    /// Ticks to add to the pegged price, or to the trigger of a limit-if-touched order.
    std::int64_t pegOffset = ABSENT;
    PegType::Value pegType = PegType::NULL_VALUE;
    SelfTradePrevention::Value selfTradePrevention = SelfTradePrevention::NULL_VALUE;
    Id selfTradeGroup = NO_ID;
    std::int64_t algoId = ABSENT;
    /// The bits of OrderFlags.
    std::uint8_t flags = 0;
    /// Whether reduceOnly() was called. If not, a leg of a bracket is reduce-only in a derivative.
    bool statesReduceOnly = false;

    static Order buy(Id account, Id instrument, Quantity size) { return {account, instrument, Side::BUY, size}; }
    static Order sell(Id account, Id instrument, Quantity size) { return {account, instrument, Side::SELL, size}; }

    /// Also the limit of a stop, pegged or limit-if-touched order, and the worst price of a market order.
    Order& limit(Price value);
    Order& market() { return set(type, OrdType::MARKET); }
    Order& marketToLimit() { return set(type, OrdType::MARKET_TO_LIMIT); }
    Order& stop(Price trigger);
    Order& trailingStop(std::int64_t distance, TrailUnit::Value unit);
    Order& pegged(PegType::Value to) { return set(pegType, to).set(type, OrdType::PEGGED); }
    /// Limit-if-touched: the last price decides the direction.
    Order& when(Price trigger) { return stop(trigger).set(type, OrdType::DARK); }
    Order& whenAtOrAbove(Price trigger) { return stop(trigger).set(type, OrdType::DARK_ABOVE); }
    Order& whenAtOrBelow(Price trigger) { return stop(trigger).set(type, OrdType::DARK_BELOW); }
    Order& offset(std::int64_t ticks) { return set(pegOffset, ticks); }

    Order& day() { return set(timeInForce, TimeInForce::DAY); }
    Order& goodTillCancel() { return set(timeInForce, TimeInForce::GTC); }
    Order& goodTill(std::int64_t timeNs) { return set(expireTimeNs, timeNs).set(timeInForce, TimeInForce::GTD); }
    Order& immediateOrCancel() { return set(timeInForce, TimeInForce::IOC); }
    Order& atLeast(Quantity size) { return set(minQty, size).immediateOrCancel(); }
    Order& fillOrKill() { return set(timeInForce, TimeInForce::FOK); }
    Order& atTheOpening() { return set(timeInForce, TimeInForce::AT_THE_OPENING); }
    Order& atTheClose() { return set(timeInForce, TimeInForce::AT_THE_CLOSE); }

    Order& id(std::int64_t value) { return set(clOrdId, value); }
    Order& text(std::string_view value) { return set(clOrdText, value); }
    Order& algo(std::int64_t value) { return set(algoId, value); }
    /// Makes it an iceberg.
    Order& display(Quantity size) { return set(displayQty, size); }
    Order& postOnly() { return set(flags, OrderFlags::postOnly(flags, true)); }
    Order& reduceOnly(bool isOn = true) {
        return set(statesReduceOnly, true).set(flags, OrderFlags::reduceOnly(flags, isOn));
    }
    Order& shortSale() { return set(flags, OrderFlags::shortSale(flags, true)); }
    Order& onMark() { return set(flags, OrderFlags::onMark(flags, true)); }
    /// Market maker protection counts its fills, and cancels it. This and the next need version 5 of the rules.
    Order& mmp() { return set(flags, OrderFlags::mmp(flags, true)); }
    /// Cancel-on-disconnect leaves it in place.
    Order& keepOnDisconnect() { return set(flags, OrderFlags::keepOnDisconnect(flags, true)); }
    Order& selfTrade(SelfTradePrevention::Value mode, Id group = NO_ID);

private:
    template <class T>
    Order& set(T& field, T value) {
        field = value;
        return *this;
    }
};

}  // namespace tallystick
