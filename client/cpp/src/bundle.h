#pragma once

#include <org_tallystick_codecs_entry/Bundle.h>

#include <optional>
#include <vector>

#include "tallystick/message.h"

namespace tallystick::detail {

inline constexpr std::size_t MAX_BUNDLE_COUNT = 64;
inline constexpr std::size_t FIRST_BUNDLED = HEADER_BYTES + entry::Bundle::SBE_BLOCK_LENGTH;

/// The messages of a bundle, each padded to whole chunks of 16 bytes.
class Unpacked {
public:
    std::size_t count() const { return count_; }
    std::size_t length(std::size_t index) const { return lengths_[index]; }
    Message at(std::size_t index) { return {bytes_.data() + offsets_[index], lengths_[index]}; }
    char* tail() { return bytes_.data() + offsets_[count_]; }
    void commit(std::size_t length);
    void clear() { count_ = 0; }
    /// Eight bytes of the message so far back from the next; zeros beyond its end, or with distance 0.
    std::uint64_t baseWord(std::size_t distance, std::size_t offset) const;

private:
    std::vector<char> bytes_ = std::vector<char>(MAX_BUNDLE_COUNT * MAX_MESSAGE_BYTES);
    std::array<std::size_t, MAX_BUNDLE_COUNT + 1> offsets_{};
    std::array<std::size_t, MAX_BUNDLE_COUNT> lengths_{};
    std::size_t count_ = 0;
};

class BundleWriter {
public:
    /// False if the message does not fit; then nothing has changed.
    bool add(const Message& message);
    std::size_t count() const { return messages_.count(); }
    /// Ends the bundle, which is valid until the next add().
    Message finish();

private:
    std::size_t distanceToBase(std::size_t length) const;

    Unpacked messages_;
    // With space to pack a message before its packed length is known.
    std::array<char, 3 * MAX_MESSAGE_BYTES> packed_{};
    std::size_t end_ = FIRST_BUNDLED;
};

class BundleReader {
public:
    /// A malformed bundle throws ProtocolError, and yields no message.
    void read(const Message& bundle);
    std::optional<Message> take();
    void clear() { left_ = 0; }

private:
    Unpacked messages_;
    std::size_t left_ = 0;
};

}  // namespace tallystick::detail
