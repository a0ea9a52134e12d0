package org.tallystick.archive.dump;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.archive.dump.DumpedDay.words;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.Side;

final class EventDumpTest {
    private static final String ACCEPTED = "ACCEPTED #1 ABC B 100 @ 10.00 LIMIT DAY cl=11(house)";
    private static final String REJECTED = "REJECTED ABC S 50 @ 10.03 LIMIT DAY cl=21(fund) PRICE_OFF_TICK";
    private static final String AGGRESSOR = "ACCEPTED #2 ABC S 40 @ 10.00 LIMIT DAY cl=22(fund)";
    private static final String TRADE = "TRADE #1 ABC 40 @ 10.00 buy=11(house) sell=22(fund) aggressor=S open=60/0";
    private static final String OTHER = "ACCEPTED #3 XYZ S 1.500 @ 7 LIMIT DAY cl=23(fund)";

    private final DumpedDay day = new DumpedDay(ClockMode.LOG);
    private final long before = day.scenario.lastEvent();

    private List<String> said(DumpFilter filter) {
        return words(day.events(DumpFormat.TEXT, filter)).stream()
                .map(line -> line.substring(line.indexOf(' ') + 1))
                .toList();
    }

    @Test
    void shouldWriteAllEventsInOrder() {
        day.trade();

        List<String> lines = day.events(DumpFormat.TEXT, new DumpFilter());

        assertEquals(day.scenario.lastEvent(), lines.size());
        for (int i = 0; i < lines.size(); i++) {
            assertEquals(i + 1, Long.parseLong(lines.get(i).split(" ")[2]), lines.get(i));
        }
        assertEquals(
                List.of(ACCEPTED, REJECTED, AGGRESSOR, TRADE, OTHER),
                said(new DumpFilter()).subList((int) before, lines.size()));
    }

    @Test
    void shouldKnowNamesWhereverItBegins() {
        day.trade();
        List<String> whole = day.events(DumpFormat.JSONL, new DumpFilter());

        for (long seq = 1; seq <= day.scenario.lastEvent(); seq++) {
            assertEquals(
                    whole.subList((int) seq - 1, whole.size()),
                    day.events(DumpFormat.JSONL, new DumpFilter().fromSeq(seq)));
        }
        assertEquals(List.of(OTHER), said(new DumpFilter().fromSeq(before + 5)));
    }

    @Test
    void shouldTakeNamesFromTheNearestSnapshot() {
        day.scenario.snapshot();
        day.trade();
        day.operator.defineAccount(3, 2, "late");
        day.trader.limit(3, 24, DumpedDay.ABC, Side.BUY, 900, 1);
        List<String> whole = day.events(DumpFormat.JSONL, new DumpFilter());
        Names names = new Names();

        Definitions.before(day.scenario, day.scenario.lastEvent(), names, JobProgress.NONE);

        assertEquals("BETA/desk", names.sessionName(2));
        assertEquals("ABC", names.symbol(DumpedDay.ABC));
        assertEquals("BETA/late", names.ownedAccount(3));
        assertTrue(names.isLogClock());
        assertEquals(
                whole.subList(whole.size() - 1, whole.size()),
                day.events(DumpFormat.JSONL, new DumpFilter().fromSeq(day.scenario.lastEvent())));
        assertTrue(whole.get(whole.size() - 1).contains("\"account\":\"late\""));
    }

    @Test
    void shouldKeepToRangesOfNumbersPositionsAndTimes() {
        day.trade();
        List<String> whole = day.events(DumpFormat.TEXT, new DumpFilter());
        int count = whole.size();

        assertEquals(
                whole.subList(3, 6),
                day.events(DumpFormat.TEXT, new DumpFilter().fromSeq(4).toSeq(6)));
        for (int from = 0; from < count; from += 3) {
            String[] first = whole.get(from).split(" ");
            String[] last = whole.get(Math.min(count - 1, from + 4)).split(" ");
            List<String> expected = whole.stream()
                    .filter(line -> line.compareTo(first[0]) >= 0 && line.split(" ")[0].compareTo(last[0]) <= 0)
                    .toList();
            assertEquals(
                    expected,
                    day.events(
                            DumpFormat.TEXT, new DumpFilter().fromTime(first[0]).toTime(last[0])));
            assertEquals(
                    expected,
                    day.events(
                            DumpFormat.TEXT,
                            new DumpFilter()
                                    .fromPosition(Long.parseLong(first[1]))
                                    .toPosition(Long.parseLong(last[1]))));
        }
        String behind = EngineTime.text(day.scenario.timeNs() + 1);
        assertEquals(List.of(), day.events(DumpFormat.TEXT, new DumpFilter().fromTime(behind)));
        assertEquals(whole, day.events(DumpFormat.TEXT, new DumpFilter().toTime(behind)));
        assertEquals(List.of(), day.events(DumpFormat.TEXT, new DumpFilter().fromSeq(count + 1L)));
        assertEquals(2, day.events(DumpFormat.TEXT, new DumpFilter().limit(2)).size());
    }

    @Test
    void shouldFindWhatConcernsAnOrderASymbolOrAnOwner() {
        day.trade();

        assertEquals(List.of(ACCEPTED, TRADE), said(new DumpFilter().order("1")));
        assertEquals(List.of(ACCEPTED, TRADE), said(new DumpFilter().order("0-1")));
        assertEquals(List.of(AGGRESSOR, TRADE), said(new DumpFilter().clOrdId(22)));
        assertEquals(
                List.of(REJECTED, AGGRESSOR, TRADE, OTHER),
                said(new DumpFilter().session("desk").fromSeq(before + 1)));
        assertEquals(
                List.of(REJECTED, AGGRESSOR, TRADE, OTHER),
                said(new DumpFilter().session("BETA/desk").topic("orders").topic("TRADES")));
        assertEquals(List.of(), said(new DumpFilter().session("OPS/desk")));
        assertEquals(
                List.of(ACCEPTED, TRADE),
                said(new DumpFilter().participant("OPS").fromSeq(before + 1)));
        assertEquals(
                List.of(REJECTED, AGGRESSOR, TRADE, OTHER),
                said(new DumpFilter().participant("2").fromSeq(before + 1)));
        assertEquals(List.of(OTHER), said(new DumpFilter().symbol("XYZ").topic("orders")));
        assertEquals(
                List.of(TRADE, OTHER),
                said(new DumpFilter().symbol("ABC").symbol("XYZ").fromSeq(before + 4)));
        assertEquals(List.of(), said(new DumpFilter().symbol("null")));
    }

    @Test
    void shouldFindTopicsKindsAndRefusals() {
        day.trade();
        day.trader.tradingPhase(DumpedDay.ABC, org.tallystick.codecs.types.TradingPhase.HALTED);
        String phase = "PHASE_REJECTED ABC session=desk NOT_AUTHORIZED";

        assertEquals(List.of(TRADE), said(new DumpFilter().topic("trades")));
        assertEquals(List.of(TRADE), said(new DumpFilter().type("trade")));
        assertEquals(List.of(REJECTED), said(new DumpFilter().rejectReason("price_off_tick")));
        assertEquals(List.of(REJECTED, phase), said(new DumpFilter().rejectReason("any")));
        assertEquals(List.of(phase), said(new DumpFilter().rejectReason("any").type("CommandRejected")));
        assertEquals(
                List.of(REJECTED, phase),
                said(new DumpFilter().rejectReason("any").symbol("ABC")));
    }

    @Test
    void shouldRefuseWhatCannotBeMeant() {
        DumpFilter filter = new DumpFilter();

        assertSays("has no zone", () -> filter.fromTime("2023-02-07T02:30:00"));
        assertSays("expected orders, trades, books", () -> filter.topic("order"));
        assertSays("no event, message or entry 'Trades'", () -> filter.type("Trades"));
        assertSays("no reject reason 'NONE'", () -> filter.rejectReason("NONE"));
        assertSays("'x' is not an order id", () -> filter.order("x"));
        assertSays("numbered from 1", () -> filter.fromSeq(0));
        assertSays("1 or more", () -> filter.limit(0));
    }

    private static void assertSays(String what, Runnable asked) {
        String message =
                assertThrows(IllegalArgumentException.class, asked::run).getMessage();
        assertTrue(message.contains(what), message);
    }

    @Test
    void shouldGiveCsvTheColumnsOfWhatIsAskedFor() {
        day.trade();

        List<String> lines = day.events(DumpFormat.CSV, new DumpFilter().topic("trades"));

        assertEquals(
                "seq,engine_time,engine_time_ns,log_time,log_time_ns,cause,log_position,cause_session_id,cause_session,"
                        + "cause_client_seq,topic,event,trade_id,price,quantity,buy_order_id,buy_cl_ord_id,buy_price,"
                        + "buy_leaves_qty,buy_cum_qty,buy_account_id,buy_account,buy_session_id,buy_session,"
                        + "sell_order_id,sell_cl_ord_id,sell_price,sell_leaves_qty,sell_cum_qty,sell_account_id,"
                        + "sell_account,sell_session_id,sell_session,instrument_id,symbol,aggressor,"
                        + "buy_cl_ord_text,sell_cl_ord_text,self_trade,buy_fee,sell_fee",
                lines.get(0));
        assertEquals(2, lines.size());
        assertTrue(
                lines.get(1)
                        .endsWith(",TRADES,Trade,1,10.00,40,1,11,10.00,60,40,1,house,1,main,2,22,10.00,0,40,2,fund,2,"
                                + "desk,1,ABC,SELL,,,,,"),
                lines.get(1));
    }
}
