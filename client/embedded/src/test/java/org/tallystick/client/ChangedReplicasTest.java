package org.tallystick.client;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.entry.HashReportDecoder;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.PegType;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.testing.Seeded;

/** The replicas against the engine's lists and hash, while instruments and accounts change at random. */
class ChangedReplicasTest {
    private static final int SEEDS = Integer.getInteger("tallystick.seeds", 2);
    private static final int STEPS = 700;
    private static final int[] UNITS = {1, 2, 5, 10};

    private final Set<String> applied = new HashSet<>();
    private Random random;
    private ClearedVenue venue;
    private int nextId;

    @Test
    void shouldEqualTheEngineThroughChangesAndRestarts() {
        for (long seed : Seeded.seeds(SEEDS)) {
            random = new Random(seed);
            nextId = 70_000;
            try (ClearedVenue opened = new ClearedVenue(random)) {
                venue = opened;
                run(seed);
            }
        }
        assertTrue(
                applied.containsAll(Set.of(
                        "AmendRequest", "RenameRequest", "DelistRequest", "FreezeRequest", "AccountClosureRequest")),
                applied::toString);
    }

    private void run(long seed) {
        List<MarketFeed> resumed = new ArrayList<>();
        for (int step = 0; step < STEPS; step++) {
            List<ReplicaBook> books = venue.feed.market().books();
            ReplicaBook book = books.get(random.nextInt(books.size()));
            int account = 1 + random.nextInt(ClearedVenue.ACCOUNTS);
            if (step % 5 > 0) {
                trade(book, account);
                continue;
            }
            change(book, account);
            if (step % 200 == 100) {
                MarketFeed restored = MarketFeed.restore(venue.feed.save());
                venue.feed.tap(restored.input());
                resumed.add(restored);
            }
            String when = "seed " + seed + ", step " + step;
            venue.assertListsEqual(venue.feed.ledger(), when);
            assertEquals(
                    venue.client
                            .request(venue.session::hash)
                            .first(HashReportDecoder::new)
                            .marketHash(),
                    venue.feed.market().marketHash(),
                    when);
        }
        for (MarketFeed each : resumed) {
            venue.assertListsEqual(each.ledger(), "resumed, seed " + seed);
            assertArrayEquals(venue.feed.save(), each.save(), "seed " + seed);
        }
    }

    private void trade(ReplicaBook book, int account) {
        ClearedInstrument cleared = venue.feed.ledger().instrument(book.instrumentId());
        if (cleared != null) {
            int assetId = (cleared.base() == null || random.nextBoolean() ? cleared.quote() : cleared.base()).id();
            send(OperatorCommand.of("DepositRequest")
                    .set("assetId", assetId)
                    .set("accountId", account)
                    .set("amount", 200_00));
            if (cleared.mark() == null || random.nextInt(8) == 0) {
                send(on("MarkRequest", book).set("price", price(book)));
            }
        }
        long quantity = (1 + random.nextInt(3)) * (random.nextInt(8) == 0 ? book.lotSize() : 10);
        OrderBuilder order =
                venue.session.order(book.instrumentId()).account(account).limit(price(book));
        switch (random.nextInt(10)) {
            case 0 -> order.display(book.lotSize());
            case 1 -> order.stop(price(book));
            case 2 -> order.pegged(PegType.MID);
            default -> order.timeInForce(TimeInForce.DAY);
        }
        venue.client.request((random.nextBoolean() ? order.buy(quantity) : order.sell(quantity))::send);
    }

    private void change(ReplicaBook book, int account) {
        switch (random.nextInt(14)) {
            case 0 -> relist(book);
            case 1, 2 -> send(on("RenameRequest", book).set("newSymbol", "I" + random.nextInt(8)));
            case 3 -> freeze(account);
            case 4 -> {
                nextId++;
                venue.apply(() -> venue.session.defineAccount(nextId, 1, "brief"));
                send(OperatorCommand.of("AccountClosureRequest").set("accountId", nextId));
            }
            case 5 -> send(on("IndexRequest", book).set("price", price(book)));
            case 6, 7 ->
                send(on("AmendRequest", book)
                        .set("makerFeePpm", random.nextInt(1_000))
                        .set("takerFeePpm", 1_000 + random.nextInt(9_000)));
            default ->
                send(on("AmendRequest", book)
                        .set(random.nextBoolean() ? "tickSize" : "lotSize", UNITS[random.nextInt(UNITS.length)]));
        }
    }

    private void freeze(int account) {
        for (String command : List.of("FreezeRequest", "UnfreezeRequest")) {
            send(OperatorCommand.of(command).set("participantId", 1).set("accountId", account));
            assertEquals(
                    "FreezeRequest".equals(command),
                    MarketFeed.restore(venue.feed.save()).ledger().isFrozen(account));
        }
    }

    private void relist(ReplicaBook book) {
        ClearedInstrument cleared = venue.feed.ledger().instrument(book.instrumentId());
        if (cleared == null) {
            return;
        }
        ClearingTerms terms = cleared.contract().terms();
        // The definition itself delists an expired derivative.
        send(on(terms.isDerivative() && random.nextBoolean() ? "FinalPriceRequest" : "DelistRequest", book)
                .set("price", terms.isDerivative() ? price(book) : OperatorCommand.ABSENT));
        nextId++;
        venue.apply(
                () -> venue.session.defineClearedInstrument(nextId, book.symbol(), "", 2, 1, 0, 10, 10, 1_000, terms));
        venue.apply(() -> venue.session.tradingPhase(nextId, TradingPhase.CONTINUOUS));
        assertTrue(book.isDelisted());
        assertEquals(nextId, venue.feed.book(book.symbol()).instrumentId());
        assertEquals(nextId, venue.feed.names().one(FieldKind.INSTRUMENT, book.symbol()));
    }

    @Test
    void shouldGiveAPriceToThePresentHolderOfASymbol() {
        try (ClearedVenue opened = new ClearedVenue(new Random(Seeded.seed(1)))) {
            venue = opened;
            venue.treasury.mark("I3", BigDecimal.TEN);
            send(on("RenameRequest", venue.feed.book("I3")).set("newSymbol", "OLD"));
            send(on("RenameRequest", venue.feed.book("I4")).set("newSymbol", "I3"));

            venue.treasury.mark("I3", BigDecimal.ONE);

            assertEquals(
                    new BigDecimal("10.00"),
                    venue.feed.ledger().instrument("OLD").mark());
            assertEquals(
                    new BigDecimal("1.00"), venue.feed.ledger().instrument("I3").mark());
        }
    }

    private long price(ReplicaBook book) {
        return (970 + random.nextInt(61)) / book.tickSize() * book.tickSize();
    }

    private static OperatorCommand on(String message, ReplicaBook book) {
        return OperatorCommand.of(message).set("instrumentId", book.instrumentId());
    }

    private void send(OperatorCommand command) {
        if (venue.client.request(() -> venue.session.command(command)).reason() == RejectReason.NONE) {
            applied.add(command.definition().message().name());
        }
    }
}
