#pragma once

#include <vector>

#include "check.h"
#include "tallystick/session.h"

namespace tallystick::test {

inline std::string bytesOf(const Message& message) {
    return {message.data(), message.size()};
}

inline Message viewOf(std::string& bytes) {
    return {bytes.data(), bytes.size()};
}

/// Records a session's callbacks, and checks that each report comes once and in order.
struct Recorder : SessionListener {
    void onEstablished() override { firstLogonAt = logons++ == 0 ? nextReport : firstLogonAt; }
    void onMessageReject(entry::MessageReject& /*reject*/) override { ++rejects; }
    void onDisconnected(const std::string& why) override { failures += why + "\n"; }

    void onReport(const entry::ReportHeader& header, const Message& /*report*/) override {
        check(nextReport == 0 || header.reportSeq() == nextReport);
        nextReport = header.reportSeq() + 1;
    }

    void onReportsLost(Seq from, Seq to) override {
        check((nextReport == 0 || from == nextReport) && to > from);
        nextReport = to;
        lost += to - from;
        for (; from < to && to != doubtedBelow; ++from) {
            harmless.push_back(from);
        }
    }

    void onFillsMayBeLost(Seq from, Seq to) override {
        check(nextReport == 0 || from == nextReport);
        doubtedBelow = to;
    }

    void onGivenUp(const GivenUp& command) override {
        givenUpReason = command.reason;
        for (std::size_t i = 0; i < command.orders.count; ++i) {
            givenUp.push_back(command.orders.clOrdIds[i]);
        }
    }

    int logons = 0;
    Seq nextReport = 0;
    /// The next report at the first onEstablished.
    Seq firstLogonAt = 0;
    Seq lost = 0;
    Seq doubtedBelow = 0;
    /// The lost numbers that were not said to include fills.
    std::vector<Seq> harmless;
    int rejects = 0;
    std::string failures;
    std::vector<std::int64_t> givenUp;
    RejectReason::Value givenUpReason = RejectReason::NONE;
};

}  // namespace tallystick::test
