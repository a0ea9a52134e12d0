package org.tallystick.gateway.fix.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.gateway.fix.RawFixClient.field;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.client.access.TokenTable;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.keys.SigningKey;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.LimitKind;
import org.tallystick.gateway.common.TokenStore;
import org.tallystick.gateway.fix.FixConfig;
import org.tallystick.gateway.fix.FixFixture;
import org.tallystick.gateway.fix.FixGateway;
import org.tallystick.gateway.fix.RawFixClient;
import org.tallystick.testing.Polling;

/** How a session begins and ends. */
@Tag("slow")
class LogonTest {
    private static final int CAROL = 40;
    private static final int ERIN = 41;

    private static FixFixture venue;
    private static FixGateway first;
    private static FixGateway second;

    @BeforeAll
    static void start() {
        venue = new FixFixture();
        first = venue.start();
        second = venue.start();
    }

    @AfterAll
    static void stop() {
        venue.close();
        assertEquals(List.of(), venue.warnings);
    }

    private static void expectLogout(RawFixClient client, String text) throws IOException {
        client.expect("35=5|58=" + text);
        assertNull(client.read());
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            ALICE; 98=0|108=0; a Logon needs a token in Password(554), or a signature in RawData(96)
            ALICE; 98=0|108=0|554=guess; the token in Password(554) is unknown or revoked
            ALICE; 98=0|554=$; the Logon is invalid: Required tag missing*
            ALICE; 98=1|108=0|554=$; EncryptMethod(98) must be 0
            ALICE; 98=0|108=3601|554=$; HeartBtInt(108) must be 0 to 3600
            ALICE.a b; 98=0|108=0|554=$; a session's name has 1 to 19 printable characters without spaces
            ALICE; 98=0|108=0|554=$|35002=5; the Logon is invalid: Value is incorrect*
            ALICE; 98=0|108=0|554=$|35003=3600001; CancelOnDisconnectWindow(35003) must be 0 to 3600000 ms
            ALICE.drop; 98=0|108=0|554=$|35002=1; cancel-on-disconnect needs the role trade*
            ALICE.high; 98=0|108=0|554=$|789=9; NextExpectedMsgSeqNum(789) is too high*
            NOBODY; 98=0|108=0|554=$; the exchange has no participant NOBODY that this gateway represents
            ALICE; 98=0|108=0|95=1|96=x|553=nokey; Username(553) is not the fingerprint of a live key
            """)
    void aRefusalSaysWhy(String compId, String fields, String text) throws IOException {
        try (RawFixClient client = venue.client(compId).connect(first)) {
            client.send("A", fields.replace("$", client.token));
            expectLogout(client, text);
        }
    }

    @Test
    void aLogonThatIsTooLowLearnsTheExpectedNumber() throws IOException {
        try (RawFixClient client = venue.client("ALICE.low").logOn(first)) {
            client.logOut();
            for (String flags : List.of("", "43=Y|122=20200101-00:00:00|")) {
                client.nextOut = 1;
                client.connect(second).send("A", flags + "98=0|108=0|554=" + client.token);
                expectLogout(client, "MsgSeqNum too low, expecting 3 but received 1");
            }
            client.nextOut = 3;
            client.logOn(first).logOut();
        }
    }

    static String signedLogon(RawFixClient client, SigningKey key, SigningKey signer) {
        String header = client.header("A", client.nextOut++).replaceFirst("(\\|52=[^|]*)", "$1\\4567");
        String text = String.join("\n", "tallystick-fix-1", field(header, 52), field(header, 34), client.compId, "N");
        String signature = Base64.getEncoder().encodeToString(signer.sign(text.getBytes(StandardCharsets.US_ASCII)));
        return RawFixClient.frame(header + "98=0|108=0|553=" + key.fingerprint() + "|95=88|96=" + signature);
    }

    @Test
    void aSignatureLogsOnOnceAndUntilItsKeyIsRevoked() throws IOException {
        SigningKey key = SigningKey.generate();
        venue.operate(session -> session.registerKey("BOB", "fix", key.publicKey(), Set.of(KeyRole.TRADE)));
        try (RawFixClient client = new RawFixClient("BOB.signed", "");
                RawFixClient other = new RawFixClient("BOB.signed", "")) {
            String logon = signedLogon(client, key, key);
            client.connect(first).sendBytes(logon);
            client.expect("35=A");

            other.connect(second).sendBytes(logon);
            expectLogout(other, "this signature was used before; sign a new SendingTime(52)");
            other.connect(second).sendBytes(signedLogon(other, key, SigningKey.generate()));
            expectLogout(other, "RawData(96) is not this key's signature of: tallystick-fix-1*");
            client.order("signed", 1, "1", "10");
            client.expect("35=8|150=0");

            venue.operate(session -> session.revokeKey(key.publicKey()));
            expectLogout(client, "the key " + key.fingerprint() + " is revoked");
            client.connect(second).sendBytes(signedLogon(client, key, key));
            expectLogout(client, "Username(553) is not the fingerprint of a live key");
        }
    }

    @Test
    void aTokenOfTheLogHoldsAtEveryGatewayUntilItIsRevoked() throws IOException {
        String token = "tally_of_the_log";
        // More than a page, so that the gateways must read on.
        IntStream.range(0, MessageLimits.TOKENS_PER_PAGE)
                .forEach(other -> venue.operate(session -> session.revokeToken(TokenTable.hashOf("t" + other), "BOB")));
        venue.operate(
                session -> session.registerToken(TokenTable.hashOf(token), "ALICE", Set.of(KeyRole.TRADE), "", 0));
        try (RawFixClient client = new RawFixClient("ALICE.logged", token).logOn(first)) {
            client.order("logged", 1, "1", "10");
            client.expect("35=8|150=0");

            venue.operate(session -> session.revokeToken(TokenTable.hashOf(token), "ALICE"));
            expectLogout(client, "the token " + TokenTable.idOf(TokenTable.hashOf(token)) + " is revoked");
            client.connect(second).sendLogon();
            expectLogout(client, "the token in Password(554) is unknown or revoked");
        }
    }

    @Test
    void aRevocationInTheLogOverrulesAFolder() throws IOException {
        try (RawFixClient client = venue.client("ALICE.copied")) {
            venue.operate(session -> session.revokeToken(TokenTable.hashOf(client.token), "ALICE"));
            client.connect(first).sendLogon();
            expectLogout(client, "the token in Password(554) is unknown or revoked");
        }
    }

    @Test
    void aRevokedTokenEndsItsSession() throws IOException {
        try (RawFixClient client = venue.client("ALICE.revoked").logOn(first)) {
            venue.revoke(client.token);
            expectLogout(client, "the token " + TokenStore.idOf(client.token) + " is revoked");
        }
    }

    @Test
    void nextExpectedNumbersCloseBothGapsWithoutResendRequests() throws IOException {
        try (RawFixClient client = venue.client("ALICE.next").logOn(first)) {
            client.order("next", 1, "1", "10");
            client.expect("35=8|34=2");
            client.nextOut++;

            client.connect(second).sendLogon("789=2");

            client.expect("35=A|34=3|789=3");
            client.expect("35=8|34=2|43=Y|11=next");
            client.expect("35=4|34=3|36=4");
            client.sendBytes(RawFixClient.frame(client.header("4", 3) + "43=Y|123=Y|36=5"));
            client.send("1", "112=on");
            client.expect("35=0|34=4");
        }
    }

    @Test
    void aLogonThatGoesOnWithTheNumbersReplacesTheConnection() throws IOException {
        try (RawFixClient old = venue.client("ALICE.twice").logOn(first);
                RawFixClient next = venue.client("ALICE.twice")) {
            next.nextOut = 2;
            next.connect(first).sendLogon();

            next.expect("35=A|34=2");
            assertNull(old.read());
        }
    }

    @Test
    void aKilledParticipantKeepsItsSession() throws IOException {
        venue.operate(session -> session.defineParticipant(CAROL, "CAROL", 1));
        venue.setUp(market -> market.participant("CAROL", "main"));
        venue.operate(
                session -> session.command(OperatorCommand.of("KillRequest").set("participantId", CAROL)));
        try (RawFixClient client = venue.client("CAROL").logOn(first)) {
            client.order("killed", 1, "1", "10");
            client.expect("35=8|150=8|58=BLOCKED*");
            client.send("1", "112=on");
            client.expect("35=0|112=on");
            client.logOut();
        }
    }

    /** Under the limit, the leader takes a burst of about 1,000 notes, and then 21 a second. */
    @Test
    void aReadersFloodIsThrottledAndDoesNotHoldUpItsParticipantsOrders() throws IOException {
        venue.operate(session -> session.defineParticipant(ERIN, "ERIN", 1));
        venue.setUp(market -> market.participant("ERIN", "main"));
        venue.operate(session -> session.command(OperatorCommand.of("LimitRequest")
                .set("participantId", ERIN)
                .set("limitKind", LimitKind.MESSAGE_RATE.value())
                .set("limitValue", "1")));
        try (RawFixClient trader = venue.client("ERIN").logOn(first);
                RawFixClient reader = new RawFixClient("ERIN", venue.token("ERIN", KeyRole.VIEW)).logOn(first)) {
            for (int i = 0; i < 3000; i++) {
                reader.send("0", "44=1");
            }
            while (reader.lastIn < 1010) {
                reader.expect("35=3");
            }

            trader.order("ahead", 1, "1", "10");
            trader.expect("35=8|150=0");

            // A full window of 256 notes would have stood before the order.
            String next = first.metrics()
                    .split("next_out\\{session=\"ERIN/fixr\"} ")[1]
                    .split("\n")[0];
            assertTrue(Integer.parseInt(next) < 1250, next);
        }
        Polling.await("the end of the reader's session", () -> !first.metrics().contains("ERIN/fixr"));
    }

    /** The gateway closes a connection once the exchange knows of its end. A lost client shows in the metrics. */
    @ParameterizedTest
    @CsvSource({
        "0, 0, drop, false", "0, 0, logout, false", "1, 0, drop, true", "1, 0, logout, false", "1, 0, stop, true",
        "2, 0, drop, false", "2, 0, logout, true", "2, 0, stop, false", "3, 0, drop, true", "3, 0, logout, true",
        "4, 0, drop, true", "3, 600000, drop, false", "2, 600000, logout, false"
    })
    void ordersAreCancelledAsTheLogonAsks(int mode, int windowMs, String end, boolean cancels) throws IOException {
        String name = end + mode + "-" + windowMs;
        FixGateway gateway = "stop".equals(end) ? venue.start() : first;
        try (RawFixClient client =
                venue.client("ALICE.c" + name).logOn(gateway, "35002=" + mode, "35003=" + windowMs)) {
            client.order(name, 1, "1", "10");
            client.expect("35=8|150=0");
            switch (end) {
                case "logout" -> client.logOut();
                case "stop" -> {
                    gateway.close();
                    expectLogout(client, "the gateway is shutting down; log on at another");
                }
                default -> drop(client);
            }

            client.logOn(second);
            client.send("H", "11=" + name + "|55=ABC|54=1");
            client.expect("35=8|150=I|39=" + (cancels ? 4 : 0));
        }
    }

    private static void drop(RawFixClient client) throws IOException {
        String label = "{session=\"" + client.compId.replace(".", "/fix.") + "\"}";
        assertTrue(first.metrics().contains("tallystick_fix_session_next_in" + label + " " + client.nextOut + "\n"));
        client.close();
        Polling.await("the session's end", () -> !first.metrics().contains(label));
    }

    @Test
    void theParticipantsOtherOrdersGoWhenTheWindowEnds() throws IOException {
        venue.setUp(market -> market.participant("DAVE"));
        try (RawFixClient trader = venue.client("DAVE").logOn(second);
                RawFixClient guard = venue.client("DAVE.guard").logOn(first, "35002=4", "35003=200")) {
            trader.order("guarded", 1, "1", "10");
            trader.expect("35=8|150=0");
            drop(guard);
            trader.expect("35=8|11=guarded|150=4");
        }
    }

    @Test
    void aFullGatewaySaysSoAndItsLogHasNoPassword() throws IOException {
        FixGateway gateway = venue.start(config -> new FixConfig(
                config.exchange(),
                config.principal(),
                config.tokenFolder(),
                config.address(),
                null,
                false,
                1,
                config.messageLog(),
                config.log(),
                config.schedules()));
        try (RawFixClient only = venue.client("ALICE.only").logOn(gateway);
                RawFixClient more = venue.client("ALICE.more").connect(gateway)) {
            more.sendLogon();
            expectLogout(
                    more, "the gateway has no capacity for another session of this participant; try another gateway");
            more.connect(gateway).send("A", "98=0|108=0554=hush|553=" + more.token);
            more.expect("35=5");
            only.sendBytes("8=FIX.4.4|9=5|35=A|554=hush|10=000|");
            only.send("0", "554=hush|925=hush|95=4|96=hush|58=a\nforged line");
            only.expect("35=3");
            String metrics = gateway.metrics();
            for (String line :
                    List.of("logons_total 1", "logons_refused_total 2", "messages_garbled_total 1", "sessions 1")) {
                assertTrue(metrics.contains("\ntallystick_fix_" + line + "\n"), metrics);
            }
            gateway.close();

            String log = Files.readString(venue.messageLog(gateway.address().getPort()));
            assertTrue(log.contains("|554=***|") && log.contains("ALICE.only > 8=FIX.4.4|"), log);
            assertFalse(log.contains("hush") || log.contains("tally_") || log.contains("\nforged"), log);
        }
    }
}
