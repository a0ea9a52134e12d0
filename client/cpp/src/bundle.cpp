#include "bundle.h"

#include <cstring>

#include "bytes.h"

namespace tallystick::detail {

namespace {

constexpr std::size_t WORD = 8;
constexpr std::size_t CHUNK = 2 * WORD;
constexpr unsigned LENGTH_BITS = 11;
constexpr std::size_t MAX_DISTANCE = 31;
constexpr std::uint16_t BUNDLE_VERSION = 2;

std::size_t wholeChunks(std::size_t length) {
    return (length + CHUNK - 1) / CHUNK * CHUNK;
}

void requireOfBundle(bool condition) {
    if (!condition) {
        throw ProtocolError("a bundle is malformed");
    }
}

}  // namespace

void Unpacked::commit(std::size_t length) {
    lengths_[count_] = length;
    offsets_[count_ + 1] = offsets_[count_] + wholeChunks(length);
    ++count_;
}

std::uint64_t Unpacked::baseWord(std::size_t distance, std::size_t offset) const {
    const std::size_t base = count_ - distance;
    const std::size_t at = offsets_[base] + offset;
    return distance > 0 && at < offsets_[base + 1] ? readLittleEndian(&bytes_[at], WORD) : 0;
}

// A message of the same length is likely of the same kind. Any other shares the command header.
std::size_t BundleWriter::distanceToBase(std::size_t length) const {
    for (std::size_t distance = 1; distance <= std::min(count(), MAX_DISTANCE); ++distance) {
        if (messages_.length(count() - distance) == length) {
            return distance;
        }
    }
    return std::min<std::size_t>(count(), 1);
}

bool BundleWriter::add(const Message& message) {
    const std::size_t length = message.size();
    if (count() == MAX_BUNDLE_COUNT || length > MAX_MESSAGE_BYTES) {
        return false;
    }
    char* padded = messages_.tail();
    std::memset(padded + wholeChunks(length) - CHUNK, 0, CHUNK);
    std::memcpy(padded, message.data(), length);
    const std::size_t distance = distanceToBase(length);
    writeLittleEndian(&packed_[end_], length | distance << LENGTH_BITS, 2);
    std::size_t at = end_ + 2;
    const auto pack = [&](std::size_t offset) {
        const std::uint64_t difference = readLittleEndian(padded + offset, WORD) ^ messages_.baseWord(distance, offset);
        unsigned bytes = 0;
        for (std::uint64_t rest = difference << 1 | difference >> 63; rest != 0; rest >>= 8) {
            packed_[at++] = static_cast<char>(rest);
            ++bytes;
        }
        return bytes;
    };
    for (std::size_t offset = 0; offset < length; offset += CHUNK) {
        const std::size_t sizes = at++;
        const unsigned low = pack(offset);
        packed_[sizes] = static_cast<char>(low | pack(offset + WORD) << 4);
    }
    if (at > MAX_MESSAGE_BYTES) {
        return false;
    }
    end_ = at;
    messages_.commit(length);
    return true;
}

Message BundleWriter::finish() {
    entry::Bundle().wrapAndApplyHeader(packed_.data(), 0, end_).count(static_cast<std::uint8_t>(count()));
    entry::MessageHeader(packed_.data(), end_).version(BUNDLE_VERSION);
    const Message bundle(packed_.data(), end_);
    messages_.clear();
    end_ = FIRST_BUNDLED;
    return bundle;
}

void BundleReader::read(const Message& bundle) {
    left_ = 0;
    messages_.clear();
    const std::size_t count = bundle.as<entry::Bundle>().count();
    requireOfBundle(count >= 1 && count <= MAX_BUNDLE_COUNT && bundle.size() <= MAX_MESSAGE_BYTES);
    std::size_t at = HEADER_BYTES + bundle.blockLength();
    const auto next = [&](std::size_t bytes) {
        requireOfBundle(bytes <= WORD && at + bytes <= bundle.size());
        at += bytes;
        return readLittleEndian(bundle.data() + at - bytes, bytes);
    };
    for (std::size_t index = 0; index < count; ++index) {
        const std::size_t head = next(2);
        const std::size_t length = head & ((1U << LENGTH_BITS) - 1);
        const std::size_t distance = head >> LENGTH_BITS;
        requireOfBundle(length <= MAX_MESSAGE_BYTES && distance <= index);
        const auto unpack = [&](std::size_t offset, std::uint64_t word) {
            writeLittleEndian(messages_.tail() + offset,
                              (word >> 1 | word << 63) ^ messages_.baseWord(distance, offset), WORD);
        };
        for (std::size_t offset = 0; offset < length; offset += CHUNK) {
            const std::size_t sizes = next(1);
            unpack(offset, next(sizes & 15));
            unpack(offset + WORD, next(sizes >> 4));
        }
        messages_.commit(length);
        requireOfBundle(!messages_.at(index).is<entry::Bundle>());
    }
    requireOfBundle(at == bundle.size());
    left_ = count;
}

std::optional<Message> BundleReader::take() {
    if (left_ == 0) {
        return std::nullopt;
    }
    return messages_.at(messages_.count() - left_--);
}

}  // namespace tallystick::detail
