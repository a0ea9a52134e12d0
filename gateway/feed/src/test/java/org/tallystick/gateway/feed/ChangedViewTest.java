package org.tallystick.gateway.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.access.AccessRefusedException;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.trading.Trader;
import org.tallystick.client.trading.TradingException;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.embedded.EmbeddedExchange;
import org.tallystick.node.Durability;

/** A feed process and its readers, while instruments change and a customer's name goes to another. */
@Tag("slow")
class ChangedViewTest {
    private static final int DAVE = 5;
    private static final int DAVES_ACCOUNT = 4;

    private final String address = Venue.freeAddress();
    private final List<AutoCloseable> opened = new ArrayList<>();
    private final EmbeddedExchange embedded =
            EmbeddedExchange.launch(EmbeddedConfig.defaults().durability(Durability.MEMORY));
    private final Venue venue = new Venue(embedded.withKey(embedded.developmentKey()), 1);

    @TempDir
    private Path folder;

    private FeedServer server;

    @BeforeEach
    void startServer() {
        server = FeedServer.launch(FeedConfig.of(venue.exchange, folder, address)
                .channel("aeron:ipc?term-length=1m")
                .log(line -> {})
                .build());
        server.ready().orTimeout(Venue.TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(opened);
        CloseHelper.closeAll(server, venue, embedded);
    }

    private MarketFeed read(MarketFeed feed, ClientKey key) {
        opened.add(feed);
        return level(feed.connect(embedded.eventStreamConfig().key(key).feeds(List.of(address))));
    }

    private MarketFeed level(MarketFeed feed) {
        long seq = venue.eventSeq();
        assertTrue(feed.pollUntil(() -> feed.isCaughtUp() && feed.seq() >= seq, Venue.TIMEOUT));
        return feed;
    }

    private void apply(OperatorCommand command) {
        assertEquals(
                RejectReason.NONE,
                venue.operator
                        .request(() -> venue.operator.session().command(command))
                        .reason());
    }

    private List<String> reports(MarketFeed feed, String participant, ClientKey key) {
        List<String> lines = new ArrayList<>();
        feed.dropCopy()
                .subscribe(
                        participant,
                        (id, report) -> lines.add(report.execType() + " "
                                + feed.names().ownedAccount(report.accountId()) + " "
                                + feed.names().symbol(report.instrumentId()) + " "
                                + feed.names().instrument(report.instrumentId()).price(report.price())));
        read(feed, key);
        return lines;
    }

    @Test
    void shouldKeepAClosedCustomerApartFromItsSuccessorAndFromOthers() {
        List<String> seenByBob = new ArrayList<>();
        MarketFeed bob = read(new MarketFeed(), venue.keys.get(1))
                .tap((seq, topic, template, buffer, offset, length) ->
                        seenByBob.add(WireSchema.events().nameOf(template)));
        Trader dave = venue.market.trader("DAVE");
        ClientKey key = venue.register("DAVE", "main", KeyRole.TRADE);
        ClientKey viewKey = venue.register("DAVE", "audit", KeyRole.VIEW);
        dave.place(dave.order("ABC").buy(1).limit(10_01)).join();
        MarketFeed own = read(new MarketFeed(), key);
        byte[] saved = own.save();
        apply(OperatorCommand.of("DelistRequest").set("instrumentId", Venue.SPOT));
        apply(OperatorCommand.of("FreezeRequest").set("participantId", DAVE));
        assertTrue(level(own).ledger().isFrozen(DAVES_ACCOUNT));
        assertFalse(read(new MarketFeed(), venue.keys.get(1)).ledger().isFrozen(DAVES_ACCOUNT));

        apply(OperatorCommand.of("ParticipantClosureRequest").set("participantId", DAVE));

        assertThrows(AccessRefusedException.class, () -> own.pollUntil(() -> false, Venue.TIMEOUT));
        String end = assertThrows(TradingException.class, () -> dave.await(() -> false))
                .getMessage();
        assertTrue(end.contains("ACCESS_ENDED; its participant was closed"), end);
        level(bob);
        assertEquals(List.of("PhaseChanged", "InstrumentDelisted"), seenByBob);

        venue.market.instrument("ABC", 0, 1, 0, 1).participant("DAVE");
        assertEquals(
                RejectReason.NONE,
                venue.operator
                        .request(() -> venue.operator
                                .session()
                                .registerKey("DAVE", "main", key.publicKey(), Set.of(KeyRole.TRADE)))
                        .reason());
        level(bob);
        server.close();
        startServer();
        assertEquals(List.of(), reports(new MarketFeed(), "DAVE", key));
        assertEquals(RejectReason.NOT_AUTHORIZED, refusal(MarketFeed.restore(saved), key));
        assertEquals(RejectReason.KEY_REVOKED, refusal(new MarketFeed().viewOf(DAVE), viewKey));
        List<String> past = List.of("NEW DAVE/main ABC 10.01", "CANCELED DAVE/main ABC 10.01");
        assertEquals(past, reports(new MarketFeed().viewOf(DAVE), "DAVE", embedded.developmentKey()));
        assertEquals(past.subList(1, 2), reports(MarketFeed.restore(saved), "DAVE", embedded.developmentKey()));

        var prying = venue.firms.get(1);
        prying.request(
                prying.session().order(Venue.SPOT).account(DAVES_ACCOUNT).buy(1).limit(1)::send);
        level(bob);
        assertEquals(List.of("REJECTED account:4 ABC 0.01"), reports(new MarketFeed(), "BOB", venue.keys.get(1)));
    }

    private RejectReason refusal(MarketFeed feed, ClientKey key) {
        return assertThrows(AccessRefusedException.class, () -> read(feed, key)).reason();
    }

    @Test
    void shouldKeepAViewAndAWatchingTraderCurrent() {
        MarketFeed live = read(new MarketFeed(), venue.keys.get(0));
        Trader trader = venue.market.trader("DAVE");
        trader.await(() -> trader.book("ABC") != null);
        venue.trade(100);
        byte[] saved = level(live).save();

        apply(OperatorCommand.of("AmendRequest")
                .set("instrumentId", Venue.FUTURE)
                .set("tickSize", 2)
                .set("takerFeePpm", 900));
        venue.trade(19);
        apply(OperatorCommand.of("DelistRequest").set("instrumentId", Venue.SPOT));
        apply(OperatorCommand.of("RenameRequest")
                .set("instrumentId", Venue.FUTURE)
                .set("newSymbol", "ABC"));

        MarketFeed whole = read(new MarketFeed(), embedded.developmentKey());
        for (MarketFeed view : List.of(level(live), read(MarketFeed.restore(saved), venue.keys.get(0)))) {
            assertEquals(Displayed.of(whole), Displayed.of(view));
            assertEquals(whole.ledger().positions(1), view.ledger().positions(1));
            assertEquals(900, view.ledger().instrument("ABC").contract().terms().takerFeePpm());
        }
        trader.catchUp();
        assertEquals(Venue.FUTURE, trader.book("ABC").instrumentId());
        assertEquals(2, trader.instrument("ABC").tickSize());
        assertEquals(1, trader.instruments().size());
    }
}
