#pragma once

#include <org_tallystick_codecs_entry/MessageHeader.h>
#include <org_tallystick_codecs_entry/Side.h>

#include <chrono>
#include <cstdint>
#include <limits>

namespace tallystick {

/// The generated codecs of order-entry.xml.
namespace entry = org::tallystick::codecs::entry;
/// Side, OrdType, RejectReason and the other types of common-types.xml. An unknown value reads as NULL_VALUE.
using namespace org::tallystick::codecs::types;

/// Scaled by the instrument's priceDecimals.
using Price = std::int64_t;
/// Scaled by the instrument's qtyDecimals.
using Quantity = std::int64_t;
/// Of an account, instrument, participant or session.
using Id = std::int32_t;
using Seq = std::int64_t;
using Nanos = std::chrono::nanoseconds;

/// An optional 64-bit number that is not given.
inline constexpr std::int64_t ABSENT = std::numeric_limits<std::int64_t>::min();
/// An optional Id that is not given.
inline constexpr Id NO_ID = std::numeric_limits<Id>::min();

inline constexpr std::uint16_t SCHEMA_VERSION = entry::MessageHeader::sbeSchemaVersion();
inline constexpr std::uint16_t ENTRY_SCHEMA = entry::MessageHeader::sbeSchemaId();
inline constexpr std::size_t HEADER_BYTES = entry::MessageHeader::encodedLength();
/// Of a client's message, and of a bundle.
inline constexpr std::size_t MAX_MESSAGE_BYTES = 1024;

}  // namespace tallystick
