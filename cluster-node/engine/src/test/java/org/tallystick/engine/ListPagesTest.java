package org.tallystick.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.engine.EngineScenario.values;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.CommandValidator;
import org.tallystick.codecs.entry.ListRequestEncoder;
import org.tallystick.codecs.types.CancelOnDisconnect;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.PriceCondition;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.engine.session.Participant;
import org.tallystick.engine.session.RingBudget;
import org.tallystick.testing.Seeded;

/** Lists through the smallest ring that a session can have. */
class ListPagesTest {
    private static final int MANY = Integer.getInteger("tallystick.list.orders", 40_000);

    private final EngineScenario scenario = new EngineScenario(ClockMode.LOG);
    private final EngineFixture log = scenario.log;
    private EngineFixture.Sender second;
    private EngineFixture.Sender firm;

    /** Sessions 1 and 2 are the operator's, with accounts 1 and 3. Session 3 and account 2 are of another participant. */
    @BeforeEach
    void open() {
        log.rulesVersion = 2;
        // Rings may grow, but the total leaves them no room.
        log.ringBytesPerSession = 1 << 20;
        log.ringBytesTotal = (long) log.maxSessions * RingBudget.MIN_CAPACITY;
        log.maxOpenOrders = 2L * MANY;
        log.open().participant(2, "FIRM", Participant.TRADER).account(2, 2, "").account(3, "other");
        log.cancelOnDisconnect = CancelOnDisconnect.BOTH;
        second = log.attach(8, "OPS", "second");
        firm = log.attach(9, "FIRM", "desk");
        log.as(log.operator);
        scenario.skip();
    }

    @Test
    void shouldListInstrumentsWithPhaseAndLastPrice() {
        List<String> symbols = new ArrayList<>(List.of("ABC"));
        for (int id = 2; id <= 100; id += 2) {
            log.instrument(id, "S" + id);
            symbols.add("S" + id);
        }
        bid(1, 1).order(2, Side.SELL, 100, 1, TimeInForce.DAY);
        List<String> all = list(firm, ListKind.INSTRUMENTS);
        assertEquals(symbols, values(all, "ListedInstrument", "symbol"));
        assertEquals(List.of("100", "-"), values(all.subList(0, 2), "", "lastPx"));
        assertEquals(List.of("CONTINUOUS", "CLOSED"), values(all.subList(0, 2), "", "phase"));
    }

    @Test
    void shouldShowEachWhatItMaySee() {
        log.participant(5, "GATE", Participant.GATEWAY, 2);
        EngineFixture.Sender gate = log.attach(10, "GATE", "main");
        assertEquals(List.of("OPS", "FIRM", "GATE"), values(list(second, ListKind.PARTICIPANTS), "Listed", "name"));
        assertEquals(List.of("FIRM", "GATE"), values(list(gate, ListKind.PARTICIPANTS), "Listed", "name"));
        assertEquals(List.of("FIRM"), values(list(firm, ListKind.PARTICIPANTS), "Listed", "name"));
        assertEquals(List.of("1", "2", "3"), values(list(second, ListKind.ACCOUNTS), "Listed", "accountId"));
        assertEquals(List.of("2"), values(list(firm, ListKind.ACCOUNTS), "Listed", "accountId"));
        log.list(ListKind.ALERTS, of -> of.accountId(1))
                .list(ListKind.ALERTS, of -> of.accountId(9))
                .list(ListKind.ALERTS, of -> of.instrumentId(9));
        assertEquals(
                List.of("NOT_OWNER", "UNKNOWN_ACCOUNT", "UNKNOWN_INSTRUMENT"),
                values(scenario.fullReports(3), "", "reason"));
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldTellClockAndNewestEventToOneWhoStatesNoTime() {
        EngineScenario flow = new EngineScenario(ClockMode.FLOW);
        flow.log.rulesVersion = 2;
        flow.log.open().transactTimeNs = CommandValidator.ABSENT;
        flow.skip();
        flow.log.list(ListKind.NOTHING, same -> {});
        List<String> reports = flow.fullReports(1);
        assertEquals(List.of("FLOW"), values(reports, "", "clockMode"));
        assertEquals(List.of("" + flow.engine.eventSeq()), values(reports, "", "eventSeq"));
        assertEquals(List.of(), flow.events());
    }

    @Test
    void shouldListOrdersBySessionAndNeverThoseOfOthers() {
        long orderId = scenario.engine.venue().exchange().nextOrderId();
        bid(1, 1).as(second);
        bid(3, 2).as(firm);
        bid(2, 3);
        List<String> all = list(second, ListKind.PARTICIPANT_ORDERS);
        assertEquals(List.of("main", "second"), values(all, "ListedSession", "name"));
        assertEquals(List.of("1", "2"), names(all));
        assertEquals(List.of("2"), names(list(second, ListKind.SESSION_ORDERS)));
        log.as(firm)
                .list(
                        ListKind.SESSION_ORDERS,
                        of -> of.cursor().fromId(1).fromOrderId(orderId).seekOrderId(orderId));
        log.list(ListKind.PARTICIPANT_ORDERS, of -> of.cursor().fromOrderId(Long.MAX_VALUE));
        log.list(ListKind.PARTICIPANT_ORDERS, of -> of.cursor().fromId(Long.MAX_VALUE));
        assertEquals(List.of("3"), names(scenario.fullReports(3)));
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldListEveryOrderOnceWhileOthersComeAndGo() {
        Random random = new Random(Seeded.seed(1));
        List<Integer> staying = new ArrayList<>();
        for (int id = 1; id <= 400; id++) {
            log.as(random.nextBoolean() ? second : log.operator);
            bid(1, id);
            staying.add(id);
        }
        List<String> listed = names(list(second, ListKind.PARTICIPANT_ORDERS, same -> {}, page -> {
            long atCursor = number(page, "fromOrderId");
            staying.remove((Integer) (int) atCursor);
            log.cancel(1, 1, CommandValidator.ABSENT, atCursor)
                    .cancel(1, 1, staying.remove(random.nextInt(staying.size())));
            log.replace(1, 1, staying.get(random.nextInt(staying.size())), CommandValidator.ABSENT, 99, 2);
            for (int i = 0; i < 10; i++) {
                bid(1, log.position);
            }
        }));
        assertEquals(Set.copyOf(listed).size(), listed.size());
        staying.forEach(id -> assertTrue(listed.contains(id.toString()), id::toString));
        listed.forEach(id -> assertTrue(Long.parseLong(id) <= 400, id));
    }

    @Test
    void shouldFindItsPlaceInBoundedStepsWhenAllOrdersNearTheCursorHaveEnded() {
        List<String> wanted = new ArrayList<>();
        for (int id = 1; id <= MANY; id++) {
            boolean isWanted = id % 16_000 == 0 || id == MANY;
            bid(isWanted ? 3 : 1, id);
            if (isWanted) {
                wanted.add("" + id);
            }
        }
        int[] pages = {0};
        List<String> all = list(log.operator, ListKind.SESSION_ORDERS, of -> of.accountId(3), page -> {
            pages[0]++;
            for (int i = 0; pages[0] == 2 && i < 5_000; i++) {
                log.cancel(1, 1, CommandValidator.ABSENT, number(page, "fromOrderId") + i);
            }
        });
        assertEquals(wanted, names(all));
        assertTrue(pages[0] > MANY / 16_384, "it searched again, and in steps");
    }

    @Test
    void shouldListAlertsOfAnInstrument() {
        log.instrument(2, "XYZ")
                .as(firm)
                .alert(2, 1, PriceCondition.AT_OR_ABOVE, 1)
                .as(second);
        List<String> wanted = new ArrayList<>();
        for (int price = 2; price < 40; price++) {
            log.alert(1, 1, PriceCondition.AT_OR_ABOVE, price).alert(1, 2, PriceCondition.AT_OR_ABOVE, price);
            wanted.add("" + price);
        }
        assertEquals(
                wanted,
                values(list(log.operator, ListKind.ALERTS, of -> of.instrumentId(1), page -> {}), "Alert", "price"));
    }

    private EngineFixture bid(int account, long clOrdId) {
        return log.order(account, 1, clOrdId, Side.BUY, 100, 1, TimeInForce.GTC);
    }

    private List<String> list(EngineFixture.Sender asker, ListKind kind) {
        return list(asker, kind, same -> {}, page -> {});
    }

    private List<String> list(
            EngineFixture.Sender asker,
            ListKind kind,
            Consumer<ListRequestEncoder> filter,
            Consumer<List<String>> betweenPages) {
        List<String> all = new ArrayList<>();
        Consumer<ListRequestEncoder> request = filter;
        while (true) {
            scenario.skip();
            log.as(asker).list(kind, request);
            List<String> page = scenario.fullReports(asker.sessionId);
            assertTrue(!page.isEmpty() && all.size() < 10_000, "the ring holds the page, and the list ends");
            all.addAll(page);
            if (number(page, "lastPage") == 1) {
                return all;
            }
            betweenPages.accept(page);
            request = filter.andThen(of -> of.cursor()
                    .fromId(number(page, "fromId"))
                    .fromOrderId(number(page, "fromOrderId"))
                    .seekOrderId(number(page, "seekOrderId"))
                    .endId(number(page, "endId")));
        }
    }

    private static long number(List<String> page, String field) {
        return Long.parseLong(values(page, "ListEnd", field).get(0));
    }

    private static List<String> names(List<String> reports) {
        return values(reports, "ExecutionReport", "clOrdId");
    }
}
