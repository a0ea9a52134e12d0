#pragma once

#include <arpa/inet.h>

#include <cstring>
#include <optional>
#include <vector>

#include "tallystick/message.h"

namespace tallystick::detail {

/// The Simple Open Framing Header: a big-endian length that includes it, and the encoding type.
inline constexpr std::size_t SOFH_BYTES = 6;
inline constexpr std::array<char, 2> SBE_ENCODING_TYPE{'\xEB', '\x50'};
inline constexpr std::size_t MAX_FRAME_BYTES = 65'536;

/// A queue of fixed size between a byte stream and its frames, for either direction.
class Frames {
public:
    const char* data() const { return bytes_.data() + begin_; }
    std::size_t size() const { return end_ - begin_; }
    std::size_t room() const { return bytes_.size() - size(); }
    void consume(std::size_t count) { begin_ += count; }
    void commit(std::size_t count) { end_ += count; }
    void clear() { begin_ = end_; }

    /// Where room() bytes can be written. Invalidates the messages that were taken.
    char* tail() {
        if (begin_ > 0) {
            std::memmove(bytes_.data(), data(), size());
            end_ -= begin_;
            begin_ = 0;
        }
        return bytes_.data() + end_;
    }

    bool put(const Message& message) {
        const std::size_t length = SOFH_BYTES + message.size();
        if (length > room()) {
            return false;
        }
        const std::uint32_t stated = htonl(static_cast<std::uint32_t>(length));
        char* frame = tail();
        std::memcpy(frame, &stated, sizeof stated);
        std::memcpy(frame + sizeof stated, SBE_ENCODING_TYPE.data(), SBE_ENCODING_TYPE.size());
        std::memcpy(frame + SOFH_BYTES, message.data(), message.size());
        commit(length);
        return true;
    }

    /// The next message, if it is complete. A bad header throws at once.
    std::optional<Message> take() {
        if (size() < SOFH_BYTES) {
            return std::nullopt;
        }
        char* frame = bytes_.data() + begin_;
        std::uint32_t length = 0;
        std::memcpy(&length, frame, sizeof length);
        length = ntohl(length);
        if (!std::equal(SBE_ENCODING_TYPE.begin(), SBE_ENCODING_TYPE.end(), frame + sizeof length)) {
            throw ProtocolError("not a SOFH frame: is this a binary gateway?");
        }
        if (length < SOFH_BYTES + HEADER_BYTES || length > MAX_FRAME_BYTES) {
            throw ProtocolError("a frame states " + std::to_string(length) + " bytes");
        }
        if (size() < length) {
            return std::nullopt;
        }
        consume(length);
        return Message(frame + SOFH_BYTES, length - SOFH_BYTES);
    }

private:
    std::vector<char> bytes_ = std::vector<char>(MAX_FRAME_BYTES);
    std::size_t begin_ = 0;
    std::size_t end_ = 0;
};

}  // namespace tallystick::detail
