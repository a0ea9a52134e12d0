package org.tallystick.gateway.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.history.SegmentStore;
import org.tallystick.archive.store.Timescale;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.entry.CommandHeaderEncoder;
import org.tallystick.codecs.events.MessageHeaderEncoder;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.flow.run.EngineSession;
import org.tallystick.gateway.history.HistoryStore;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.market.ChannelKind;
import org.tallystick.gateway.market.MarketState;
import org.tallystick.gateway.market.SavedMarket;
import org.tallystick.gateway.socket.SocketLimits;

/** Candles, the day's statistics and the history of a gateway whose exchange traded while its time was far ahead. */
final class ClockResetMarketTest {
    private static final String NOW = "2026-01-30T10:00:30Z";
    private static final String WRONG = "2126-01-30T10:00:00Z";
    private static final String CANDLES = "candles";

    private final EngineDay day = new EngineDay(100, 0, ClockMode.LOG);

    @TempDir
    private Path folder;

    private void tradeAt(String time, long quantity, long price) {
        day.session.engine().onNewTerm(EngineTime.parse(time), 0);
        day.session.tradingPhase(1, TradingPhase.CONTINUOUS);
        day.trade(quantity, price);
    }

    /** The session stamps no log time. So the command goes to the engine first, and the session's own counts as resent. */
    private void reset() {
        OperatorCommand reset = OperatorCommand.of("ClockResetRequest").set("operatorTime", NOW);
        UnsafeBuffer message = new UnsafeBuffer(new byte[64]);
        int length = reset.encode(message, 0);
        new CommandHeaderEncoder()
                .wrap(message, MessageHeaderEncoder.ENCODED_LENGTH)
                .token(EngineSession.TOKEN)
                .sessionId(day.session.sessionId())
                .clientSeq(day.session.nextClientSeq());
        day.session.engine().onCommand(EngineSession.CONNECTION, EngineTime.parse(NOW), 0, message, 0, length);
        day.session.command(reset);
    }

    private static String shown(MarketState market, ChannelKind kind, String field) {
        ObjectNode message = ApiJson.object();
        market.read(() ->
                kind.of(market, market.asset("ELM"), Timescale.named("1m"), 1).update(message, 0));
        return Watcher.fields(message.get(field), "high volume");
    }

    @Test
    @Tag("slow")
    void shouldCountTradesOfTheWrongTimeAtTheReset() throws Exception {
        tradeAt("2026-01-30T10:00:00Z", 1, 10_00);
        tradeAt(WRONG, 2, 12_00);
        reset();
        tradeAt("2026-01-30T10:01:00Z", 4, 11_00);
        SavedMarket file = new SavedMarket(folder, Assertions::fail);
        try (StreamServer server = new StreamServer(day).withHistory(folder.resolve("history"))) {
            assertEquals("12.00 3, 11.00 4", shown(server.market, ChannelKind.CANDLES, CANDLES));
            assertTrue(shown(server.market, ChannelKind.TICKER, "tickers").startsWith("12.00 7"));
            assertEquals(
                    "12.00 3, 11.00 4",
                    Watcher.fields(
                            server.get("/assets/ELM/data/priceHistory?timescale=1m")
                                    .get(CANDLES),
                            "high volume"));
            file.save(server.market);
        }

        day.session.command(
                OperatorCommand.of("TradeBustRequest").set("instrumentId", 1).set("tradeId", 2));
        try (StreamServer restarted = new StreamServer(day, file.load(MarketState.WINDOW), SocketLimits.DEFAULT)) {
            assertEquals("10.00 1, 11.00 4", shown(restarted.market, ChannelKind.CANDLES, CANDLES));
        }
    }

    @Test
    @Tag("slow")
    void shouldDeleteNoHistoryForTheWrongTime() throws Exception {
        tradeAt(NOW, 1, 10_00);
        tradeAt(WRONG, 2, 12_00);
        try (StreamServer server = new StreamServer(day, 2, SocketLimits.DEFAULT)) {
            HistoryStore.Origin origin = new HistoryStore.Origin(
                    day::source,
                    true,
                    false,
                    server.market::savedFeed,
                    server.market.listings()::definitionRows,
                    CompletableFuture.completedFuture(null),
                    server.market::seq,
                    () -> 0);
            server.withHistory(new HistoryStore(
                    () -> folder,
                    origin,
                    new HistoryStore.Limits(Duration.ofDays(30_000), SegmentStore.MEMORY_MB),
                    null,
                    server.log::add));
            assertEquals(
                    "1, 2",
                    Watcher.fields(
                            server.get("/assets/ELM/data/priceHistory?timescale=1m")
                                    .get(CANDLES),
                            "volume"));
        }
    }
}
