#pragma once

#include <algorithm>
#include <array>
#include <stdexcept>
#include <string>

#include "tallystick/types.h"

namespace tallystick {

/// The peer sent something malformed. poll() catches this, and changes gateway.
class ProtocolError : public std::runtime_error {
public:
    using std::runtime_error::runtime_error;
};

/// A view of one SBE message with its header. One that a listener gets is valid only during the call.
class Message {
public:
    Message(char* data, std::size_t size) : data_(data), size_(size) {
        if (size < HEADER_BYTES || size < HEADER_BYTES + blockLength()) {
            throw ProtocolError("a message is shorter than its header states");
        }
    }

    char* data() const { return data_; }
    std::size_t size() const { return size_; }
    std::uint16_t blockLength() const { return header().blockLength(); }
    std::uint16_t templateId() const { return header().templateId(); }
    std::uint16_t schemaId() const { return header().schemaId(); }
    std::uint16_t version() const { return header().version(); }

    template <class Codec>
    bool is() const {
        return templateId() == Codec::SBE_TEMPLATE_ID && schemaId() == Codec::SBE_SCHEMA_ID;
    }

    /// A decoder for the fields that both the version and the block length include. Throws ProtocolError for another
    /// template, or a block that is too short.
    template <class Codec>
    Codec as() const {
        if (!is<Codec>() || blockLength() < blockLengthOf<Codec>(0)) {
            throw ProtocolError("cannot decode a message of template " + std::to_string(templateId()));
        }
        unsigned acting = std::min(version(), SCHEMA_VERSION);
        while (blockLength() < blockLengthOf<Codec>(acting)) {
            --acting;
        }
        return Codec(data_, HEADER_BYTES, size_, blockLength(), acting);
    }

    /// The bytes of the fields that a version has, for the responses and public events whose block has grown.
    /// Generated decoders trust the version alone.
    template <class Codec>
    static constexpr std::size_t blockLengthOf([[maybe_unused]] unsigned version) {
        constexpr int id = Codec::SBE_SCHEMA_ID * 1000 + Codec::SBE_TEMPLATE_ID;
        std::array<std::size_t, SCHEMA_VERSION + 1> addedAt{};
        if constexpr (id == 710'002) {
            addedAt[4] = Codec::clusterIdEncodingOffset();
        } else if constexpr (id == 710'003) {
            addedAt[3] = Codec::lastAttachIdEncodingOffset();
        } else if constexpr (id == 710'005) {
            addedAt[2] = Codec::maxBundleCountEncodingOffset();
            addedAt[3] = Codec::maxRowCountEncodingOffset();
        } else if constexpr (id == 710'060) {
            addedAt[1] = Codec::termsEncodingOffset();
            addedAt[2] = Codec::refusalEncodingOffset();
        } else if constexpr (id == 710'061) {
            addedAt[1] = Codec::origClOrdTextEncodingOffset();
            addedAt[2] = Codec::refusalEncodingOffset();
        } else if constexpr (id == 710'064) {
            addedAt[2] = Codec::badFieldEncodingOffset();
        } else if constexpr (id == 710'077) {
            addedAt[4] = Codec::feeEncodingOffset();
        } else if constexpr (id == 710'084) {
            addedAt[3] = Codec::anchorPriceEncodingOffset();
            addedAt[4] = Codec::liquidationFeePpmEncodingOffset();
        } else if constexpr (id == 710'085) {
            addedAt[4] = Codec::debtEncodingOffset();
        } else if constexpr (id == 711'021) {
            addedAt[4] = Codec::buyFeeEncodingOffset();
        } else if constexpr (id == 711'032) {
            addedAt[4] = Codec::fundingFractionEncodingOffset();
        } else if constexpr (id == 711'041) {
            addedAt[2] = Codec::triggerPriceEncodingOffset();
        } else if constexpr (id == 711'043) {
            addedAt[4] = Codec::anchoredEncodingOffset();
        }
        for (unsigned later = version + 1; later <= SCHEMA_VERSION; ++later) {
            if (addedAt[later] != 0) {
                return addedAt[later];
            }
        }
        return Codec::SBE_BLOCK_LENGTH;
    }

private:
    entry::MessageHeader header() const { return {data_, size_}; }

    char* data_;
    std::size_t size_;
};

/// A generated encoder with its own zeroed buffer. Optional fields must be set to ABSENT, NO_ID or NULL_VALUE.
template <class Codec>
class Encoded : public Codec {
public:
    Encoded() { this->wrapAndApplyHeader(bytes_.data(), 0, bytes_.size()); }
    Encoded(const Encoded&) = delete;
    Encoded& operator=(const Encoded&) = delete;
    ~Encoded() = default;

    /// A request states version 0, which all versions of the rules accept, or 2 if it has tagged attributes.
    Message message(std::uint16_t version = 0) {
        entry::MessageHeader(bytes_.data(), bytes_.size()).version(version);
        return {bytes_.data(), HEADER_BYTES + this->encodedLength()};
    }

private:
    std::array<char, MAX_MESSAGE_BYTES> bytes_{};
};

}  // namespace tallystick
