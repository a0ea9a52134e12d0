#include <unistd.h>

#include <fstream>
#include <iostream>

#include "live_client.h"

namespace tallystick::test {

namespace {

/// The C++ trader of BinaryKillsTest. It answers each line of its input with one line.
struct Load final : LiveClient {
    using LiveClient::LiveClient;

    void onExecutionReport(entry::ExecutionReport& report) override {
        reports << report.clOrdId() << ' ' << report.execType() << ' ' << report.cumQty() << ' ' << report.leavesQty()
                << '\n';
    }

    bool sendUpTo(std::int64_t last) {
        for (; sent < last; ++sent) {
            const Quantity size = 1 + sent % 5;
            Order order = sent % 2 == 0 ? buy(size).limit(9992 + sent % 13) : sell(size).limit(10008 - sent % 11);
            if (!session.send(order.id(sent + 1))) {
                return false;
            }
        }
        return true;
    }

    void printBook() const {
        const Book& book = *feed.book("ABC");
        for (const auto* side : {&book.bids(), &book.asks()}) {
            for (const auto& [price, level] : *side) {
                for (const BookEntry& each : level.entries()) {
                    std::cout << price << ':' << each.id << ':' << each.quantity << ' ';
                }
            }
            std::cout << '|';
        }
    }

    void obey(const std::string& command, std::int64_t number) {
        if (command == "send") {
            await([&] {
                session.beginBundle();
                return sendUpTo(number);
            });
            settle();
            std::cout << session.gateway();
        } else if (command == "burst") {
            sendUpTo(number);
            std::cout << session.unacknowledged();
        } else if (command == "book") {
            await([&] { return feed.isLive(); });
            printBook();
        } else {
            check(lost == 0 && givenUp.empty());
            reports.flush();
            std::cout << logons;
        }
        std::cout << std::endl;
    }

    std::ofstream reports{variable("REPORTS")};
    std::int64_t sent = 0;
};

}  // namespace

TEST(liveLoad) {
    SessionConfig config = liveConfig("load");
    config.cancelOnDisconnect = CancelOnDisconnect::DISCONNECT;
    config.cancelWindow = std::chrono::seconds(std::stoi(variable("CANCEL_WINDOW")));
    Load load(config);
    load.start();
    std::string command;
    for (std::int64_t number = 0;; load.obey(command, number)) {
        // A burst stays unread until the kill.
        for (pollfd input{STDIN_FILENO, POLLIN, 0}; command != "burst" && poll(&input, 1, 0) == 0;) {
            load.work();
        }
        if (!(std::cin >> command >> number)) {
            return;
        }
    }
}

}  // namespace tallystick::test
