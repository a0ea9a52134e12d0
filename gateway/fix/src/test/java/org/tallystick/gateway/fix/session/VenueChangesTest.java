package org.tallystick.gateway.fix.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.tallystick.gateway.fix.RawFixClient.now;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.trading.NameDirectory.Role;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.keys.SigningKey;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.gateway.common.TokenStore;
import org.tallystick.gateway.common.TokenSync;
import org.tallystick.gateway.fix.FixConfig;
import org.tallystick.gateway.fix.FixFixture;
import org.tallystick.gateway.fix.FixGateway;
import org.tallystick.gateway.fix.RawFixClient;
import org.tallystick.testing.Polling;

/** A gateway while an operator changes instruments and customers. */
@Tag("slow")
class VenueChangesTest {
    private static final int GATEWAY = 10;
    private static final int CAROL = 20;
    private static final int TRADER = Role.bits(List.of(Role.TRADER));
    private static final String REVOKED = "35=5|58=the token in Password(554) is unknown or revoked";

    private final FixFixture venue = new FixFixture();
    private final ClientKey gatewayKey = ClientKey.generate("GW");

    @TempDir
    private Path folder;

    @AfterEach
    void stop() {
        venue.close();
        assertEquals(List.of(), venue.warnings);
    }

    private void change(String message, Object... fields) {
        OperatorCommand command = OperatorCommand.of(message);
        for (int i = 0; i < fields.length; i += 2) {
            command.set((String) fields[i], fields[i + 1].toString());
        }
        venue.operate(session -> session.command(command));
    }

    private void defineGateway(Role... roles) {
        venue.operate(session -> session.defineParticipant(GATEWAY, "GW", Role.bits(List.of(roles))));
        venue.operate(session -> session.registerKey("GW", "fix", gatewayKey.publicKey(), Set.of(KeyRole.TRADE)));
    }

    private FixGateway startWithoutAdmin() {
        return venue.start(
                usual -> FixConfig.of(venue.exchange().withKey(gatewayKey), "GW", folder, 0, null, usual.log()));
    }

    private void defineCarol(int id) {
        venue.operate(session -> session.defineParticipant(id, "CAROL", TRADER));
        venue.operate(session -> session.defineAccount(id, id, "MAIN"));
    }

    private String loggedToken(boolean hasFile) {
        TokenStore.Made made = TokenStore.make("CAROL", List.of("trade"), "");
        venue.operate(made.grant().entry()::send);
        if (hasFile) {
            new TokenStore(folder).add(made.grant(), true);
        }
        return made.token();
    }

    private static void expectLogon(FixGateway gateway, String compId, String token, String answer) throws IOException {
        try (RawFixClient client = new RawFixClient(compId, token)) {
            client.connect(gateway).sendLogon();
            client.expect(answer);
        }
    }

    @Test
    void shouldGiveANamesakeNothingOfAClosedCustomer() throws IOException {
        defineGateway(Role.GATEWAY, Role.ALL_TRADERS);
        FixGateway gateway = startWithoutAdmin();
        defineCarol(CAROL);
        TokenStore files = new TokenStore(folder);
        // The gateway's key may not register the role risk.
        List<String> tokens =
                List.of(loggedToken(false), loggedToken(true), files.create("CAROL", List.of("trade", "risk"), ""));
        String ofAlice = files.create("ALICE", List.of("trade", "risk"), "");
        SigningKey key = SigningKey.generate();
        venue.operate(session -> session.registerKey("CAROL", "fix", key.publicKey(), Set.of(KeyRole.TRADE)));
        try (RawFixClient carol = new RawFixClient("CAROL", "")) {
            expectLogon(gateway, "CAROL.file", tokens.get(2), "35=A");
            carol.connect(gateway).sendBytes(LogonTest.signedLogon(carol, key, key));
            carol.expect("35=A");
            change("ParticipantClosureRequest", "participantId", CAROL);
            carol.expect("35=5|58=ACCESS_ENDED: CAROL was closed*");
            assertNull(carol.read());
            defineCarol(CAROL + 1);
            carol.connect(gateway).sendBytes(LogonTest.signedLogon(carol, key, key));
            carol.expect("35=5|58=Username(553) is not the fingerprint of a live key");
        }
        for (FixGateway each : List.of(gateway, startWithoutAdmin())) {
            for (String token : tokens) {
                expectLogon(each, "CAROL", token, REVOKED);
            }
            assertEquals(List.of(), each.tokens().all());
        }
        expectLogon(gateway, "ALICE", ofAlice, "35=A");
        expectLogon(gateway, "CAROL", loggedToken(false), "35=A|34=1");
    }

    @Test
    void shouldDeleteTheFilesOfAClosedCustomer() {
        defineGateway(Role.GATEWAY, Role.ALL_TRADERS);
        defineCarol(CAROL);
        loggedToken(true);
        TokenStore files = new TokenStore(folder);
        files.create("CAROL", List.of("trade"), "");
        change("ParticipantClosureRequest", "participantId", CAROL);
        defineCarol(CAROL + 1);
        FixGateway gateway = startWithoutAdmin();
        try (TokenSync sync =
                new TokenSync(folder, gateway.tokens(), name -> true, gateway::send, venue.warnings::add)) {
            sync.start();
            Polling.await("an empty folder", () -> files.entries().isEmpty());
        }
        assertEquals(List.of(), gateway.tokens().all());
    }

    @Test
    void shouldFollowWhomItRepresentsAndTheirAccounts() throws IOException {
        defineGateway(Role.GATEWAY);
        defineCarol(CAROL);
        String token = loggedToken(false);
        loggedToken(true);
        FixGateway gateway = startWithoutAdmin();
        expectLogon(gateway, "CAROL", token, REVOKED);
        try (TokenSync sync =
                new TokenSync(folder, gateway.tokens(), name -> true, gateway::send, venue.warnings::add)) {
            sync.start().awaitFirstPass();
        }
        change("RepresentRequest", "participantId", GATEWAY, "representedId", CAROL);
        try (RawFixClient carol = new RawFixClient("CAROL", token).logOn(gateway)) {
            change("AccountClosureRequest", "accountId", CAROL);
            venue.operate(session -> session.defineAccount(CAROL + 1, CAROL, "MAIN"));
            carol.order("a", 1, "1", "10");
            carol.expect("150=0|1=MAIN");
            change("FreezeRequest", "participantId", CAROL);
            carol.expect("150=4");
            carol.order("b", 1, "1", "10");
            carol.expect("150=8|103=0|58=FROZEN: *");
            change("UnrepresentRequest", "participantId", GATEWAY, "representedId", CAROL);
            carol.expect("35=5|58=ACCESS_ENDED*");
        }
    }

    @Test
    void shouldFollowANewTickAndARename() throws IOException {
        try (RawFixClient alice = venue.client("ALICE").logOn(venue.start())) {
            alice.order("off", 1, "1", "10.01");
            alice.expect("150=0");
            change("AmendRequest", "instrumentId", 1, "tickSize", 5);
            alice.expect("150=4|58=AMENDED: *");
            alice.order("old", 1, "1", "10");
            alice.expect("150=0");
            alice.send("D", "11=peg|55=ABC|54=1|38=1|40=P|18=R|211=-0.10|60=" + now());
            alice.expect("150=0|211=-2|836=2");

            change("RenameRequest", "instrumentId", 1, "newSymbol", "ABD");
            venue.setUp(market -> market.instrument("ABC", 3, 1, 0, 1));
            alice.order("new", 2, "1", "9");
            alice.expect("150=0|55=ABC|44=9.000");
            alice.send("F", "11=c|41=peg|55=ABC|54=1|60=" + now());
            alice.expect("150=4|41=peg|55=ABD");
        }
    }

    @Test
    void shouldEndSubscriptionsWithADelisting() throws IOException {
        FixGateway gateway = venue.startFeed().start();
        try (RawFixClient books = venue.client("ALICE").logOn(gateway);
                RawFixClient status = venue.client("BOB").logOn(gateway)) {
            books.send("V", "262=m|263=1|264=0|267=1|269=0|146=1|55=ABC");
            books.expect("35=W");
            status.send("e", "324=s|55=ABC|263=1");
            status.expect("35=f");
            change("RenameRequest", "instrumentId", 1, "newSymbol", "ABD");
            books.expect("35=B|58=ABC is now ABD");
            books.expect("35=W|55=ABD");
            status.expect("35=f|58=RENAMED*");
            change("DelistRequest", "instrumentId", 1);
            books.expect("35=Y|262=m|281=0|58=DELISTED*");
            status.expect("35=f|326=18");
            status.expect("35=f|326=18|58=DELISTED*");
        }
    }

    /** Both ids have namesakes by the time of the resend. */
    private RawFixClient leaveReportsBehind() throws IOException {
        defineCarol(CAROL);
        RawFixClient carol = venue.client("CAROL").logOn(venue.start());
        carol.order("a", 1, "3", "10.01");
        carol.expect("150=0");
        change("DelistRequest", "instrumentId", 1);
        carol.expect("150=4|58=DELISTED: *");
        carol.logOut();
        change("AccountClosureRequest", "accountId", CAROL);
        venue.operate(session -> session.defineAccount(CAROL + 1, CAROL, "MAIN"));
        venue.setUp(market -> market.instrument("ABC", 4, 1, 1, 1));
        return carol;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldResendReportsOfWhatEndedBeforeItsStart(boolean hasFeed) throws IOException {
        try (RawFixClient carol = leaveReportsBehind()) {
            carol.logOn((hasFeed ? venue.startFeed() : venue).start()).send("2", "7=2|16=3");
            carol.expect("34=2|150=0|55=ABC|1=MAIN|38=3|44=10.01");
            carol.expect("34=3|150=4|55=ABC|1=MAIN|38=3|44=10.01");
        }
    }

    @Test
    void shouldNeedNoHistoryForWhatWasDelistedWhileItRan() throws IOException {
        venue.startFeed().stopFeed();
        FixGateway gateway = venue.start();
        try (RawFixClient alice = venue.client("ALICE").logOn(gateway)) {
            alice.order("a", 1, "3", "10.01");
            alice.expect("150=0");
            alice.logOut();
            change("DelistRequest", "instrumentId", 1);

            alice.logOn(gateway).send("2", "7=4|16=4");
            alice.expect("34=4|150=4|55=ABC|38=3|44=10.01");
        }
    }

    @Test
    void shouldNotGuessDecimalsWithoutAHistory() throws IOException {
        try (RawFixClient carol = leaveReportsBehind()) {
            venue.startFeed().stopFeed();
            carol.logOn(venue.start()).send("2", "7=2|16=3");
            carol.expect("34=2|35=B|58=This message replaces the report NEW of the order a*");
            carol.expect("34=3|35=B");
        }
    }
}
