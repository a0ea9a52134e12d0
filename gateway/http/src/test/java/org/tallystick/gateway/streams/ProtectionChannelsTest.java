package org.tallystick.gateway.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.schema.OperatorCommand;

/** What sockets report about bands, trading blocks and busts. */
final class ProtectionChannelsTest {
    private static final String FLOW = "FLOW";
    private static final String CANDLES = "candles ELM 1m";
    private static final String TRADE_ID = "tradeID";
    private static final String CANDLE = "open high low close volume trades";

    private static final int SLICES = 512;

    private final EngineDay day = EngineDay.empty();

    private void bust(long tradeId) {
        day.session.command(
                OperatorCommand.of("TradeBustRequest").set("instrumentId", 1).set("tradeId", tradeId));
    }

    private static JsonNode last(Watcher watcher, String channel) {
        return watcher.messages.stream()
                .filter(message -> channel.equals(message.path("channel").asText()))
                .reduce((earlier, later) -> later)
                .orElseThrow();
    }

    @Test
    void shouldTellBandsToAllAndBlocksOnlyToTheirOwner() throws Exception {
        day.trade(100, 10_00);
        try (StreamServer server = new StreamServer(day)) {
            Watcher owner = server.watch(FLOW).subscribe("blocks");
            Watcher other = server.watch("OTHER").subscribe("blocks", "protection ELM");
            day.session.command(OperatorCommand.of("ProtectionRequest")
                    .set("instrumentId", 1)
                    .set("dynamicBand", "10"));
            day.trade(100, 10_50);
            day.session.command(
                    OperatorCommand.of("BlockRequest").set("participantId", 1).set("accountId", 2));
            server.catchUp();

            assertEquals(
                    "9.45 11.55",
                    Watcher.fields(List.of(last(other.sync(), "protection").get("protection")), "lowerBand upperBand"));
            assertEquals(
                    "FLOW 2 BLOCKED",
                    Watcher.fields(last(owner.sync(), "blocks").get("blocks"), "participant accountID status"));
            assertEquals(
                    "snapshot []",
                    last(other, "blocks").get("type").asText() + " "
                            + last(other, "blocks").get("blocks"));
        }
    }

    @Test
    void shouldTellABustAndDropACandleWithoutTrades() throws Exception {
        day.trade(100, 10_00);
        day.at("2026-01-30T10:01:00Z").trade(200, 20_00);
        try (StreamServer server = new StreamServer(day)) {
            String[] channels = {"trades ELM", "fills", CANDLES};
            Watcher staying = server.watch(FLOW).subscribe(channels);
            Watcher away = server.watch(FLOW).subscribe(channels);
            long wrong = last(staying, "trades").at("/trades/1/tradeID").asLong();
            bust(wrong);
            server.catchUp();

            for (Watcher watcher :
                    List.of(staying.sync(), server.watch(FLOW).resume(away).sync())) {
                assertEquals(
                        wrong + " 20.00", Watcher.fields(last(watcher, "trades").get("busts"), TRADE_ID + " price"));
                assertEquals("BUY, SELL", Watcher.fields(last(watcher, "fills").get("busts"), "side"));
                assertEquals("BUST", last(watcher, "candles").get("gap").asText());
                assertEquals(
                        "10.00 10.00 10.00 10.00 100 1",
                        Watcher.fields(last(watcher, "candles").get("candles"), CANDLE));
            }
            assertEquals(
                    "10.00",
                    Watcher.fields(
                            last(server.watch(null).subscribe("trades ELM"), "trades")
                                    .get("trades"),
                            "price"));
        }
    }

    @Test
    @Tag("slow")
    void shouldKeepTradesThatAreTooOldToBustInCandlesAndPositions() throws Exception {
        day.trade(100, 9_00);
        // Slices of an iceberg make many trades with few events.
        for (int i = 0; i < MessageLimits.MAX_RECENT_TRADES / SLICES; i++) {
            day.sell(100 * SLICES).limit(10_00).display(100).send();
            day.buy(100 * SLICES).limit(10_00).send();
        }
        day.trade(100, 20_00);
        try (StreamServer server = new StreamServer(day)) {
            Watcher watcher = server.watch(FLOW).subscribe("trades ELM", "positions", CANDLES);
            bust(last(watcher, "trades").at("/trades/49/tradeID").asLong());
            server.catchUp();

            assertEquals(
                    "9.00 10.00 9.00 10.00 13107300 131073",
                    Watcher.fields(last(watcher.sync(), "candles").get("candles"), CANDLE));
            assertEquals(
                    "13107300 9.99999237066, -13107300 9.99999237066",
                    Watcher.fields(last(watcher, "positions").get("positions"), "qty averagePrice"));
        }
    }
}
