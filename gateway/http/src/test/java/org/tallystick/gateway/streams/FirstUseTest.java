package org.tallystick.gateway.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tallystick.archive.feed.EventRows;
import org.tallystick.archive.store.Timescale;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportColumn.Numeric;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.client.EventHandler;
import org.tallystick.client.internal.EventRecord;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.schema.Names;
import org.tallystick.gateway.history.EventSource;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.market.Channel;
import org.tallystick.gateway.market.ChannelKind;
import org.tallystick.gateway.market.MarketState;
import org.tallystick.gateway.market.OrderInfo;
import org.tallystick.gateway.market.OwnFill;
import org.tallystick.gateway.market.OwnTransaction;
import org.tallystick.gateway.market.Party;
import org.tallystick.gateway.market.SavedMarket;
import org.tallystick.gateway.market.Sparse;
import org.tallystick.gateway.socket.SocketLimits;
import org.tallystick.testing.Seeded;

/** A gateway that is first asked at a random moment answers like one whose customers have read every event as it came. */
final class FirstUseTest {
    private static final List<Integer> WINDOWS = List.of(100, 1_000);

    private final List<String> log = new ArrayList<>();

    static long[] seeds() {
        return Seeded.seeds(WINDOWS.size());
    }

    @ParameterizedTest(name = "-Dtallystick.seed={0}")
    @MethodSource("seeds")
    void shouldAnswerAsIfItHadFollowedEverybody(long seed, @TempDir Path folder) throws Exception {
        Random random = new Random(seed);
        int window = WINDOWS.get(Math.floorMod(seed, WINDOWS.size()));
        MixedDay day = new MixedDay(random);
        SavedMarket file = new SavedMarket(folder, log::add);
        try (StreamServer steady = new StreamServer(day.engine, window, SocketLimits.DEFAULT);
                StreamServer late = new StreamServer(day.engine, window, SocketLimits.DEFAULT)) {
            run(day, 200 + random.nextInt(400), steady);
            // More than the names of a reader remember.
            day.useAndCloseAccounts(Names.MOST_ENDED + 3);
            run(day, random.nextInt(20), steady);
            List<String> expected = answers(steady);
            assertIterableEquals(expected, answers(late.catchUp()));
            assertRowsOfEvents(day.engine, late.market);

            file.save(caughtUp(day.engine, new MarketState(window)));
            run(day, 150, steady);
            assertIterableEquals(answers(steady), answers(late.catchUp()));
            // Only the orders of HTTP customers that have left the windows are not saved.
            assertIterableEquals(channels(steady.market), channels(caughtUp(day.engine, file.load(window))));
            if (window == WINDOWS.get(0)) {
                assertIterableEquals(
                        history(steady.withHistory(folder.resolve("steady"))),
                        history(late.withHistory(folder.resolve("late"))));
            }
        }
        assertEquals(List.of(), log);
    }

    private static MarketState caughtUp(EngineDay day, MarketState market) {
        try (EventSource events = day.source(market.checkpoint(), market.input(EventRecord.NO_HANDLER))) {
            while (market.seq() < day.seq()) {
                assertEquals(1, events.poll().getAsInt());
            }
        }
        return market;
    }

    /** Each participant reads its new reports after each step. */
    private static void run(MixedDay day, int steps, StreamServer steady) {
        for (int i = 0; i <= steps; i++) {
            long before = steady.market.seq();
            day.step();
            steady.catchUp();
            for (Party party : steady.market.participants()) {
                message(steady.market, ChannelKind.REPORTS, "ELM", party.id(), i == 0 ? -1 : before);
            }
        }
    }

    /** Compares the orders in memory with rows that are made of all events in their order, as the history's are. */
    private static void assertRowsOfEvents(EngineDay day, MarketState market) {
        Map<Long, EventRow> rows = rowsOf(day);
        Map<Long, EventRow> lastChanges = new HashMap<>();
        rows.values().stream()
                .filter(row -> row.table() == ExportTable.ORDERS || row.table() == ExportTable.ORDER_EVENTS)
                .forEach(row -> lastChanges.put(row.get(Numeric.ORDER_ID), row));
        List<OrderInfo> known = lastChanges.keySet().stream()
                .map(market::order)
                .filter(Objects::nonNull)
                .toList();
        for (OrderInfo order : known) {
            assertEquals(cells(rows.get(order.entry().seq())), cells(order.entry()));
            assertEquals(cells(lastChanges.get(order.orderId())), cells(order.change()));
            assertEquals(order.openQty() > 0, order.isLive());
        }
        assertTrue(known.stream().anyMatch(order -> order.accountId() > 200_000), "no order of a closed account");
        assertTrue(known.stream().anyMatch(order -> order.clientId() != null && order.trades() > 0), "no named fill");
    }

    private static Map<Long, EventRow> rowsOf(EngineDay day) {
        Map<Long, EventRow> found = new TreeMap<>();
        EventRows rows = new EventRows();
        try (EventSource events = day.source(new EventHandler() {
            @Override
            public void onBegin(FrameHeaderDecoder header) {
                rows.onBegin(header);
            }

            @Override
            public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
                found.put(seq, rows.of(seq, templateId, buffer, offset, length));
            }
        })) {
            while (found.size() < day.seq()) {
                assertEquals(1, events.poll().getAsInt());
            }
        }
        return found;
    }

    private static List<Object> cells(EventRow row) {
        List<Object> cells = new ArrayList<>();
        row.write(cells::add, cells::add);
        return cells;
    }

    /** The channels, the routes that answer from memory, and all that order entry asks the market. */
    static List<String> answers(StreamServer server) {
        MarketState market = server.market;
        List<String> answers = channels(market);
        for (String ticker : MixedDay.TICKERS) {
            Stream.of("", "/data/LOBSnapshot", "/data/marketPrice", "/data/BASpread")
                    .forEach(path ->
                            answers.add(server.get("/assets/" + ticker + path).toString()));
        }
        for (Party party : market.participants()) {
            answers.add(server.get("/positions", party.name()) + " " + server.get("/balances", party.name()));
            answers.add(ids(market.openOrders(party.id(), 0, Integer.MAX_VALUE, order -> true)));
            IntStream.range(0, MixedDay.NAMES).mapToObj(MixedDay::name).forEach(name -> {
                OrderInfo named = market.orderNamed(party.id(), 0, name);
                answers.add(name + market.mayHaveUsed(name) + (named == null ? 0 : named.orderId()));
            });
            for (long seq = party.id(); seq <= market.seq(); seq += 3) {
                OwnTransaction own = market.transaction(party.id(), seq);
                answers.add(
                        own == null
                                ? ""
                                : own.seq()
                                        + ids(own.orders())
                                        + fills(own.fills())
                                        + own.others().size());
            }
        }
        for (long orderId = 1; orderId < market.seq(); orderId++) {
            OrderInfo order = market.order(orderId);
            answers.add(order == null ? "" : order.json() + fills(market.fills(order)));
        }
        return answers;
    }

    private static String ids(List<OrderInfo> orders) {
        return orders.stream()
                .map(order -> order.orderId() + "@" + order.last().seq())
                .toList()
                .toString();
    }

    private static String fills(List<OwnFill> fills) {
        return fills.stream().map(OwnFill::json).toList().toString();
    }

    /** The snapshot of every channel, and what a reader gets that resumes there after various events. */
    static List<String> channels(MarketState market) {
        List<String> messages = new ArrayList<>();
        for (ChannelKind kind : ChannelKind.values()) {
            for (String ticker : kind.isOfAsset() ? MixedDay.TICKERS : List.of("ELM")) {
                for (Party party : kind.isPrivate() ? market.participants() : List.of(market.user(1))) {
                    messages.add(message(market, kind, ticker, party.id(), -1));
                    for (long back = 1; back < market.seq(); back *= 5) {
                        messages.add(message(market, kind, ticker, party.id(), market.seq() - back));
                    }
                }
            }
        }
        return messages;
    }

    /** The snapshot for -1, and otherwise the update after an event. */
    static String message(MarketState market, ChannelKind kind, String ticker, int participantId, long afterSeq) {
        return market.read(() -> {
            Channel channel = kind.of(market, market.asset(ticker), Timescale.MINUTE, participantId);
            ObjectNode json = Sparse.object().put("channel", kind.text()).put("last", channel.seq());
            if (afterSeq < 0) {
                channel.snapshot(json);
            } else if (channel.canContinue(afterSeq)) {
                json.put("upTo", channel.update(json, afterSeq));
            } else {
                json.put("gap", channel.gap(afterSeq));
            }
            return new String(ApiJson.bytes(json), StandardCharsets.UTF_8);
        });
    }

    /** The private routes that need the store. */
    private static List<String> history(StreamServer server) {
        List<String> answers = new ArrayList<>();
        for (String name : List.of("FLOW", "FIRM3")) {
            long orderId = server.market
                    .openOrders(server.market.participant(name).id(), 0, 1, order -> true)
                    .get(0)
                    .orderId();
            Stream.of(
                            "/fills",
                            "/orders/ended",
                            "/alerts/triggered",
                            "/statement",
                            "/margin/events",
                            "/orders/" + orderId + "/why")
                    .map(path -> server.get(path, name))
                    .forEach(answer -> {
                        assertTrue(answer.path("code").isMissingNode(), answer::toString);
                        answers.add(answer.toString());
                    });
        }
        return answers;
    }
}
