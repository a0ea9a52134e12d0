#include <org_tallystick_codecs_entry/NewAlert.h>

#include <iostream>

#include "live_client.h"

namespace tallystick::test {

namespace {

constexpr std::int64_t YEAR_2200_NS = 7'258'118'400'000'000'000;

/// Its orders are checked in the event stream, by CppClientTest.
struct Tour final : LiveClient {
    using LiveClient::LiveClient;

    void onExecutionReport(entry::ExecutionReport& report) override {
        if (report.execType() == ExecType::ORDER_STATUS) {
            statusText = report.terms().getClOrdTextAsString();
        }
    }
    void onTrade(const Book& /*book*/, const items::PublicTrade& trade) override { traded += trade.quantity(); }
    void done(const Sent& sent) {
        check(sent.status == Sent::Status::OK);
        settle();
    }

    void sendOrders() {
        std::int64_t id = 0;
        session.beginBundle();
        for (Order order :
             {buy(100).limit(9900),
              sell(100).limit(10100).goodTillCancel().shortSale().selfTrade(SelfTradePrevention::NONE, 4),
              buy(1).market(),
              buy(2).marketToLimit(),
              buy(3).limit(10100).immediateOrCancel(),
              buy(4).limit(10100).fillOrKill(),
              buy(5).limit(10100).atLeast(2),
              buy(50).limit(9800).display(10).postOnly(),
              buy(9).limit(9700).goodTill(YEAR_2200_NS),
              buy(10).stop(11000),
              buy(11).stop(11000).limit(11100),
              sell(12).trailingStop(500, TrailUnit::BASIS_POINTS),
              buy(13).pegged(PegType::BID).offset(-2).limit(9950),
              buy(14).when(9000).limit(9001),
              sell(15).whenAtOrAbove(12000).offset(3),
              buy(16).whenAtOrBelow(9000).limit(8999),
              buy(17).limit(9600).atTheOpening(),
              buy(18).market().atTheClose(),
              buy(19).limit(9500).text("mine").algo(77),
              buy(20).limit(10100).selfTrade(SelfTradePrevention::CANCEL_AGGRESSOR, 4).immediateOrCancel(),
              sell(21).stop(9000).reduceOnly().onMark()}) {
            check(session.send(order.id(++id)).status == Sent::Status::OK);
        }
        done(session.sendPair(sell(5).limit(10500).id(30), sell(5).stop(9000).id(31)));
        const auto sendWithLeg = [&] {
            return session.sendPair(buy(5).limit(9400).id(32), sell(5).limit(10600).id(33).algo(8),
                                    Link::ONE_TRIGGERS_OTHER);
        };
        check(sendWithLeg().status == Sent::Status::BACK_PRESSURED);
        settle();
        done(sendWithLeg());
        done(session.sendBracket(buy(6).limit(9300).id(34), sell(6).limit(10700).id(35).day(),
                                 sell(6).stop(9100).id(36), Link::ONE_REDUCES_OTHER));
        check(throws<std::invalid_argument>([&] {
            return session.sendBracket(buy(1).market().reduceOnly(), sell(1).limit(10700), sell(1).stop(9100));
        }));
        const Quote quote{instrument, 9890, 7, 10110, 8};
        done(session.massQuote({account, &quote, 1, true, false, 40}));
    }

    void sendChanges() {
        done(session.replace({account, instrument, 1}, {9901, 90}));
        Replacement stop;
        stop.stopPx = 11500;
        stop.clOrdId = 50;
        stop.clOrdText = "moved";
        done(session.replace({account, instrument, 10}, stop));
        done(session.reduce({account, instrument, 1}, 5));
        done(session.status({account, instrument, 19}));
        done(session.cancel(OrderRef::byText(account, instrument, "mine")));
        done(session.cancel({account, instrument, 9}));
        const std::int64_t id = 8;
        done(session.massCancel({account, NO_ID, Side::NULL_VALUE, NO_ID, OrderIdKind::CL_ORD_ID, &id, 1}));
    }

    std::string statusText;
    Quantity traded = 0;
};

bool isRefused(const SessionConfig& config, const char* why) {
    LiveClient client(config);
    return contains(client.awaitEnd().text, why) && client.logons == 0;
}

}  // namespace

TEST(liveTour) {
    Tour tour(liveConfig("tour"));
    tour.start();
    tour.sendOrders();
    tour.sendChanges();
    check(tour.statusText == "mine");
    const Book& book = *tour.feed.book("ABC");
    tour.await([&] { return book.bestBid() != nullptr && book.bestBid()->quantity() == 85; });
    check(tour.traded == 15 && book.lastPrice() == 10100 && book.instrument().priceDecimals == 2);
    // Its snapshot has the exchange's checksum.
    LiveClient late(liveConfig("late"));
    late.start();
    tour.await([&] {
        late.work();
        return late.feed.book("ABC")->checksum() == book.checksum();
    });

    Encoded<entry::NewAlert> alert;
    alert.accountId(tour.account).instrumentId(tour.instrument).price(20000).condition(PriceCondition::AT_OR_ABOVE);
    tour.done(tour.session.sendRaw(alert.message(99)));
    check(tour.givenUpReason == RejectReason::UNSUPPORTED_VERSION);
    tour.done(tour.session.sendRaw(alert.message()));
    check(tour.session.massCancel({}).status == Sent::Status::OK);
    tour.session.close();
    check(tour.awaitEnd().cause == Ending::Cause::FINISHED);
}

TEST(liveSessionIsTakenOverAndResumed) {
    SessionConfig config = liveConfig("twice");
    LiveClient first(config);
    first.start();
    config.resume = first.session.resumePoint();
    config.resume.nextReportSeq = 1;
    config.gateway.clusterId = first.session.clusterId();
    LiveClient second(config);
    second.await([&] { return second.nextReport == first.nextReport; });
    check(first.awaitEnd().cause == Ending::Cause::SUPERSEDED);
    ++config.resume.sessionId;
    check(isRefused(config, "removed"));
}

TEST(liveSessionChecksItsPeer) {
    const SessionConfig good = liveConfig("refused");
    SessionConfig config = good;
    config.gateway.tlsCa = variable("OTHER_CA");
    check(isRefused(config, "not trusted"));
    config = good;
    // The loopback address, by a name that the certificate lacks.
    config.gateway.url = "tls://127.1" + good.gateway.url.substr(good.gateway.url.rfind(':'));
    check(isRefused(config, "mismatch"));
    config = good;
    config.gateway.url.replace(0, 3, "tcp");
    check(isRefused(config, "NOT_TLS"));
    config = good;
    config.gateway.clusterId = 12345;
    check(isRefused(config, "serves cluster"));
    config = good;
    config.keyFile = variable("OTHER_KEY");
    check(isRefused(config, "LOGON_REJECTED"));
    config.keyFile = good.gateway.tlsCa;
    check(throws<std::invalid_argument>([&] { return LiveClient(config); }));
}

TEST(liveSessionAllocatesNothingForAnOrder) {
    SessionConfig config = liveConfig("frugal");
    // A change of gateway would allocate.
    config.gateway.timeout = std::chrono::minutes(1);
    LiveClient client(config);
    client.start();
    constexpr int ROUNDS = 20;
    for (const int together : {1, 50}) {
        const Allocations before = allocations();
        for (int round = 0; round < ROUNDS; ++round) {
            client.session.beginBundle();
            for (int i = 0; i < together; ++i) {
                check(client.session.send(client.buy(1).limit(1).immediateOrCancel().algo(round % 2 == 0 ? ABSENT : 1))
                          .status == Sent::Status::OK);
            }
            until([&] {
                if (client.session.poll() == 0) {
                    waitFor(std::chrono::milliseconds(1), client.session);
                }
                return client.session.unacknowledged() == 0;
            });
        }
        check(before.ofNew > 0 && allocations().ofNew == before.ofNew);
        std::cout << ROUNDS << " times " << together << " orders and their reports: no operator new, "
                  << allocations().ofOpenSsl - before.ofOpenSsl << " allocations in OpenSSL\n";
    }
}

}  // namespace tallystick::test
