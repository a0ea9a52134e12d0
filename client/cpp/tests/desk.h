#pragma once

#include "lossy_exchange.h"

namespace tallystick::test {

/// A program's session layer and the exchange that it talks to, on one clock.
struct Desk final : Commands {
    /// The exchange of an earlier desk continues with what that desk has left in flight.
    explicit Desk(const SessionConfig& config = {}, LossyExchange earlier = {})
        : exchange(std::move(earlier)), dialog(config, exchange, told, config.restartFrom ? &history : nullptr) {
        told.nextReport = config.restartFrom ? config.restartFrom->nextReportSeq : 0;
        exchange.time += Nanos(10);
        reconnect();
    }

    Sent sendRaw(const Message& message) override { return dialog.submit(message, ABSENT); }
    Id sessionId() const override { return dialog.resumePoint().sessionId; }
    Seq nextClientSeq() const override { return dialog.outbox().endSeq(); }
    Sent order() { return send(Order::buy(1, 1, 1).limit(1).id(nextClientSeq())); }
    bool hasEnded(Ending::Cause cause) const { return dialog.ending() != nullptr && dialog.ending()->cause == cause; }

    // What the old connection has taken may still arrive, but its answers do not.
    void reconnect() {
        staleRequests = exchange.inbound.size();
        exchange.outbound.clear();
        dialog.onDisconnected("cut");
        dialog.onConnected(exchange.time.count() << 8, "FIRM", exchange.site);
    }

    void step(std::size_t requests = 100, std::size_t answers = 1000) {
        exchange.time += std::chrono::milliseconds(50);
        staleRequests = std::min(staleRequests, exchange.inbound.size());
        dialog.work();
        for (auto& queue = exchange.inbound; requests-- > 0 && !queue.empty(); queue.erase(queue.begin())) {
            exchange.receive(viewOf(queue[0]));
            if (staleRequests > 0) {
                --staleRequests;
                exchange.outbound.clear();
            }
        }
        for (auto& queue = exchange.outbound; answers-- > 0 && !queue.empty(); queue.erase(queue.begin())) {
            dialog.onMessage(viewOf(queue[0]));
        }
        dialog.recover();
    }

    void settle() {
        for (int i = 0; i < 50; ++i) {
            step();
        }
    }

    LossyExchange exchange;
    SlowHistory history{exchange};
    Recorder told;
    detail::Dialog dialog;
    std::size_t staleRequests = 0;
};

}  // namespace tallystick::test
