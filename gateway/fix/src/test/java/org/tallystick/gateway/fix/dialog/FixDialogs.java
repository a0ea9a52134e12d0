package org.tallystick.gateway.fix.dialog;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.tallystick.client.BlockingClient;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.clearing.Treasury;
import org.tallystick.codecs.entry.ListedAccountDecoder;
import org.tallystick.codecs.entry.ListedInstrumentDecoder;
import org.tallystick.codecs.entry.ListedParticipantDecoder;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.gateway.fix.FixFixture;
import org.tallystick.gateway.fix.FixGateway;
import org.tallystick.testing.Polling;

/** Gives each test a firm, another firm and an instrument of its own. All are defined while the gateway runs. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FixDialogs {
    FixFixture venue;
    FixGateway gateway;
    String symbol;
    String firmName;
    String otherName;
    FixPeer firm;
    FixPeer other;

    private int tests;

    @BeforeAll
    void startGateway() {
        venue = newVenue();
        gateway = venue.start();
    }

    FixFixture newVenue() {
        return new FixFixture();
    }

    @AfterAll
    void stopGateway() {
        venue.close();
        assertEquals(List.of(), venue.warnings);
    }

    @BeforeEach
    void logOn() throws IOException {
        tests++;
        symbol = "S" + tests;
        firmName = "FIRM" + tests;
        otherName = "OTHER" + tests;
        venue.setUp(market -> market.instrument(symbol).participant(firmName).participant(otherName));
        firm = connectFirm();
        other = connect(otherName);
    }

    FixPeer connectFirm() throws IOException {
        return connect(firmName);
    }

    FixPeer connect(String compId, String... logonFields) throws IOException {
        return FixPeer.of(venue.client(compId).logOn(gateway, logonFields), symbol);
    }

    @AfterEach
    void disconnect() throws IOException {
        firm.close();
        other.close();
    }

    /** The firm is long 5 of a new perpetual, and the other firm is short. */
    void openPerpetual() throws IOException {
        disconnect();
        symbol = "PERP" + symbol;
        venue.definePerpetual(symbol, firmName, otherName);
        firm = connect(firmName + ".perp", "35004=Y");
        other = connect(otherName + ".perp");
        other.place("short", 2, 5, "100");
        firm.place("long", 1, 5, "100");
        firm.expect("150=F");
        other.expect("150=F");
    }

    void mark(int price) {
        venue.setUp(market -> market.treasury().mark(symbol, BigDecimal.valueOf(price)));
    }

    /** Lets the other firm trade with itself. */
    void tradeAt(String price) throws IOException {
        other.order("11=t1|54=1|38=1|40=2|5701=1|44=" + price)
                .order("11=t2|54=2|38=1|40=2|5701=1|44=" + price)
                .rest();
    }

    <T> T asOperator(Function<BlockingClient<IllegalStateException>, T> work) {
        try (BlockingClient<IllegalStateException> client = new BlockingClient<>(
                venue.admin().connect(FixFixture.OPERATOR, new ConnectionListener() {}),
                venue.admin().idleStrategy()::idle,
                Polling.TIMEOUT,
                IllegalStateException::new)) {
            client.attach(SessionConfig.of(FixFixture.OPERATOR, "dialogs"), new SessionListener() {});
            return work.apply(client);
        }
    }

    /** Defines an instrument whose prices may be zero or less, and opens it. */
    void defineSpread(String name) {
        define(name, "", InstrumentKind.SPREAD);
    }

    void define(String name, String description, InstrumentKind kind) {
        assertEquals(RejectReason.NONE, asOperator(client -> {
            ExchangeSession session = client.session();
            int id = 1
                    + client.list(session.listing().begin(ListKind.INSTRUMENTS), ListedInstrumentDecoder::new)
                            .size();
            return client.request(() -> session.defineInstrument(id, name, description, kind, 2, 1, 0, 1, 1, 1000))
                    .reason();
        }));
        venue.setUp(market -> market.phase(name, TradingPhase.CONTINUOUS));
    }

    void commandForInstrument(OperatorCommand command) {
        commandForInstrument(symbol, command);
    }

    void commandForInstrument(String name, OperatorCommand command) {
        assertEquals(RejectReason.NONE, asOperator(client -> {
            ExchangeSession session = client.session();
            client.list(session.listing().begin(ListKind.INSTRUMENTS), ListedInstrumentDecoder::new).stream()
                    .filter(each -> name.equals(each.symbol()))
                    .forEach(each -> command.set("instrumentId", each.instrumentId()));
            return client.request(() -> session.command(command)).reason();
        }));
    }

    void commandForFirm(OperatorCommand command) {
        assertEquals(RejectReason.NONE, asOperator(client -> {
            command.set("participantId", participantId(client, firmName));
            return client.request(() -> client.session().command(command)).reason();
        }));
    }

    void deposit(String participant, String asset, int amount) {
        asOperator(client -> {
            int owner = participantId(client, participant);
            int account =
                    client.list(client.session().listing().begin(ListKind.ACCOUNTS), ListedAccountDecoder::new).stream()
                            .filter(each -> each.participantId() == owner)
                            .findFirst()
                            .orElseThrow()
                            .accountId();
            return new Treasury<>(client).deposit(asset, account, BigDecimal.valueOf(amount), Treasury.NO_REFERENCE);
        });
    }

    private static int participantId(BlockingClient<IllegalStateException> client, String name) {
        return client
                .list(client.session().listing().begin(ListKind.PARTICIPANTS), ListedParticipantDecoder::new)
                .stream()
                .filter(each -> name.equals(each.name()))
                .findFirst()
                .orElseThrow()
                .participantId();
    }
}
