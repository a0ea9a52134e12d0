#include "market.h"

#include <org_tallystick_codecs_events/ExchangeRestored.h>
#include <org_tallystick_codecs_events/InstrumentDefined.h>
#include <org_tallystick_codecs_events/InstrumentDelisted.h>
#include <org_tallystick_codecs_events/SiteStateChanged.h>
#include <org_tallystick_codecs_feed/BookChecksum.h>
#include <org_tallystick_codecs_feed/BookState.h>
#include <org_tallystick_codecs_feed/EntryChanged.h>
#include <org_tallystick_codecs_feed/FeedPacket.h>
#include <org_tallystick_codecs_feed/NewerEvent.h>

#include "quoter.h"
#include "recorder.h"

namespace tallystick::test {

namespace {

namespace events = org::tallystick::codecs::events;

std::string item(const Message& message, const std::string& rest = "") {
    return std::string{static_cast<char>(message.size() + rest.size()), 0} + bytesOf(message) + rest;
}

std::string listed(Id id) {
    Encoded<events::InstrumentDefined> defined;
    defined.instrumentId(id).tickSize(1).lotSize(1).minQty(1);
    Encoded<items::BookState> state;
    state.instrumentId(id).phase(TradingPhase::CONTINUOUS).lastPrice(100);
    return item(defined.message()) + item(state.message());
}

std::string bid(std::int64_t id, Quantity quantity) {
    Encoded<items::EntryChanged> out;
    out.instrumentId(1).entryId(id).side(Side::BUY).price(90).quantity(quantity);
    return item(out.message());
}

std::string newer(std::uint16_t since, const std::string& inner) {
    Encoded<items::NewerEvent> out;
    out.sinceVersion(since);
    return item(out.message(), inner);
}

struct Reader final : FeedListener {
    explicit Reader(const FeedConfig& config = {}) : market(config, *this) { snapshot(10, listed(1) + listed(2)); }

    void onDelisted(const Book& book) override { told += "delisted " + std::to_string(book.instrument().id) + ";"; }
    void onRestored(std::int64_t generation) override { told += "restored " + std::to_string(generation) + ";"; }

    void update(Seq seq, const std::string& content, int part = 0, bool isLast = true) {
        Encoded<items::FeedPacket> out;
        out.packetSeq(seq).part(part).last(isLast ? 1 : 0);
        std::string bytes = bytesOf(out.message()) + content;
        market.onPacket(viewOf(bytes));
    }

    void snapshot(Seq seq, const std::string& content) {
        market.beginSnapshot();
        update(seq, content);
    }

    bool rejects(Seq seq, const std::string& content) {
        return throws<ProtocolError>([&] { update(seq, content); });
    }
    const Level* best() const { return market.books().at(1).bestBid(); }

    std::string told;
    detail::Market market;
};

}  // namespace

TEST(shouldApplyOnlyWholeTransactions) {
    Reader reader;
    reader.update(11, bid(1, INT64_MAX), 0, false);
    check(reader.best() == nullptr);
    reader.update(12, bid(2, 7), 1);
    check(reader.best()->quantity() == INT64_MAX);
    reader.update(12, "");
    reader.update(13, bid(1, 2));
    check(reader.best()->quantity() == 9 && reader.best()->entries().front().id == 1);
    reader.update(14, bid(3, 1), 0, false);
    reader.snapshot(20, listed(1) + bid(4, 4));
    check(reader.best()->quantity() == 4 && reader.told == "delisted 2;");
}

TEST(shouldRejectGapsWrongChecksumsAndExcess) {
    Encoded<items::BookChecksum> ofEmptyBook;
    ofEmptyBook.instrumentId(1);
    Reader reader;
    reader.update(11, item(ofEmptyBook.message()));
    check(reader.rejects(12, bid(1, 1) + item(ofEmptyBook.message())) && !reader.market.isLive());
    check(Reader().rejects(12, bid(1, 1)) && Reader().rejects(11, "") && Reader().rejects(11, bid(1, 1) + "x"));
    check(Reader({{}, 3}).rejects(11, bid(1, 1) + bid(2, 1)));
}

TEST(shouldApplyANewerEventOrItsSubstitute) {
    Reader reader;
    reader.update(11, newer(3, bid(1, 1).substr(2)) + bid(2, 2) + newer(9, bid(3, 4).substr(2)) + bid(4, 8) +
                          newer(3, "") + bid(5, 16));
    check(reader.best()->quantity() == 9);
    Encoded<events::InstrumentDelisted> delisted;
    delisted.instrumentId(1);
    reader.update(12, item(delisted.message()) + bid(1, 0) + bid(4, 0));
    check(reader.told == "delisted 1;" && reader.market.books().size() == 1);
}

TEST(shouldGoBackOnlyAfterARestore) {
    Reader reader;
    check(throws<ProtocolError>([&] { reader.snapshot(9, listed(1)); }));
    Encoded<events::ExchangeRestored> restored;
    restored.generation(5);
    reader.snapshot(3, listed(1) + listed(2) + item(restored.message()));
    check(reader.told == "restored 5;" && reader.market.isLive());
    check(throws<ProtocolError>([&] { reader.snapshot(99, listed(1)); }));
}

TEST(shouldRefuseTheSnapshotOfAnOldSite) {
    Reader reader;
    Encoded<events::SiteStateChanged> site;
    site.takeoverId(5).siteState(events::SiteState::CLOSED);
    reader.snapshot(20, listed(1) + item(site.message()));
    check(reader.market.takeoverId() == 5);
    site.siteState(events::SiteState::RETIRED);
    check(throws<ProtocolError>([&] { reader.snapshot(99, listed(1) + item(site.message())); }));
}

TEST(shouldRecoverFromAnyDamagedPacket) {
    forSeeds([](Dice& dice) {
        Reader reader;
        for (Seq seq = 11; seq < 30; ++seq) {
            std::string content = bid(1, 0) + newer(3, bid(2, 1).substr(2)) + bid(3, 1) + listed(3);
            content[dice.below(content.size())] = static_cast<char>(dice.below(256));
            const bool isRejected = reader.rejects(seq, content);
            check(isRejected != reader.market.isLive());
            reader.snapshot(seq, listed(1) + bid(1, 5));
            check(reader.market.books().size() == 1 && reader.best()->quantity() == 5);
        }
    });
}

TEST(shouldKeepTheExampleWithinItsPositionLimit) {
    forSeeds([](Dice& dice) {
        const Reader reader;
        example::Quoter quoter({10, 25, 1, ABSENT});
        auto& resting = quoter.resting(Side::BUY);
        Quantity position = 0;
        for (int i = 0; i < 300; ++i) {
            const auto quote = quoter.next(1, &reader.market.books().at(1), position);
            const Quantity filledMeanwhile = std::min(resting.open, static_cast<Quantity>(dice.below(12)));
            resting.open -= filledMeanwhile;
            position += filledMeanwhile;
            if (quote) {
                resting = {quote->bidPx, quote->bidQty};
                quoter.resting(Side::SELL) = {quote->askPx, quote->askQty};
            }
        }
        check(position == 25);
    });
}

}  // namespace tallystick::test
