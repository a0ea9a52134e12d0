#include <org_tallystick_codecs_entry/ListedBalance.h>
#include <org_tallystick_codecs_entry/ListedClearing.h>
#include <org_tallystick_codecs_events/MarkSet.h>
#include <org_tallystick_codecs_events/ReferencePriceSet.h>

#include "bundle.h"
#include "frames.h"
#include "recorder.h"

namespace tallystick::test {

namespace {

std::string anyMessage(Dice& dice, std::size_t longest) {
    std::string bytes(HEADER_BYTES + dice.below(longest - HEADER_BYTES + 1), '\0');
    for (std::size_t left = dice.below(40); left > 0; --left) {
        bytes[dice.below(bytes.size())] = static_cast<char>(dice.below(256));
    }
    entry::MessageHeader(bytes.data(), bytes.size()).blockLength(0).schemaId(1);
    return bytes;
}

template <class Codec>
std::uint64_t versionReadFrom(std::size_t blockLength) {
    Encoded<Codec> encoded;
    const Message message = encoded.message(SCHEMA_VERSION);
    entry::MessageHeader(message.data(), message.size()).blockLength(static_cast<std::uint16_t>(blockLength));
    return message.as<Codec>().actingVersion();
}

std::string framed(const std::string& message) {
    const std::size_t length = message.size() + 6;
    return std::string{'\0',
                       static_cast<char>(length >> 16),
                       static_cast<char>(length >> 8),
                       static_cast<char>(length),
                       '\xEB',
                       '\x50'} +
           message;
}

// Decodes a stream that arrives in random pieces, and frames its messages again.
void reframe(Dice& dice, const std::string& stream, std::string& result) {
    detail::Frames frames;
    for (std::size_t at = 0; at < stream.size();) {
        check(frames.room() > 0);
        const std::size_t count =
            stream.copy(frames.tail(), std::min(frames.room(), dice.below(dice.oneIn(9) ? 70'000 : 9)), at);
        frames.commit(count);
        at += count;
        while (const auto message = frames.take()) {
            result += framed(bytesOf(*message));
        }
    }
}

}  // namespace

TEST(shouldDecodeFramesHoweverTheyAreSplitOrDamaged) {
    forSeeds([](Dice& dice) {
        std::string head = framed(std::string(detail::MAX_FRAME_BYTES - 6, '\0'));
        for (int i = 0; i < 20; ++i) {
            head += framed(anyMessage(dice, dice.oneIn(9) ? 60'000 : 50));
        }
        for (std::size_t damaged = 0; damaged < 10; ++damaged) {
            std::string stream = head + framed(anyMessage(dice, 50)) + framed(anyMessage(dice, 300));
            char& byte = stream[head.size() + damaged];
            byte = static_cast<char>(byte ^ static_cast<char>(1 + dice.below(255)));
            std::string result;
            const bool isRejected = throws<ProtocolError>([&] { reframe(dice, stream, result); });
            check(result.size() >= head.size() && stream.rfind(result, 0) == 0);
            // The middle of the length and the SBE block length may stay plausible. Any template is a valid frame.
            check(isRejected || damaged == 2 || damaged == 3 || damaged == 6 || damaged >= 8);
            check(damaged < 8 || result == stream);
        }
    });
}

TEST(shouldUnpackBundlesWhollyOrNotAtAll) {
    forSeeds([](Dice& dice) {
        detail::BundleWriter writer;
        detail::BundleReader reader;
        std::vector<std::string> packed;
        const std::size_t longest = std::size_t{8} << dice.below(8);
        for (auto next = anyMessage(dice, longest); writer.add(viewOf(next));) {
            packed.push_back(next);
            next = dice.oneIn(2) ? next : anyMessage(dice, longest);
        }
        const Message bundle = writer.finish();
        reader.read(bundle);
        for (const auto& each : packed) {
            check(bytesOf(reader.take().value()) == each);
        }
        check(!reader.take());
        for (int i = 0; i < 20; ++i) {
            const bool isCut = dice.oneIn(3);
            std::string bytes(bundle.data(), isCut ? dice.below(bundle.size()) : bundle.size());
            if (!isCut) {
                bytes[dice.below(bytes.size())] = static_cast<char>(dice.below(256));
            }
            const bool isRejected = throws<ProtocolError>([&] { reader.read(viewOf(bytes)); });
            int count = 0;
            while (reader.take()) {
                ++count;
            }
            check(isRejected ? count == 0 : !isCut && count == bytes[HEADER_BYTES]);
        }
    });
}

TEST(shouldReadClearingMessagesWithoutTheirNewestFields) {
    namespace events = org::tallystick::codecs::events;
    check(versionReadFrom<events::MarkSet>(events::MarkSet::fundingFractionEncodingOffset()) == 3);
    check(versionReadFrom<events::ReferencePriceSet>(events::ReferencePriceSet::anchoredEncodingOffset()) == 3);
    check(versionReadFrom<entry::ListedBalance>(entry::ListedBalance::debtEncodingOffset()) == 3);
    check(versionReadFrom<entry::ListedClearing>(entry::ListedClearing::liquidationFeePpmEncodingOffset()) == 3);
}

}  // namespace tallystick::test
