package org.tallystick.client.market;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.client.EventStreamException;
import org.tallystick.client.FrameReader;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.feed.FeedPacketDecoder;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.flow.run.EngineSession;
import org.tallystick.testing.Seeded;

/** The public feed and the saved snapshots of a venue whose instruments and customers come and go. */
class ChangedFeedTest {
    private static final int USD = 1;
    private static final List<ClearingTerms.Tier> TIERS = List.of(new ClearingTerms.Tier(0, 100_000, 50_000));

    private final ReaderState state = new ReaderState();
    private final EngineSession session =
            new EngineSession(new FrameReader(state.feed().input())::onFrame);
    private final Random random = new Random(Seeded.seed(1));
    private int lastId = 100_000;

    /** A reader of the public feed, with a listener that keeps levels by instrument. */
    private final class Mirror implements MarketListener {
        private final MarketFeed feed = new MarketFeed().subscribe(this);
        private final ViewUpdates updates = new ViewUpdates(feed.state());
        private final Map<Integer, String> symbols = new TreeMap<>();
        private final Map<Integer, Set<String>> levels = new HashMap<>();
        private final ExpandableArrayBuffer items = new ExpandableArrayBuffer();
        private int end;

        void join(ReaderState source) {
            PublicItems all = source.packets.snapshot(source.kept());
            assertTrue(updates.applySnapshot(source.packetSeq(), 0, all.between(0, all.length()), all.length()));
        }

        void onPacket(DirectBuffer packet) {
            int length = packet.capacity() - PublicItems.FIRST_ITEM;
            items.putBytes(end, packet, PublicItems.FIRST_ITEM, length);
            end += length;
            if (packet.getByte(MessageHeaderDecoder.ENCODED_LENGTH + FeedPacketDecoder.lastEncodingOffset()) == 1) {
                assertTrue(updates.applyPublic(state.packetSeq(), 0, items, 0, end));
                end = 0;
            }
        }

        @Override
        public void onInstrument(ReplicaBook book) {
            assertFalse(symbols.containsValue(book.symbol()), "the predecessor has gone before");
            symbols.put(book.instrumentId(), book.symbol());
            assertNull(levels.put(book.instrumentId(), new HashSet<>()));
        }

        @Override
        public void onAmended(ReplicaBook book, String previousSymbol) {
            assertEquals(previousSymbol, symbols.put(book.instrumentId(), book.symbol()));
        }

        @Override
        public void onLevel(ReplicaBook book, Side side, long price, long quantity, int orders) {
            if (quantity == 0) {
                assertTrue(levels.get(book.instrumentId()).remove(side + " " + price));
            } else {
                levels.get(book.instrumentId()).add(side + " " + price);
            }
        }

        @Override
        public void onDelisted(ReplicaBook book) {
            symbols.remove(book.instrumentId());
            assertEquals(Set.of(), levels.remove(book.instrumentId()));
        }

        void assertIsCurrent() {
            assertEquals(shown(state.feed()), shown(feed));
            assertEquals(feed.market().books().size(), symbols.size());
            symbols.forEach((id, symbol) -> assertEquals(id, feed.book(symbol).instrumentId()));
            assertTrue(feed.ledger().isComplete());
        }
    }

    private static List<Object> shown(MarketFeed feed) {
        List<Object> all = new ArrayList<>();
        for (ReplicaBook book : feed.market().books()) {
            ClearedInstrument cleared = feed.ledger().instrument(book.instrumentId());
            all.add(List.of(book.symbol(), book.tickSize(), book.lotSize(), book.phase(), book.upperCollar()));
            all.add(List.of(cleared.symbol(), cleared.contract(), cleared.mark(), cleared.safeguards()));
            all.add(Arrays.asList(cleared.settlementTerms(), cleared.nextFunding(), book.protection.isAnchored()));
            book.forEachResting(order -> all.add(List.of(order.entryId(), order.price(), order.displayedQty())));
        }
        return all;
    }

    @BeforeEach
    void open() {
        session.open(GenesisParameters.of(7, ClockMode.FLOW, "OPERATOR"));
        session.transactTimeNs(0);
        session.command(OperatorCommand.of("AssetDefinition")
                .set("newId", USD)
                .set("symbol", "USD")
                .set("decimals", 0));
        for (int account = 1; account <= 2; account++) {
            session.defineAccount(account, 1, "a" + account);
            session.command(OperatorCommand.of("DepositRequest")
                    .set("assetId", USD)
                    .set("accountId", account)
                    .set("amount", 1L << 40));
        }
    }

    private int list(String symbol) {
        lastId++;
        ClearingKind kind = lastId % 2 == 0 ? ClearingKind.FUTURE : ClearingKind.PERPETUAL;
        session.defineClearedInstrument(
                lastId, symbol, "", 0, 1, 0, 1, 1, 1_000, ClearingTerms.derivative(kind, USD, 0, 0, TIERS));
        session.tradingPhase(lastId, TradingPhase.CONTINUOUS);
        send("MarkRequest", lastId, "price", 1_003);
        send("ProtectionRequest", lastId, "collar", 7);
        return lastId;
    }

    private void send(String message, int instrumentId, String field, Object value) {
        session.command(
                OperatorCommand.of(message).set("instrumentId", instrumentId).set(field, value.toString()));
    }

    private void step() {
        ReplicaBook book = state.feed().market().books().get(random.nextInt(3));
        int id = book.instrumentId();
        long price = (990 + random.nextInt(21)) / book.tickSize() * book.tickSize();
        switch (random.nextInt(32)) {
            case 0 -> {
                send(random.nextBoolean() ? "DelistRequest" : "FinalPriceRequest", id, "price", price);
                list(book.symbol());
            }
            case 1, 2, 3 -> send("RenameRequest", id, "newSymbol", "F" + random.nextInt(5));
            case 4, 5, 6 ->
                send(
                        "AmendRequest",
                        id,
                        List.of("tickSize", "lotSize", "takerFeePpm").get(random.nextInt(3)),
                        1 + random.nextInt(4));
            case 7, 8 -> send("IndexRequest", id, "price", price);
            case 9, 10, 11, 12 -> send("BasisRequest", id, "basisPpm", random.nextInt(-9_000, 9_000));
            case 13, 14 -> send("FundingTermsRequest", id, "fundingIntervalMs", 60_000 * random.nextInt(3));
            default -> {
                OrderBuilder order = session.order(id).limit(price);
                (random.nextBoolean()
                                ? order.account(1).buy(12)
                                : order.account(2).sell(24))
                        .send();
            }
        }
    }

    @Test
    void shouldShowTheSameMarketLiveAndAfterAnyGap() {
        List.of("F0", "F1", "F2").forEach(this::list);
        Mirror live = new Mirror();
        Mirror rejoining = new Mirror();
        Mirror loading = new Mirror();
        live.join(state);
        state.onPacket(live::onPacket);
        for (int i = 0; i < Integer.getInteger("tallystick.steps", 1_500); i++) {
            step();
            live.assertIsCurrent();
            if (random.nextInt(25) == 0) {
                rejoining.join(ReaderState.restore(state.save()));
                rejoining.assertIsCurrent();
                loading.feed.state().load(state.saveViewOf(1));
                loading.assertIsCurrent();
                assertArrayEquals(state.saveViewOf(1), loading.feed.save());
            }
        }
    }

    @Test
    void shouldFollowARenameInASubscription() {
        int id = list("OLD");
        List<String> heard = new ArrayList<>();
        state.feed()
                .subscribe(
                        new MarketListener() {
                            @Override
                            public void onBook(ReplicaBook book) {
                                heard.add(book.symbol());
                            }
                        },
                        "OLD");

        send("RenameRequest", id, "newSymbol", "NEW");
        session.order(id).account(1).buy(1).limit(1_000).send();

        assertEquals(List.of("NEW"), heard);
        assertNull(state.feed().book("OLD"));
    }

    @Test
    void shouldPublishNothingOfCustomers() {
        long before = state.packetSeq();
        passCustomer(2);
        assertEquals(before, state.packetSeq());
    }

    private void passCustomer(int id) {
        session.defineParticipant(id, "ALICE", 1);
        session.defineAccount(id + 2, id, "main");
        session.command(
                OperatorCommand.of("RolesRequest").set("participantId", id).set("roles", 5));
        session.command(
                OperatorCommand.of("FeeRatesRequest").set("participantId", id).set("takerFeePpm", 1));
        session.command(OperatorCommand.of("FreezeRequest").set("participantId", id));
        assertTrue(state.feed().ledger().isFrozen(id + 2));
        session.command(OperatorCommand.of("ParticipantClosureRequest").set("participantId", id));
        assertTrue(state.feed().names().hasEnded(FieldKind.PARTICIPANT, id));
    }

    @Test
    void shouldNotGrowWithWhatHasEnded() {
        int rounds = Integer.getInteger("tallystick.rounds", 400);
        int firstId = lastId + 1;
        int early = 0;
        for (int i = 1; i <= rounds; i++) {
            int id = list("F");
            send("AmendRequest", id, "tickSize", 2);
            send("IndexRequest", id, "price", 1_000);
            send("LiquidationFeeRequest", id, "liquidationFeePpm", 1);
            session.order(id).account(1).buy(2).limit(1_000).send();
            session.order(id).account(2).sell(1).limit(1_000).send();
            send("FinalPriceRequest", id, "price", 1_000);
            passCustomer(id);
            early = i == rounds / 10 ? state.save().length : early;
        }

        assertEquals(1, state.feed().book("F").trades());
        assertEquals(early, state.save().length);
        assertThrows(EventStreamException.class, () -> state.feed().market().book(firstId));
        assertNull(state.feed().market().accountName(firstId + 2));
        assertNull(state.feed().names().instrument(firstId).text());
        assertNull(state.feed().names().of(FieldKind.PARTICIPANT, firstId).text());
    }
}
