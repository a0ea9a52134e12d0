#include "tallystick/order.h"

namespace tallystick {

Order& Order::limit(Price value) {
    if (type == OrdType::NULL_VALUE) {
        type = OrdType::LIMIT;
    } else if (type == OrdType::STOP) {
        type = OrdType::STOP_LIMIT;
    }
    return set(price, value);
}

Order& Order::stop(Price trigger) {
    if (type == OrdType::NULL_VALUE || type == OrdType::MARKET) {
        type = OrdType::STOP;
    } else if (type == OrdType::LIMIT) {
        type = OrdType::STOP_LIMIT;
    }
    return set(stopPx, trigger);
}

Order& Order::trailingStop(std::int64_t distance, TrailUnit::Value unit) {
    return set(trailOffset, distance).set(trailUnit, unit).set(type, OrdType::TRAILING_STOP);
}

Order& Order::selfTrade(SelfTradePrevention::Value mode, Id group) {
    return set(selfTradePrevention, mode).set(selfTradeGroup, group);
}

}  // namespace tallystick
