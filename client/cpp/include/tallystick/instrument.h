#pragma once

#include <org_tallystick_codecs_entry/InstrumentKind.h>

#include <string>

#include "tallystick/types.h"

namespace tallystick {

/// An instrument's parameters. Keep it by id: symbols change, and are reused.
struct Instrument {
    Id id = NO_ID;
    std::string symbol;
    InstrumentKind::Value kind = InstrumentKind::NULL_VALUE;
    unsigned priceDecimals = 0;
    unsigned qtyDecimals = 0;
    Price tickSize = 0;
    Quantity lotSize = 0;
    Quantity minQty = 0;
    Quantity maxQty = 0;

    /// From a ListedInstrument or an InstrumentDefined.
    template <class Codec>
    static Instrument of(const Codec& in) {
        return {in.instrumentId(), in.getSymbolAsString(), in.kind(),   in.priceDecimals(), in.qtyDecimals(),
                in.tickSize(),     in.lotSize(),           in.minQty(), in.maxQty()};
    }
};

}  // namespace tallystick
