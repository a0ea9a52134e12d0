#include "desk.h"

namespace tallystick::test {

namespace {

using BadPoint = Ending::BadPoint;

SessionConfig restartingFrom(const std::optional<RestartPoint>& point, bool cancelsOnExit = false) {
    SessionConfig config;
    config.name = "desk";
    config.restartFrom = point;
    config.cancelOnExit = cancelsOnExit;
    return config;
}

/// A program has seen `seen` reports, and the exchange has made ten more. Cases change either, and then restart.
struct Crash {
    explicit Crash(Seq seen = 3) : point{"FIRM", "desk", 9, 0, 0, 7, seen + 1, seen * 32, seen + 1000} {
        exchange.fillUnseen(static_cast<std::size_t>(seen) + 10);
    }

    /// Leaves only the last two reports in the ring.
    Crash& evicted(Seq historyFrom) {
        exchange.ring = 2;
        exchange.historyFrom = historyFrom;
        return *this;
    }

    Crash& restored() {
        exchange.generation = 5;
        return *this;
    }

    Crash& with(void (*change)(Crash&)) {
        change(*this);
        return *this;
    }

    bool isRejectedAs(BadPoint fault) const {
        Desk desk(restartingFrom(point), exchange);
        desk.settle();
        return desk.hasEnded(Ending::Cause::REJECTED) && desk.dialog.ending()->badPoint == fault &&
               desk.told.logons == 0 && desk.told.nextReport == point.nextReportSeq &&
               desk.dialog.restartPoint()->toString() == point.toString();
    }

    /// Whether the restart succeeds, with so many reports lost in all, and in ranges that cannot hide fills.
    bool catchesUp(Seq lost = 0, std::size_t harmless = 0) const {
        Desk desk(restartingFrom(point), exchange);
        desk.settle();
        const RestartPoint& reached = *desk.dialog.restartPoint();
        return desk.told.firstLogonAt == exchange.nextReport() && reached.nextReportSeq == exchange.nextReport() &&
               reached.generation == exchange.generation && reached.clusterId == 9 && desk.told.lost == lost &&
               desk.told.harmless.size() == harmless;
    }

    RestartPoint point;
    LossyExchange exchange;
};

void stepThroughFailures(Desk& desk, Dice& dice) {
    if (dice.oneIn(30)) {
        desk.reconnect();
    } else if (dice.oneIn(30)) {
        desk.exchange.inbound.clear();
        desk.exchange.outbound.clear();
        desk.dialog.onNewLeader();
    }
    desk.exchange.fillUnseen(dice.oneIn(20) ? 1 : 0);
    desk.step(dice.below(4), dice.below(12));
    if (const Ending* ending = desk.dialog.ending()) {
        throw std::logic_error(ending->text);
    }
}

void checkLosses(const Recorder& told, Seq historyFrom) {
    check(historyFrom > 1 || told.doubtedBelow == 0);
    for (const Seq seq : told.harmless) {
        check(seq % 5 == 0 && seq >= historyFrom);
    }
}

}  // namespace

TEST(shouldDeliverWhatEachCrashMissedBeforeTakingCommands) {
    forSeeds([](Dice& dice) {
        LossyExchange exchange;
        exchange.dice = dice;
        exchange.lossRate = 4 + dice.below(20);
        exchange.ring = dice.oneIn(3) ? 1000 : 3;
        const bool cancelsOnExit = dice.oneIn(2);
        RestartPoint point{"FIRM", "desk", 9, 0, 0, 7};
        for (int run = 0; run < 8; ++run) {
            exchange.fillUnseen(dice.below(20));
            exchange.historyFrom = dice.oneIn(4) ? exchange.nextReport() - 5 : 1;
            Desk desk(restartingFrom(point, cancelsOnExit), exchange);
            const bool diesEarly = dice.oneIn(3);
            for (auto left = diesEarly ? dice.below(40) : 100'000; left > 0 && desk.told.logons == 0; --left) {
                check(desk.order().status == Sent::Status::NOT_ESTABLISHED);
                stepThroughFailures(desk, dice);
            }
            if (!diesEarly) {
                check(desk.told.firstLogonAt >= exchange.nextReport());
                check(!cancelsOnExit || desk.nextClientSeq() == 1 ||
                      desk.exchange.cancelledBelow == desk.nextClientSeq());
            }
            for (auto left = dice.below(20); left > 0; --left) {
                static_cast<void>(desk.order());
                stepThroughFailures(desk, dice);
            }
            point = RestartPoint::parse(desk.dialog.restartPoint()->toString());
            check(point.nextReportSeq == desk.told.nextReport);
            checkLosses(desk.told, exchange.historyFrom);
            exchange = desk.exchange;
        }
    });
}

TEST(shouldSayWhyARestartPointIsRejected) {
    check(Crash().with([](Crash& it) { it.point.clusterId = 8; }).isRejectedAs(BadPoint::OTHER_EXCHANGE));
    check(Crash().with([](Crash& it) { ++it.point.logPosition; }).isRejectedAs(BadPoint::OTHER_EXCHANGE));
    check(Crash().evicted(1).with([](Crash& it) { ++it.point.timeNs; }).isRejectedAs(BadPoint::OTHER_EXCHANGE));
    check(Crash().with([](Crash& it) { it.point.participant = "X"; }).isRejectedAs(BadPoint::OTHER_SESSION));
    check(Crash().with([](Crash& it) { it.point.sessionName = "x"; }).isRejectedAs(BadPoint::OTHER_SESSION));
    check(Crash().with([](Crash& it) { ++it.exchange.sessionId; }).isRejectedAs(BadPoint::OTHER_SESSION));
    check(Crash()
              .restored()
              .with([](Crash& it) { it.exchange.site.takeoverId = 1; })
              .isRejectedAs(BadPoint::BEFORE_TAKEOVER));
    const auto beyond = [](Crash& it) { it.point.nextReportSeq = 15; };
    check(Crash().with(beyond).isRejectedAs(BadPoint::FUTURE));
    check(Crash().with(beyond).with([](Crash& it) { it.point.generation = 5; }).isRejectedAs(BadPoint::FUTURE));
    check(Crash().restored().with(beyond).isRejectedAs(BadPoint::LOST_IN_RESTORE));
}

TEST(shouldRestartAfterARestoreOnlyIfTheBackupHadAllThatWasSeen) {
    constexpr auto LOST = BadPoint::LOST_IN_RESTORE;
    check(Crash().restored().with([](Crash& it) { it.exchange.divergesAt = 4; }).catchesUp());
    check(Crash().restored().with([](Crash& it) { it.exchange.divergesAt = 3; }).isRejectedAs(LOST));
    check(Crash().restored().with([](Crash& it) { ++it.exchange.sessionId; }).isRejectedAs(LOST));
    check(Crash().restored().with([](Crash& it) { it.point.logPosition = 0; }).isRejectedAs(LOST));
    check(Crash(0).restored().catchesUp());
    check(Crash().restored().evicted(1).catchesUp(2, 2));
    check(Crash().restored().evicted(4).isRejectedAs(LOST));
    // No history has report 5, so it may be another run's.
    check(Crash(5).restored().evicted(1).isRejectedAs(LOST));
}

TEST(shouldTellLossesThatMayHideFillsFromSkippedNumbers) {
    check(Crash().with([](Crash& it) { it.point.clusterId = 0; }).catchesUp());
    check(Crash(4).evicted(5).catchesUp(2, 2));
    check(Crash().evicted(7).catchesUp(4, 1));
    check(Crash().evicted(99).catchesUp(8, 0));
    check(Crash().evicted(1).with([](Crash& it) { it.exchange.ackVersion = 3; }).catchesUp(2, 0));
}

TEST(shouldCancelAnEarlierRunsOrdersInAPreludeThatTheListenerDoesNotSee) {
    Desk first(restartingFrom({}, true));
    check(!first.dialog.restartPoint());
    first.settle();
    check(first.dialog.restartPoint()->toString() ==
          "restart-1 FIRM desk cluster=9 takeover=0 generation=0 session=7 next=1 log=0 time=0");
    check(first.exchange.endedToken == 0 && first.exchange.cancelsAtTerminate && first.order());
    first.settle();

    // The answer to Terminate is lost, late, or cut off with the connection.
    for (const int mishap : {0, 1, 2}) {
        Desk desk(restartingFrom({}, true), first.exchange);
        desk.step();
        desk.step();
        desk.step(mishap == 2 ? 0 : 1, 0);
        desk.exchange.fillUnseen(1);
        if (mishap == 0) {
            desk.exchange.outbound.clear();
        } else if (mishap == 1) {
            desk.dialog.onNewLeader();
        } else {
            desk.exchange.inbound.clear();
            desk.reconnect();
        }
        desk.settle();
        check(desk.exchange.cancelledBelow == 2 && desk.dialog.isEstablished() && desk.exchange.cancelsAtTerminate);
        check(desk.told.logons == 1 && desk.told.nextReport == 0 && desk.told.rejects == 0);
    }
}

TEST(shouldRejectSettingsThatContradictARestart) {
    const auto isRejected = [](const char* text, void (*change)(SessionConfig&)) {
        SessionConfig config = restartingFrom(Crash().point, true);
        change(config);
        try {
            Recorder listener;
            const Session session(config, listener);
        } catch (const std::invalid_argument& e) {
            return contains(e.what(), text);
        }
        return false;
    };
    check(isRejected("resume", [](SessionConfig& it) { it.resume.nextReportSeq = 1; }));
    check(isRejected("at least 1", [](SessionConfig& it) { it.restartFrom->nextReportSeq = 0; }));
    check(isRejected("cancelOnExit", [](SessionConfig& it) { it.cancelWindow = Nanos(1); }));
    check(
        isRejected("cancelOnExit", [](SessionConfig& it) { it.cancelOnDisconnect = CancelOnDisconnect::DISCONNECT; }));
}

}  // namespace tallystick::test
