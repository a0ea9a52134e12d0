#include "desk.h"

namespace tallystick::test {

namespace {

void tradeThroughLosses(Desk& desk, Dice& dice) {
    for (int steps = 0; desk.nextClientSeq() < 100; ++steps) {
        check(steps < 100'000);
        for (auto left = dice.below(4); left > 0; --left) {
            static_cast<void>(dice.oneIn(4) ? desk.cancel({1, 1, 1}) : desk.order());
        }
        if (dice.oneIn(40)) {
            desk.reconnect();
        } else if (dice.oneIn(40)) {
            desk.exchange.inbound.clear();
            desk.dialog.onNewLeader();
        }
        desk.step(dice.below(4), dice.below(12));
    }
    desk.dialog.close();
    for (int steps = 0; !desk.hasEnded(Ending::Cause::FINISHED); ++steps) {
        check(steps < 100'000);
        desk.step();
    }
}

// One order is applied, and a second is lost while the exchange changes.
void checkNothingIsResent(Ending::Cause cause, void (*change)(LossyExchange&)) {
    Desk desk;
    desk.settle();
    check(desk.order().clientSeq == 1);
    desk.settle();
    check(desk.order().clientSeq == 2);
    change(desk.exchange);
    const auto before = desk.exchange.applied.size();
    desk.reconnect();
    desk.settle();
    check(desk.hasEnded(cause) && desk.exchange.applied.size() == before);
}

}  // namespace

TEST(shouldApplyOrGiveUpEachCommandOnceDespiteLosses) {
    forSeeds([](Dice& dice) {
        SessionConfig config;
        config.maxUnacknowledged = 1 + dice.below(32);
        const bool givesUp = dice.oneIn(2);
        const bool forgets = dice.oneIn(3);
        config.maxAge = givesUp ? std::chrono::milliseconds(100 * dice.below(10)) : Nanos::max();
        Desk desk(config);
        desk.exchange.dice = dice;
        desk.exchange.lossRate = 3 + dice.below(20);
        desk.exchange.ring = forgets ? 3 : 1000;
        tradeThroughLosses(desk, dice);
        const auto& applied = desk.exchange.applied;
        const auto& givenUp = desk.told.givenUp;
        for (Seq seq = 1; seq < desk.nextClientSeq(); ++seq) {
            check(std::count(applied.begin(), applied.end(), seq) + std::count(givenUp.begin(), givenUp.end(), seq) ==
                  1);
        }
        check(applied.empty() || desk.told.nextReport == desk.exchange.nextReport());
        check((givesUp || givenUp.empty()) && (forgets || desk.told.lost == 0));
    });
}

TEST(shouldResendNothingIntoAnotherHistory) {
    checkNothingIsResent(Ending::Cause::RESTORED, [](LossyExchange& it) { it.generation = 5; });
    checkNothingIsResent(Ending::Cause::DIVERGED, [](LossyExchange& it) { ++it.sessionId; });
    checkNothingIsResent(Ending::Cause::DIVERGED, [](LossyExchange& it) { it.expected = 1; });
    checkNothingIsResent(Ending::Cause::DIVERGED, [](LossyExchange& it) { it.applied.clear(); });
    checkNothingIsResent(Ending::Cause::SUPERSEDED, [](LossyExchange& it) { it.expected = 4; });
    checkNothingIsResent(Ending::Cause::SUPERSEDED, [](LossyExchange& it) { it.attachId = Seq{1} << 60; });
}

TEST(shouldOvertakeAWrongClockButNeverReattachWhenSuperseded) {
    Desk desk;
    desk.exchange.attachId = Seq{1} << 60;
    desk.settle();
    check(desk.dialog.isEstablished());
    desk.exchange.reject(RejectReason::SUPERSEDED);
    desk.step();
    desk.reconnect();
    desk.dialog.work();
    check(desk.hasEnded(Ending::Cause::SUPERSEDED) && desk.exchange.inbound.empty());
    check(desk.order().status == Sent::Status::CLOSED);
}

TEST(shouldGiveUpAnOldOrderButNotTheCancelBehindIt) {
    SessionConfig config;
    config.maxAge = Nanos(0);
    Desk desk(config);
    desk.settle();
    check(desk.order() && desk.cancel({1, 1, 9}));
    desk.reconnect();
    desk.settle();
    check(desk.told.givenUp == std::vector<Seq>{1} && desk.exchange.applied == std::vector<Seq>{2});
}

TEST(shouldResendAnOrderForThirtySecondsByDefault) {
    Desk desk;
    desk.settle();
    check(static_cast<bool>(desk.order()));
    desk.exchange.time += std::chrono::seconds(2);
    check(static_cast<bool>(desk.order()));
    desk.exchange.time += std::chrono::seconds(29);
    desk.reconnect();
    desk.settle();
    check(desk.told.givenUp == std::vector<Seq>{1} && desk.exchange.applied == std::vector<Seq>{2});
}

TEST(shouldSkipWhatTheRulesLack) {
    Desk desk;
    desk.exchange.unsupportedTemplate = 34;
    desk.settle();
    const Quote ask{1, ABSENT, 0, 5, 5};
    check(desk.order() && desk.massQuote({1, &ask, 1, false, false, 50}) && desk.order());
    desk.settle();
    check(desk.told.givenUp == std::vector<Seq>{51} && desk.exchange.applied == std::vector<Seq>{1, 3});
    check(desk.told.givenUpReason == RejectReason::UNSUPPORTED_RULES && desk.told.logons == 1);
}

TEST(shouldKeepAReserveForCancelsAndBundleWhatIsReady) {
    SessionConfig config;
    config.maxUnacknowledged = 2;
    Desk desk(config);
    check(desk.order().status == Sent::Status::NOT_ESTABLISHED);
    desk.settle();
    check(throws<std::invalid_argument>([&] { return desk.send(Order::buy(1, 1, 1)); }));
    check(throws<std::invalid_argument>([&] { return desk.cancel(OrderRef::byText(1, 1, std::string(37, 'x'))); }));
    check(desk.order() && desk.order() && desk.order().status == Sent::Status::WINDOW_FULL);
    check(desk.cancel({1, 1, 1}) && !desk.cancel({1, 1, 2}));
    check(desk.massCancel({}).clientSeq == 4 && !desk.massCancel({}));
    desk.dialog.flush();
    check(desk.exchange.inbound.size() == 1 && viewOf(desk.exchange.inbound[0]).as<entry::Bundle>().count() == 4);
}

TEST(shouldCountEachQuoteSideAgainstTheWindow) {
    Desk desk;
    desk.settle();
    const std::vector<Quote> quotes(MAX_QUOTES, {1, 4, 1, 5, 1});
    while (desk.massQuote({1, quotes.data(), quotes.size()})) {
    }
    check(desk.dialog.outbox().size() == 11);
}

TEST(shouldReadUnknownValuesAndMissingPartsAsAbsent) {
    struct : SessionListener {
        void onExecutionReport(entry::ExecutionReport& report) override {
            check(report.rejectReason() == RejectReason::NULL_VALUE && report.fee() == ABSENT &&
                  report.selfTrade() == 0);
            check(report.terms().stopPx() == ABSENT && report.refusal().assetId() == NO_ID &&
                  report.taggedTerms().count() == 0);
            throw std::range_error("the listener's own");
        }
    } listener;
    detail::Reports reports;
    Encoded<entry::ExecutionReport> out;
    out.rejectReason(static_cast<RejectReason::Value>(250));
    Seq next = 1;
    const auto deliver = [&](std::uint16_t block) {
        entry::MessageHeader(out.buffer(), HEADER_BYTES).blockLength(block);
        reports.deliver(listener, {out.buffer(), HEADER_BYTES + block}, [&] { ++next; });
    };
    check(throws<ProtocolError>([&] { deliver(entry::ExecutionReport::termsEncodingOffset() - 1); }) && next == 1);
    check(throws<std::range_error>([&] { deliver(entry::ExecutionReport::termsEncodingOffset()); }) && next == 2);
}

TEST(shouldFindTheEntryIdBehindTheFieldsOfEachVersion) {
    struct : SessionListener {
        void onExecutionReport(entry::ExecutionReport& report) override {
            check(report.taggedTerms().count() == 0);
            found = entryId(report);
            check(report.terms().stopPx() != 38 && report.refusal().limitValue() != 38);
        }
        std::int64_t found = 0;
    } listener;
    detail::Reports reports;
    std::uint16_t version = 0;
    for (const std::size_t offset : {133U, 296U, 342U}) {
        for (const std::size_t block : {offset + 8, offset}) {
            Encoded<entry::ExecutionReport> out;
            entry::MessageHeader(out.buffer(), HEADER_BYTES)
                .blockLength(static_cast<std::uint16_t>(block))
                .version(version);
            out.buffer()[HEADER_BYTES + offset] = 38;
            const Message report(out.buffer(), HEADER_BYTES + block + 4);
            reports.deliver(listener, report, [] {});
            check(listener.found == (block == offset ? ABSENT : 38));
            check(listener.found == entryId(report.as<entry::ExecutionReport>()));
        }
        ++version;
    }
}

}  // namespace tallystick::test
