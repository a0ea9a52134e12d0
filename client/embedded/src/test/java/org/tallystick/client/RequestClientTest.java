package org.tallystick.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.tallystick.client.RequestOutcome.Status;
import org.tallystick.client.order.Listing;
import org.tallystick.client.protection.Block;
import org.tallystick.client.protection.Limit;
import org.tallystick.client.protection.Owner;
import org.tallystick.client.protection.ScheduledStep;
import org.tallystick.codecs.entry.AdminReportDecoder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.entry.ListedAccountDecoder;
import org.tallystick.codecs.entry.ListedBlockDecoder;
import org.tallystick.codecs.entry.ListedLimitDecoder;
import org.tallystick.codecs.entry.ListedStepDecoder;
import org.tallystick.codecs.entry.MassCancelReportDecoder;
import org.tallystick.codecs.entry.OrderMassCancelReportDecoder;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.LimitKind;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Scope;
import org.tallystick.codecs.types.TraderStatus;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.testing.Seeded;

/** Requests against the real engine, over a network and with clocks that the test controls. */
class RequestClientTest {
    private static final int ABC = 1;
    private static final long LARGE_RING = 1 << 20;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final SessionConfig CONFIG = SessionConfig.of("operator", "requests");

    private LossyVenue venue;
    private ExchangeConnection connection;
    private ExchangeSession session;
    private RequestClient client;

    /** The clock of the deadlines, which moves only when a test moves it. */
    private long nowNs;

    @Test
    void shouldGiveAnOrderAllReportsOfItsTransaction() {
        open();
        venue.other.order(ABC).sell(3).limit(100).send();
        venue.other.order(ABC).sell(4).limit(101).send();

        RequestOutcome outcome = request(() -> buy(10, 101));

        assertEquals(Status.APPLIED, outcome.status());
        assertEquals(List.of(ExecType.NEW, ExecType.TRADE, ExecType.TRADE), execTypes(outcome));
        assertEquals(3, outcome.all(ExecutionReportDecoder::new).get(2).leavesQty());
        assertEquals(outcome.first(ExecutionReportDecoder::new).header().logPosition(), outcome.logPosition());
        assertEquals(2, session.nextClientSeq(), "finding the end takes no number");
    }

    @Test
    void shouldEndAtTheFirstReportWhereThatIsEnough() {
        open();
        venue.other.order(ABC).sell(3).limit(100).send();

        assertEquals(List.of(ExecType.NEW), execTypes(await(client.submit(() -> buy(10, 100), 1, true))));
    }

    @Test
    void shouldKeepTheReportsOfRequestsInFlightApart() {
        open();
        CompletableFuture<RequestOutcome> order = client.submit(() -> buy(1, 100));
        CompletableFuture<RequestOutcome> list = client.submit(session.listing().begin(ListKind.ACCOUNTS)::requestPage);
        CompletableFuture<RequestOutcome> close = client.submit(() -> session.tradingPhase(ABC, TradingPhase.CLOSED));

        assertEquals(List.of(ExecType.NEW), execTypes(await(order)));
        assertEquals(2, await(list).all(ListedAccountDecoder::new).size());
        assertEquals(1, await(list).first(ListEndDecoder::new).lastPage());
        assertEquals(Status.APPLIED, await(close).status());
        assertEquals(ABC, await(close).first(AdminReportDecoder::new).entityId());
        assertNull(await(close).first(ListEndDecoder::new));
    }

    @Test
    void shouldNameTheReasonOfEachKindOfRefusal() {
        open();

        assertRefused(
                RejectReason.UNKNOWN_INSTRUMENT,
                () -> session.order(7).buy(1).limit(1).send());
        assertRefused(RejectReason.UNKNOWN_ORDER, () -> session.cancel(1, 77, ExchangeCommands.ABSENT, ABC));
        assertRefused(RejectReason.UNKNOWN_ACCOUNT, () -> session.massCancel(9, 1, ABC, null));
        assertRefused(RejectReason.UNKNOWN_ALERT, () -> session.alert().cancel(5));
        assertRefused(RejectReason.DUPLICATE_ID, () -> session.defineAccount(1, 1, "again"));
    }

    @Test
    void shouldRefuseWhatTheRulesOfTheExchangeDoNotKnow() {
        open(1, LARGE_RING, 1, CONFIG);

        assertRefused(RejectReason.UNSUPPORTED_RULES, session.listing()::requestPage);
        assertEquals(Status.APPLIED, request(() -> buy(1, 100)).status());
    }

    @Test
    void shouldTellARepetitionFromAnotherUseOfItsKey() {
        open();
        LongSupplier keyed = () -> session.once(1, 2, 3, () -> buy(1, 100));

        assertEquals(Status.APPLIED, request(keyed).status());
        assertEquals(Status.REPEATED, request(keyed).status());
        assertRefused(RejectReason.REQUEST_KEY_REUSED, () -> session.once(1, 2, 4, () -> buy(1, 100)));
        assertEquals(1, liveOrders());
    }

    @Test
    void shouldWaitForAMassCancelThatTheTimerCompletes() {
        open();
        for (int i = 0; i < 5_000; i++) {
            pollUntil(() -> buy(1, 100) > 0);
        }
        CompletableFuture<RequestOutcome> massCancel = client.submit(() -> session.massCancel(1, 42, ABC, null));

        assertEquals(Status.APPLIED, request(() -> session.indicative(ABC)).status());
        assertFalse(massCancel.isDone(), "a later answer does not end it");
        pollUntil(() -> {
            venue.exchange.fireTimer();
            return massCancel.isDone();
        });
        assertEquals(
                5_000,
                await(massCancel).first(OrderMassCancelReportDecoder::new).totalAffectedOrders());
        assertEquals(List.of(), execTypes(await(massCancel)));
    }

    @Test
    void shouldApplyEachRequestOnceThroughLossesAndFailovers() {
        for (long seed : Seeded.seeds(40)) {
            open(seed, LARGE_RING, 2, CONFIG);
            venue.exchange.loss(0.1);
            List<CompletableFuture<RequestOutcome>> orders = new ArrayList<>();
            for (int round = 0; round < 6; round++) {
                for (int i = 0; i < 5; i++) {
                    long quantity = orders.size() + 1;
                    orders.add(client.submit(() -> buy(quantity, 100)));
                }
                poll();
                failOver(round % 2 == 0);
            }

            for (int i = 0; i < orders.size(); i++) {
                RequestOutcome outcome = await(orders.get(i));
                assertEquals(List.of(ExecType.NEW), execTypes(outcome), "seed " + seed);
                assertEquals(i + 1, outcome.first(ExecutionReportDecoder::new).orderQty(), "seed " + seed);
            }
            assertEquals(orders.size(), liveOrders(), "seed " + seed);
        }
    }

    private void failOver(boolean losesConnection) {
        if (losesConnection) {
            venue.exchange.disconnect();
            poll();
            venue.exchange.connect();
        } else {
            venue.exchange.loseLeader();
            poll();
            venue.exchange.newLeader();
        }
    }

    @Test
    void shouldFindTheAnswerThatDiedWithItsLeaderOrConnection() {
        open();
        for (boolean losesConnection : new boolean[] {false, true}) {
            CompletableFuture<RequestOutcome> order = client.submit(() -> buy(1, 100));
            client.work();
            venue.exchange.applyAndDropAnswers();
            failOver(losesConnection);

            assertEquals(List.of(ExecType.NEW), execTypes(await(order)));
        }
        assertEquals(2, liveOrders());
    }

    @Test
    void shouldGiveUpALostOrderThatIsTooOld() {
        open(1, LARGE_RING, 2, CONFIG.maxAge(Duration.ZERO));
        CompletableFuture<RequestOutcome> order = client.submit(() -> buy(1, 100));
        venue.exchange.dropIngress(client::work);

        assertEquals(Status.GIVEN_UP, await(order).status());
        assertEquals(0, liveOrders());
    }

    @Test
    void shouldGiveUpOnlyTheLostCommandThatHasAMaximumAge() {
        open();
        CompletableFuture<RequestOutcome> halt = client.submit(() -> session.tradingPhase(ABC, TradingPhase.HALTED));
        CompletableFuture<RequestOutcome> order = client.submit(() -> buy(1, 100));
        venue.exchange.dropIngress(client::work);
        session.giveUpAfter(session.nextClientSeq() - 2, Duration.ZERO);

        assertEquals(Status.GIVEN_UP, await(halt).status());
        assertEquals(List.of(ExecType.NEW), execTypes(await(order)));
    }

    @Test
    void shouldNotResendAnAbandonedCommand() {
        open();
        CompletableFuture<RequestOutcome> halt = client.submit(() -> session.tradingPhase(ABC, TradingPhase.HALTED));
        venue.exchange.dropIngress(client::work);
        client.abandon();

        assertEquals(Status.UNKNOWN, halt.getNow(null).status());
        assertEquals(Status.APPLIED, request(() -> buy(1, 100)).status());
    }

    @Test
    void shouldNotKnowTheOutcomeWhereAllItsReportsAreLost() {
        open(1, 4096, 2, CONFIG);
        List<CompletableFuture<RequestOutcome>> orders = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            orders.add(client.submit(() -> buy(1, 100)));
        }
        client.work();
        venue.exchange.applyAndDropAnswers();

        assertEquals(Status.UNKNOWN, await(orders.get(0)).status());
        assertTrue(await(orders.get(0)).hasLostReports());
        assertEquals(Status.APPLIED, await(orders.get(99)).status());
    }

    @Test
    void shouldEndRequestsAtTheirDeadline() {
        open();
        CompletableFuture<RequestOutcome> sent = client.submit(() -> buy(1, 100));
        client.work();
        venue.exchange.loseLeader();
        CompletableFuture<RequestOutcome> waiting = client.submit(() -> buy(1, 100));

        nowNs += TIMEOUT.toNanos() - 1;
        poll();
        assertEquals(2, client.openRequests());
        nowNs++;
        poll();

        assertEquals(Status.UNKNOWN, sent.getNow(null).status());
        assertEquals(Status.NOT_SENT, waiting.getNow(null).status());
        venue.exchange.newLeader();
        assertEquals(0, liveOrders(), "the first was not sent again, and the second never");
    }

    @Test
    void shouldRefuseARequestBeyondItsBound() {
        open(1, LARGE_RING, 2, CONFIG.maxUnacknowledged(2));
        client.submit(() -> buy(1, 100));
        client.submit(() -> buy(1, 100));

        assertEquals(
                Status.OVERLOADED, client.submit(() -> buy(1, 100)).getNow(null).status());
        assertEquals(
                Status.APPLIED,
                await(client.submit(() -> buy(1, 100), 3, false)).status());
        assertEquals(3, liveOrders());
    }

    @Test
    void shouldTakeWhatWaitsBeforeAMassCancelPastAFullWindow() {
        open(1, LARGE_RING, 3, CONFIG.maxUnacknowledged(4));
        for (int i = 0; i < 8; i++) {
            client.submit(() -> buy(1, 100), 100, false);
        }
        assertEquals(4, client.work());

        CompletableFuture<RequestOutcome> all = client.submitUrgent(session.cancelWhere()::send, 100, false);
        client.submit(() -> buy(1, 100), 100, false);

        assertEquals(5, client.work());
        assertEquals(8, await(all).first(MassCancelReportDecoder::new).cancelled());
        assertEquals(1, liveOrders());
    }

    @Test
    void shouldSendLaterRequestsPastOneThatIsHeldOrFails() {
        open();
        boolean[] isHeld = {true};
        CompletableFuture<RequestOutcome> held = client.submit(() -> isHeld[0] ? RequestClient.HELD : buy(1, 100));
        CompletableFuture<RequestOutcome> failed = client.submit(() -> {
            throw new IllegalArgumentException("no such term");
        });

        assertEquals(0, liveOrders());
        assertThrows(IllegalArgumentException.class, () -> RequestClient.outcomeOf(failed));
        isHeld[0] = false;
        assertEquals(Status.APPLIED, await(held).status());
    }

    @Test
    void shouldSayWhyTheSessionWasRefused() {
        open(1, LARGE_RING, 2, SessionConfig.of("NOBODY", "requests"));

        RequestOutcome outcome = request(() -> buy(1, 100));

        assertEquals(Status.NOT_SENT, outcome.status());
        assertEquals(session.endReason(), outcome.reason());
    }

    @Test
    void shouldBlockThroughAFailoverAndFailAfterSilence() throws IOException {
        open();
        int[] polls = {0};
        try (BlockingClient<IOException> blocking = new BlockingClient<>(
                connection,
                work -> {
                    venue.idle();
                    if (++polls[0] == 100) {
                        venue.exchange.newLeader();
                    }
                },
                TIMEOUT,
                IOException::new)) {
            session = blocking.attach(SessionConfig.of("operator", "blocking"), new SessionListener() {});
            venue.exchange.loseLeader();
            assertEquals(Status.APPLIED, blocking.request(() -> buy(1, 100)).status());
            assertEquals(
                    2,
                    blocking.list(session.listing().begin(ListKind.ACCOUNTS), ListedAccountDecoder::new)
                            .size());
            Listing limits = session.listing().begin(ListKind.LIMITS);
            assertTrue(assertThrows(IOException.class, () -> blocking.list(limits, ListedLimitDecoder::new))
                    .getMessage()
                    .contains("tally cluster upgrade"));

            blocking.send(() -> buy(1, 100));
            venue.exchange.loseLeader();

            assertEquals(
                    "timed out waiting until every message is answered: the exchange is connected,"
                            + " but no report came for 5 s; unanswered messages: 1",
                    assertThrows(IOException.class, blocking::awaitAnswers).getMessage());
        }
    }

    @Test
    void shouldNotTakeAScheduledUncrossForTheAnswerOfARequest() {
        open(1, LARGE_RING, 3, CONFIG);
        long timeNs = request(() -> buy(1, 100))
                .first(ExecutionReportDecoder::new)
                .header()
                .transactTime();
        long openingNs = timeNs + TimeUnit.HOURS.toNanos(1);
        List<ScheduledStep> steps = List.of(
                new ScheduledStep(1, TradingPhase.OPENING_AUCTION, 0),
                new ScheduledStep(openingNs, TradingPhase.CONTINUOUS, 0));
        request(() -> session.calendar("day", ExchangeCommands.ABSENT, steps));
        request(() -> session.command(
                OperatorCommand.of("ScheduleRequest").set("instrumentId", ABC).set("calendar", "day")));
        request(() -> session.order(ABC).account(2).sell(1).limit(100).send());
        assertEquals(
                steps.subList(1, 2),
                request(session.listing().begin(ListKind.SCHEDULE).instrument(ABC)::requestPage)
                        .all(ListedStepDecoder::new)
                        .stream()
                        .map(ScheduledStep::of)
                        .toList());

        CompletableFuture<RequestOutcome> order = client.submit(() -> buy(0, 100), 1, true);
        client.work();
        venue.exchange.applyAt(openingNs);
        assertEquals(RejectReason.QUANTITY_NOT_POSITIVE, await(order).reason());
        assertEquals(List.of(ExecType.REJECTED), execTypes(await(order)));
        assertEquals(1, venue.feed.book("ABC").trades());
    }

    @Test
    void shouldTellWhatLimitsAndBlocksRefuseAndListThem() {
        open(1, LARGE_RING, 3, CONFIG);
        OperatorCommand limit =
                OperatorCommand.of("LimitRequest").set("participantId", 1).set("limitKind", "open-orders");
        assertEquals(
                "limitValue",
                request(() -> session.command(limit.set("limitValue", 1_5000))).badField());
        request(() -> session.command(limit.set("limitValue", 1_0000)));

        RequestOutcome half = request(session.quote(ABC).bid(1, 99).ask(1, 101)::send);
        assertEquals(Status.APPLIED, half.status());
        assertEquals(2_0000, half.refusal().asked());
        assertEquals(LimitKind.OPEN_ORDERS, request(() -> buy(1, 90)).refusal().limitKind());
        Limit listed = Limit.of(
                request(session.listing().begin(ListKind.LIMITS)::requestPage).first(ListedLimitDecoder::new));
        assertEquals(
                List.of(Scope.PARTICIPANT, 1_0000L, 1_0000L),
                List.of(listed.owner().scope(), listed.value(), listed.used()));

        request(() -> session.command(
                OperatorCommand.of("BlockRequest").set("participantId", 1).set("accountId", 1)));
        assertRefused(RejectReason.BLOCKED, session.quote(ABC).bid(1, 98)::send);
        assertEquals(
                new Block(new Owner(1, 1, Owner.NO_ID), TraderStatus.BLOCKED),
                Block.of(request(session.listing().begin(ListKind.BLOCKS)::requestPage)
                        .first(ListedBlockDecoder::new)));
    }

    @Test
    void shouldEndAMassCancelByConditionsThatTheTimerCompletes() {
        open(1, LARGE_RING, 3, CONFIG);
        for (int i = 0; i < 1_100; i++) {
            request(() -> buy(1, 100));
        }
        CompletableFuture<RequestOutcome> all = client.submit(session.cancelWhere()::send);
        request(session.listing()::requestPage);
        assertFalse(all.isDone());
        venue.exchange.fireTimer();
        assertEquals(1_100, await(all).first(MassCancelReportDecoder::new).cancelled());
    }

    private void open() {
        open(1, LARGE_RING, 2, CONFIG);
    }

    private void open(long seed, long ringBytes, int rulesVersion, SessionConfig config) {
        venue = new LossyVenue(new Random(seed), ringBytes, rulesVersion);
        connection = venue.open("operator", new ConnectionListener() {});
        session = connection.openSession(config, new SessionListener() {});
        client = new RequestClient(session, TIMEOUT, () -> nowNs);
        connection.awaitEstablished(venue.other);
        connection.awaitEstablished(session);
    }

    private long buy(long quantity, long price) {
        return session.order(ABC).buy(quantity).limit(price).send();
    }

    private int liveOrders() {
        RequestOutcome page = request(session.listing().begin(ListKind.SESSION_ORDERS)::requestPage);
        return execTypes(page).size();
    }

    private void assertRefused(RejectReason reason, LongSupplier writer) {
        RequestOutcome outcome = request(writer);
        assertEquals(Status.REFUSED, outcome.status());
        assertEquals(reason, outcome.reason());
    }

    private static List<ExecType> execTypes(RequestOutcome outcome) {
        return outcome.all(ExecutionReportDecoder::new).stream()
                .map(ExecutionReportDecoder::execType)
                .toList();
    }

    private RequestOutcome request(LongSupplier writer) {
        return await(client.submit(writer));
    }

    private RequestOutcome await(CompletableFuture<RequestOutcome> outcome) {
        pollUntil(outcome::isDone);
        return RequestClient.outcomeOf(outcome);
    }

    private void pollUntil(BooleanSupplier condition) {
        for (int polls = 0; !condition.getAsBoolean(); polls++) {
            assertTrue(polls < 100_000, "polled in vain");
            poll();
        }
    }

    private void poll() {
        venue.idle(connection.poll());
        client.work();
    }
}
