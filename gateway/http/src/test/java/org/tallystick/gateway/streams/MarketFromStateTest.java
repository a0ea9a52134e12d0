package org.tallystick.gateway.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.history.SegmentStore;
import org.tallystick.archive.store.Timescale;
import org.tallystick.client.EventsPurgedException;
import org.tallystick.client.market.KeptOrders;
import org.tallystick.client.market.ReaderState;
import org.tallystick.client.protection.ScheduledStep;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.MarginTerms;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.gateway.history.EventSource;
import org.tallystick.gateway.history.HistoryStore;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.market.Channel;
import org.tallystick.gateway.market.ChannelKind;
import org.tallystick.gateway.market.MarketState;
import org.tallystick.gateway.market.OrderInfo;
import org.tallystick.gateway.market.OwnFill;
import org.tallystick.gateway.market.OwnTransaction;
import org.tallystick.gateway.market.SavedMarket;
import org.tallystick.gateway.market.Sparse;
import org.tallystick.gateway.socket.SocketLimits;
import org.tallystick.testing.Damage;
import org.tallystick.testing.Seeded;
import org.tallystick.testing.WebClient;

/** A market and a store that begin with a snapshot, beside ones that have read every event. */
@Tag("slow")
final class MarketFromStateTest {
    private static final int WINDOW = 300;
    private static final String ELM = "ELM";
    private static final String ZONE = "Pacific/Honolulu";
    private static final String TRADES = "/assets/ELM/data/trades";
    private static final String KEPT_FROM = "keptFrom";
    private static final String ERROR = "code field";
    private static final List<String> PRESENT =
            List.of("/calendars", "/calendars/day?after=2000-01-01T00:00:00Z", "/currencies", "/positions");

    private final List<String> log = new CopyOnWriteArrayList<>();

    @TempDir
    private Path folder;

    /** All order types and alerts, a future with liquidations, a bust, a trading block, bands and a calendar. */
    private static EngineDay busyDay() {
        EngineDay day = new EngineDay(2_400, 3);
        day.run(1_200);
        day.openPositions(3);
        day.mark(80);
        day.session.command(OperatorCommand.of("BlockRequest").set("participantId", 2));
        day.session.command(
                OperatorCommand.of("ProtectionRequest").set("instrumentId", 1).set("dynamicBand", "50"));
        day.session.calendar(
                "day",
                0,
                List.of(new ScheduledStep(EngineTime.parse("2200-01-01T00:00:00Z"), TradingPhase.CONTINUOUS, 0)));
        day.session.command(
                OperatorCommand.of("CalendarZoneRequest").set("calendar", "day").set("zone", ZONE));
        return day;
    }

    private static long lastTrade(StreamServer server) {
        JsonNode trades = snapshot(server.market, ChannelKind.TRADES, ELM, null).get("trades");
        return trades.get(trades.size() - 1).get("tradeID").asLong();
    }

    private static void bust(EngineDay day, long tradeId) {
        day.session.command(
                OperatorCommand.of("TradeBustRequest").set("instrumentId", 1).set("tradeId", tradeId));
    }

    @Test
    void shouldAnswerAfterRestartsAsIfItHadNeverStopped() throws Exception {
        EngineDay day = busyDay();
        SavedMarket file = new SavedMarket(folder, log::add);
        try (StreamServer steady = new StreamServer(day, WINDOW, SocketLimits.DEFAULT)) {
            file.save(steady.market);
            for (int rows : List.of(20, 100, 1_000)) {
                try (StreamServer restarted = new StreamServer(day, file.load(WINDOW), SocketLimits.DEFAULT)) {
                    assertEquals(everything(steady), everything(restarted));
                    bust(day, lastTrade(steady));
                    day.run(rows);
                    day.mark(80 + rows / 100);
                    assertEquals(everything(steady.catchUp()), everything(restarted.catchUp()));
                    file.save(restarted.market);
                }
            }
        }
        assertEquals(List.of(), log);
    }

    @Test
    void shouldKeepTheZoneOfACalendarInSavedStates() throws Exception {
        EngineDay day = busyDay();
        day.session.command(
                OperatorCommand.of("ScheduleRequest").set("instrumentId", 1).set("calendar", "day"));
        day.run(20);
        SavedMarket file = new SavedMarket(folder, log::add);
        try (StreamServer steady = new StreamServer(day, WINDOW, SocketLimits.DEFAULT)) {
            file.save(steady.market);
            try (StreamServer restarted = new StreamServer(day, file.load(WINDOW), SocketLimits.DEFAULT);
                    StreamServer late = new StreamServer(day, fromFeed(day), SocketLimits.DEFAULT)) {
                for (StreamServer each : List.of(steady, restarted, late)) {
                    assertEquals(
                            ZONE, each.market.schedule(each.market.asset(1)).zone());
                }
            }
        }
    }

    @Test
    void shouldFollowChangesOfTheVenueAcrossRestarts() throws Exception {
        EngineDay day = busyDay();
        SavedMarket file = new SavedMarket(folder, log::add);
        try (StreamServer steady = new StreamServer(day, WINDOW, SocketLimits.DEFAULT)) {
            day.changeVenue();
            file.save(steady.catchUp().market);
            try (StreamServer restarted = new StreamServer(day, file.load(WINDOW), SocketLimits.DEFAULT);
                    StreamServer late = new StreamServer(day, fromFeed(day), SocketLimits.DEFAULT)) {
                assertEquals(EngineDay.SUCCESSOR, steady.market.asset("FIR").id());
                assertEquals(everything(steady), everything(restarted));
                for (StreamServer other : List.of(restarted, late)) {
                    assertEquals(steady.market.definitions(), other.market.definitions());
                    assertEquals(steady.market.participants(), other.market.participants());
                    assertEquals(
                            steady.get("/positions").findValues("qty"),
                            other.get("/positions").findValues("qty"));
                    assertEquals(
                            1,
                            snapshot(other.market, ChannelKind.BLOCKS, ELM, null)
                                    .get("freezes")
                                    .size());
                    assertEquals("77", other.market.capacityLimit("maxInstruments"));
                }
                day.run(1_000);
                assertEquals(everything(steady.catchUp()), everything(restarted.catchUp()));
                for (int id = 100; id < 700; id++) {
                    day.session.defineInstrument(id, "X", "", InstrumentKind.SPOT, 0, 1, 0, 1, 1, 1);
                    day.session.command(OperatorCommand.of("DelistRequest").set("instrumentId", id));
                }
                day.at("2100-01-01T00:00:00Z").trade(100, 10_00);
                file.save(restarted.catchUp().market);
            }
            try (StreamServer shortened = new StreamServer(day, file.load(WINDOW), SocketLimits.DEFAULT)) {
                assertEquals(everything(steady.catchUp()), everything(shortened));
            }
        }
        assertEquals(List.of(), log);
    }

    @Test
    void shouldKnowADelistedInstrumentThatIsOlderThanItsHistory() throws Exception {
        EngineDay day = EngineDay.empty();
        day.openPositions(1);
        try (StreamServer late = new StreamServer(day, fromFeed(day), SocketLimits.DEFAULT)) {
            late.withHistory(store(day, late.market, Duration.ofHours(1), day.seq() + 1))
                    .get(TRADES);
            day.trade(1, 10_00);
            day.at("2026-01-30T12:00:00Z")
                    .session
                    .command(OperatorCommand.of("DelistRequest")
                            .set("instrumentId", 3)
                            .set("price", 100));
            assertEquals(
                    "FUT USD",
                    Watcher.fields(late.catchUp().get("/assets/delisted").get("assets"), "ticker clearing/currency"),
                    log::toString);
        }
    }

    @Test
    void shouldKeepNewTermsAndLetPricesBecomeStaleAfterARestart() throws Exception {
        EngineDay day = EngineDay.empty();
        day.openPositions(1);
        SavedMarket file = new SavedMarket(folder, log::add);
        try (StreamServer steady = new StreamServer(day, WINDOW, SocketLimits.DEFAULT)) {
            long defined = steady.market.termsSeq();
            day.session.marginTerms(
                    steady.market.asset("FUT").id(),
                    new MarginTerms(List.of(new ClearingTerms.Tier(0, 80_000, 40_000)), 20_000, 5_000));
            file.save(steady.catchUp().market);
            assertTrue(steady.market.termsSeq() > defined);
            try (StreamServer restarted = new StreamServer(day, file.load(WINDOW), SocketLimits.DEFAULT);
                    StreamServer late = new StreamServer(day, fromFeed(day), SocketLimits.DEFAULT)) {
                List<StreamServer> all = List.of(steady, restarted, late);
                day.at("2026-01-30T10:00:05Z").trade(1, 10_00);
                all.forEach(server -> assertStale(false, server));
                final Watcher watcher = restarted.watch(null).subscribe("marks FUT");

                day.at("2026-01-30T10:00:05.001Z").trade(1, 10_00);
                all.forEach(server -> assertStale(true, server));
                assertTrue(watcher.await("update").get("stale").asBoolean());
                assertEquals(everything(steady), everything(restarted));
                assertTrue(snapshot(fromFeed(day), ChannelKind.MARKS, "FUT", null)
                        .get("stale")
                        .asBoolean());

                day.mark(100);
                all.forEach(server -> assertStale(false, server));
            }
        }
    }

    private static void assertStale(boolean isStale, StreamServer server) {
        JsonNode asset = server.catchUp().get("/assets/FUT");
        assertEquals(
                "80000 5000 100 " + isStale,
                Watcher.fields(List.of(asset), "clearing/tiers/0/initialPpm clearing/maxPriceAgeMs anchor stale"));
        assertEquals(asset.get("clearing"), server.market.definitions().get(2).get("clearing"));
        assertEquals(
                "-, -, " + isStale,
                Watcher.fields(
                        snapshot(server.market, ChannelKind.TICKER, ELM, null).get("tickers"), "stale"));
    }

    @Test
    void shouldOpenASavedMarketOfTheEarlierTables() throws Exception {
        SavedMarket saved = new SavedMarket(folder, log::add);
        Path file = folder.resolve("market.state");
        try (StreamServer server = new StreamServer(busyDay(), WINDOW, SocketLimits.DEFAULT)) {
            saved.save(server.market);
            ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
            assertEquals(
                    -3_638_728_993_323_901_839L,
                    bytes.getLong(Long.BYTES),
                    "the tables have changed: SavedMarket must still read the files of every release");

            for (long released :
                    List.of(3_834_828_961_073_847_910L, -2_193_235_417_353_564_563L, 3_520_868_324_844_119_135L)) {
                int end = bytes.putLong(Long.BYTES, released).capacity() - Long.BYTES;
                CRC32 crc = new CRC32();
                crc.update(bytes.array(), 0, end);
                Files.write(file, bytes.putLong(end, crc.getValue()).array());
                assertEquals(server.market.seq(), saved.load(WINDOW).seq());
                assertNull(saved.load(WINDOW + 1));
            }
        }
    }

    @Test
    void shouldRefuseASavedMarketThatIsCutOffOrHasAWrongByte() throws Exception {
        SavedMarket saved = new SavedMarket(folder, log::add);
        Path file = folder.resolve("market.state");
        try (StreamServer server = new StreamServer(busyDay(), WINDOW, SocketLimits.DEFAULT)) {
            saved.save(server.market);
            byte[] bytes = Files.readAllBytes(file);
            Random random = new Random(Seeded.seed(1));
            for (int round = 1; round <= 200; round++) {
                Files.write(file, Damage.of(bytes, random));
                assertNull(saved.load(WINDOW));
                assertTrue(
                        log.size() == round && log.get(round - 1).contains("is rejected and rebuilt"), log::toString);
            }

            saved.save(server.market);
            assertEquals(server.market.seq(), saved.load(WINDOW).seq());
        }
    }

    private static List<String> everything(StreamServer server) {
        MarketState market = server.market;
        List<String> answers = new ArrayList<>();
        Stream.concat(
                        PRESENT.stream(),
                        Stream.of(
                                "/assets/all",
                                "/balances",
                                "/assets/ELM/data/LOBSnapshot",
                                "/assets/FIR/data/marketPrice"))
                .forEach(path -> answers.add(server.get(path).toString()));
        for (ChannelKind kind : ChannelKind.values()) {
            for (String ticker : kind.isOfAsset() ? List.of(ELM, "FIR", "FUT") : List.of(ELM)) {
                answers.add(kind + " " + snapshot(market, kind, ticker, Timescale.MINUTE));
                for (long back = 1; back < market.seq(); back *= 2) {
                    answers.add(kind + " " + update(market, kind, ticker, market.seq() - back));
                }
            }
        }
        for (long number = 1; number < market.seq(); number++) {
            OrderInfo order = market.order(number);
            OwnTransaction own = market.transaction(1, number);
            if (order != null) {
                answers.add(order.json() + " " + fills(market, order)
                        + order.equals(market.orderNamed(1, 0, String.valueOf(order.clientId()))));
            }
            answers.add(
                    own == null
                            ? ""
                            : own.seq() + " " + own.orders().size() + " "
                                    + own.fills().size());
        }
        answers.add(market.rulesVersion() + " " + market.sessions(1) + market.hasForgottenOrders());
        return answers;
    }

    private static String fills(MarketState market, OrderInfo order) {
        List<OwnFill> fills = market.fills(order);
        return order.trades() > KeptOrders.FIRST_TRADES
                ? ""
                : fills.stream()
                        .map(fill -> market.marked(fill.json(), fill.trade()))
                        .toList()
                        .toString();
    }

    private static JsonNode snapshot(MarketState market, ChannelKind kind, String ticker, Timescale interval) {
        ObjectNode json = Sparse.object();
        return market.read(() -> {
            kind.of(market, market.asset(ticker), interval, kind == ChannelKind.BLOCKS ? 2 : 1)
                    .snapshot(json);
            return Watcher.parse(new String(ApiJson.bytes(json), StandardCharsets.UTF_8));
        });
    }

    private static String update(MarketState market, ChannelKind kind, String ticker, long afterSeq) {
        ObjectNode json = Sparse.object();
        return market.read(() -> {
            Channel channel = kind.of(market, market.asset(ticker), Timescale.MINUTE, 1);
            return channel.canContinue(afterSeq)
                    ? Math.max(afterSeq, channel.update(json, afterSeq)) + " " + json
                    : channel.gap(afterSeq);
        });
    }

    /** What a feed process would give now. */
    private static MarketState fromFeed(EngineDay day) {
        ReaderState state = new ReaderState();
        try (EventSource events = day.source(state.feed().input())) {
            while (state.feed().seq() < day.seq()) {
                assertEquals(1, events.poll().getAsInt());
            }
        }
        return new MarketState(MarketState.WINDOW, ReaderState.restore(state.save()));
    }

    @Test
    void shouldShowThePresentOfAFeedsStateAndNothingOfThePast() throws Exception {
        EngineDay day = busyDay();
        try (StreamServer whole = new StreamServer(day);
                StreamServer late = new StreamServer(day, fromFeed(day), SocketLimits.DEFAULT)) {
            long first = late.market.seq();
            assertEquals(present(whole), present(late));
            assertEquals(4, late.get("/positions").findValues("costsSince").size());
            assertEquals(
                    whole.get("/assets/ELM").get("last"),
                    late.get("/assets/ELM").get("last"));
            Watcher watcher = late.watch("FLOW").subscribe("book ELM", "reports", "trades ELM");
            assertEquals(
                    first + 1,
                    watcher.messages
                            .get(watcher.messages.size() - 1)
                            .at("/keptFrom/seq")
                            .asLong());
            Watcher old = late.watch(null);
            old.seqs.put("phases ELM", first - 1);
            old.ask("phases ELM");
            assertEquals("TOO_OLD", old.await("snapshot").get("gap").asText());

            day.run(300);
            assertEquals(present(whole.catchUp()), present(late.catchUp()));
            for (ChannelKind kind :
                    List.of(ChannelKind.REPORTS, ChannelKind.ORDERS, ChannelKind.TRADES, ChannelKind.FILLS)) {
                assertEquals(update(whole.market, kind, ELM, first), update(late.market, kind, ELM, first));
            }
            assertEquals(
                    "[]",
                    snapshot(late.market, ChannelKind.CANDLES, ELM, Timescale.DAILY)
                            .get("candles")
                            .toString());
            assertFalse(late.get("/assets/ELM").has("volume"));

            late.awaitDelivery(watcher);
            watcher.messages.clear();
            late.market.adopt(whole.market);
            watcher.await("snapshot");
            assertEquals(
                    "trades FILLED -",
                    Watcher.fields(
                            watcher.sync().messages.stream()
                                    .filter(message -> message.has("gap"))
                                    .toList(),
                            "channel gap keptFrom"));
        }
    }

    private static List<String> present(StreamServer server) {
        List<String> answers = new ArrayList<>();
        PRESENT.forEach(path -> answers.add(server.get(path).toString().replaceFirst("\"seq\":\\d+", "")));
        for (ChannelKind kind : ChannelKind.values()) {
            for (String ticker : kind.showsPast() ? List.<String>of() : List.of(ELM, "FIR", "FUT")) {
                answers.add(kind + " " + snapshot(server.market, kind, ticker, null));
            }
        }
        server.market
                .openOrders(1, 0, Integer.MAX_VALUE, order -> true)
                .forEach(order -> answers.add(fills(server.market, order)));
        // What positions have paid belongs to the past.
        return answers.stream()
                .map(answer -> answer.replaceAll(",\"(fees|lossSharing|netProfit|costsSince)\":\"[^\"]*\"", ""))
                .toList();
    }

    private HistoryStore store(EngineDay day, MarketState market, Duration keep, long oldestSeq) {

        HistoryStore.Origin origin = new HistoryStore.Origin(
                (place, handler) -> {
                    if (place.nextSeq() < oldestSeq) {
                        throw new EventsPurgedException(place.nextSeq(), oldestSeq);
                    }
                    return day.source(place, handler);
                },
                true,
                false,
                market::savedFeed,
                market.listings()::definitionRows,
                CompletableFuture.completedFuture(null),
                market::seq,
                () -> 0);
        return new HistoryStore(
                () -> folder, origin, new HistoryStore.Limits(keep, SegmentStore.MEMORY_MB), null, log::add);
    }

    private static void assertRejectsShortCsv(StreamServer server, String keptFrom) {
        WebClient user = new WebClient(URI.create("http://" + server.address().getAuthority()));
        assertEquals(
                "410 HISTORY_NOT_KEPT from", user.get(TRADES + "?format=csv").error());
        assertEquals(
                "410 HISTORY_NOT_KEPT from",
                user.get(TRADES + "?format=csv&order=asc&limit=1").error());
        for (String query : List.of("partial=true", "from=" + keptFrom, "limit=1")) {
            assertEquals(200, user.text("GET", TRADES + "?format=csv&" + query).statusCode(), query);
        }
    }

    @Test
    void shouldDeleteOldRowsButThoseOfOrdersThatLivedOn() throws Exception {
        EngineDay day = EngineDay.empty();
        day.sell(5).limit(11_00).goodTillCancel().text("long").send();
        day.buy(2).limit(11_00).text("short").send();
        day.trade(1, 10_00);
        try (StreamServer server = new StreamServer(day, 2, SocketLimits.DEFAULT)) {
            server.withHistory(store(day, server.market, Duration.ofHours(1), 1));
            assertEquals("2, 1", Watcher.fields(server.get(TRADES).get("trades"), "qty"));
        }
        long resumed = day.seq() + 1;
        day.at("2026-01-30T12:00:00Z").buy(3).limit(11_00).send();
        day.trade(4, 10_00);
        try (StreamServer server = new StreamServer(day, 2, SocketLimits.DEFAULT)) {
            server.withHistory(store(day, server.market, Duration.ofHours(1), resumed));
            JsonNode trades = server.get(TRADES);
            assertEquals("3, 4", Watcher.fields(trades.get("trades"), "qty"), log::toString);
            assertTrue(trades.at("/keptFrom/time").asText().startsWith("2026-01-30T10:00:00."), trades::toString);
            assertEquals(
                    "HISTORY_NOT_KEPT until",
                    Watcher.fields(List.of(server.get(TRADES + "?until=2026-01-30T09:00:00Z")), ERROR));
            assertEquals(
                    "7",
                    Watcher.fields(
                            server.get("/assets/ELM/data/priceHistory?timescale=1h")
                                    .get("candles"),
                            "volume"));
            assertEquals(
                    0,
                    server.get("/assets/ELM/data/priceHistory").get("candles").size(),
                    "the day is not whole");

            assertRejectsShortCsv(server, trades.at("/keptFrom/time").asText());

            OrderInfo lived = server.history.orderByClientId(1, 0, "long");
            assertEquals(
                    "2, 3",
                    Watcher.fields(
                            server.history.fills(lived).stream()
                                    .<JsonNode>map(OwnFill::json)
                                    .toList(),
                            "qty"));
            ApiException gone = assertThrows(ApiException.class, () -> server.history.orderByClientId(1, 0, "short"));
            assertTrue(gone.status() == 404 && gone.body().has(KEPT_FROM), gone::getMessage);
        }
        try (StreamServer server = new StreamServer(day)) {
            assertTrue(server.withHistory(store(day, server.market, null, day.seq() + 1))
                    .get(TRADES)
                    .has(KEPT_FROM));
        }
        assertEquals(List.of(), log, "each start has read only the new events");
    }

    @Test
    void shouldKnowTheBustsOfLiveOrdersWithoutAStore() throws Exception {
        EngineDay day = EngineDay.empty();
        day.sell(9).limit(11_00).text("open").send();
        day.buy(1).limit(11_00).send();
        day.buy(2).limit(11_00).send();
        try (StreamServer whole = new StreamServer(day)) {
            bust(day, lastTrade(whole));
        }
        MarketState late = fromFeed(day);
        late.askForOldBusts(tradeId -> fail("the store may have nothing yet"));
        assertEquals(
                "1 -, 2 true", Watcher.fields(Watcher.parse(fills(late, late.orderNamed(1, 0, "open"))), "qty busted"));
    }

    @Test
    void shouldStateTheFeeOfABustedFillFromBeforeItsHistory() throws Exception {
        EngineDay day = EngineDay.empty();
        day.openPositions(1);
        day.session.command(OperatorCommand.of("AmendRequest")
                .set("instrumentId", EngineDay.FUTURE)
                .set("takerFeePpm", 20_000));
        day.deposit(2, 100);
        day.deposit(3, 100);
        day.session.order(EngineDay.FUTURE).account(3).sell(1).limit(100).send();
        day.session.order(EngineDay.FUTURE).account(2).buy(1).limit(100).send();
        SavedMarket file = new SavedMarket(folder, log::add);
        try (StreamServer whole = new StreamServer(day);
                StreamServer late = new StreamServer(day, fromFeed(day), SocketLimits.DEFAULT)) {
            JsonNode fills =
                    snapshot(whole.market, ChannelKind.FILLS, ELM, null).get("fills");
            day.session.command(OperatorCommand.of("TradeBustRequest")
                    .set("instrumentId", EngineDay.FUTURE)
                    .set("tradeId", fills.get(fills.size() - 1).get("tradeID").asLong()));
            file.save(late.catchUp().market);

            for (MarketState market : List.of(whole.catchUp().market, late.market, file.load(MarketState.WINDOW))) {
                JsonNode busts = snapshot(market, ChannelKind.FILLS, ELM, null).get("busts");
                assertEquals("BUY 2 USD, SELL 0 USD", Watcher.fields(busts, "side fee feeCurrency"));
            }
        }
    }

    @Test
    void shouldSayWhereItsHistoryBeginsIfTheFirstEventsAreGone() throws Exception {
        EngineDay day = EngineDay.empty();
        day.trade(7, 10_00);
        day.sell(5).limit(11_00).send();
        long first = day.seq() + 1;
        try (StreamServer whole = new StreamServer(day);
                StreamServer late = new StreamServer(day, fromFeed(day), SocketLimits.DEFAULT)) {
            late.withHistory(store(day, late.market, null, first));
            assertEquals(first, late.get(TRADES).at("/keptFrom/seq").asLong(), log::toString);
            assertTrue(log.toString().contains("the history begins with event " + first), log::toString);

            bust(day, lastTrade(whole));
            day.buy(5).limit(11_00).send();
            assertEquals("5", Watcher.fields(late.catchUp().get(TRADES).get("trades"), "qty"));
            assertEquals(
                    "BUY 11.00, SELL 11.00",
                    Watcher.fields(late.get("/orders/ended").get("orders"), "side averagePrice"));
            assertEquals(whole.catchUp().get("/positions"), late.get("/positions"));
            assertEquals(
                    "7 -, 7 -",
                    Watcher.fields(
                            snapshot(late.market, ChannelKind.FILLS, ELM, null).get("busts"), "qty liquidity"));
        }
        log.clear();
        try (StreamServer again = new StreamServer(day, fromFeed(day), SocketLimits.DEFAULT)) {
            again.withHistory(store(day, again.market, null, day.seq() + 1));
            assertEquals("5", Watcher.fields(again.get(TRADES).get("trades"), "qty"), log::toString);
        }
    }
}
