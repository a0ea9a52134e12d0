#include <iostream>

#include "live_client.h"

namespace tallystick::test {

namespace {

/// The C++ trader of RecoveryTest. It answers each line of its input with one line, and reads reports only meanwhile.
struct Seller final : Recorder {
    explicit Seller(const SessionConfig& config) : session(config, *this) { nextReport = config.resume.nextReportSeq; }

    // Each order ends once, and the oldest first.
    void onExecutionReport(entry::ExecutionReport& report) override {
        if (report.leavesQty() == 0) {
            check(report.clOrdId() > lastEnded);
            lastEnded = report.clOrdId();
            ++(report.execType() == ExecType::TRADE ? fills : cancels);
        }
    }

    template <class Condition>
    void await(Condition holds) {
        until([&] {
            if (session.poll() == 0) {
                waitFor(std::chrono::milliseconds(1), session);
            }
            check(session.ending() == nullptr);
            return holds();
        });
    }

    void rest(std::int64_t count) {
        const Id account = std::stoi(variable("ACCOUNT"));
        const Id instrument = std::stoi(variable("INSTRUMENT"));
        await([&] {
            session.beginBundle();
            while (count > 0 && session.send(Order::sell(account, instrument, 1).limit(100))) {
                --count;
            }
            return count == 0 && session.unacknowledged() == 0;
        });
    }

    void obey(const std::string& command, std::int64_t number) {
        if (command == "rest") {
            rest(number);
        } else if (command == "cancel") {
            await([&] { return static_cast<bool>(session.massCancel({})); });
        } else {
            await([&] { return session.isEstablished() && fills + cancels + lost >= number; });
        }
        std::cout << session.resumePoint().nextReportSeq << ' ' << fills << ' ' << cancels << ' ' << lost << std::endl;
    }

    Session session;
    std::int64_t lastEnded = 0;
    std::int64_t fills = 0;
    std::int64_t cancels = 0;
};

}  // namespace

TEST(liveRecovery) {
    SessionConfig config = liveConfig(variable("SESSION"));
    config.resume.nextReportSeq = std::stoll(variable("FROM_REPORT"));
    config.maxUnacknowledged = std::stoul(variable("WINDOW"));
    if (variable("CANCEL_ON_DISCONNECT") == "true") {
        config.cancelOnDisconnect = CancelOnDisconnect::DISCONNECT;
    }
    Seller seller(config);
    std::string command;
    for (std::int64_t number = 0; std::cin >> command >> number;) {
        seller.obey(command, number);
    }
}

// The first reports of the session "desk" have left the ring, and the gateway's feed process is down.
TEST(liveRestartWithoutAnAnswer) {
    SessionConfig config = liveConfig("desk");
    {
        Seller first(config);
        first.await([&] { return first.session.isEstablished(); });
        config.restartFrom = first.session.restartPoint();
    }
    config.restartFrom.value().nextReportSeq = 1;
    config.recoveryTimeout = std::chrono::milliseconds(500);
    Seller second(config);
    until([&] {
        second.session.poll();
        return second.session.ending() != nullptr || second.session.isEstablished();
    });
    const Ending* ending = second.session.ending();
    check(ending != nullptr && ending->reason == RejectReason::HISTORY_LOST);
    check(second.lost == 0 && second.session.restartPoint().value().nextReportSeq == 1);
}

}  // namespace tallystick::test
