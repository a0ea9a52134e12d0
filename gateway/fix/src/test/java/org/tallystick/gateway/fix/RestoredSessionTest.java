package org.tallystick.gateway.fix;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.gateway.fix.RawFixClient.field;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.purge.Bound;
import org.tallystick.archive.restore.RecordSpan;
import org.tallystick.archive.restore.Restore;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.codecs.entry.OpenAckDecoder;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.node.NodeConfig;
import org.tallystick.testing.Polling;

/** FIX sessions through two restores from one backup. */
@Tag("slow")
class RestoredSessionTest {
    private final Set<String> execIds = new HashSet<>();

    @TempDir
    private Path folder;

    @Test
    void aClientLearnsOfTheRestoreAndNoExecIdRepeats() throws IOException {
        try (FixFixture venue = launch("backup");
                RawFixClient alice = venue.client("ALICE")) {
            order(alice.logOn(venue.start()), "kept");
            alice.logOut();
        }
        for (String name : List.of("first", "second")) {
            RecordSpan span = RecordSpan.of(
                    NodeFolder.open(folder.resolve("backup")),
                    Long.MAX_VALUE,
                    new Bound("all", 0, 0),
                    JobProgress.NONE);
            Restore.run(List.of(NodeConfig.builder(folder.resolve(name)).build()), span, false, JobProgress.NONE);
            try (FixFixture venue = launch(name);
                    RawFixClient lost = venue.client("BOB");
                    RawFixClient alice = venue.client("ALICE")) {
                open(venue);
                FixGateway gateway = venue.start();
                alice.nextOut = 40;
                lost.nextOut = 40;
                for (RawFixClient client : List.of(alice, lost, alice, lost)) {
                    client.connect(gateway).sendLogon();
                    client.expect("35=5|58=EXCHANGE_RESTORED*");
                    assertNull(client.read());
                    client.close();
                }
                alice.nextOut = 1;
                resetAfterRestore(alice, gateway);
                order(alice, "a");
                alice.confirmAndLogOut();
                order(alice.logOn(gateway), "b");
                alice.logOut();
            }
        }
    }

    /** The reports that the backup has, and the client has not confirmed, come before the notice. */
    private static void resetAfterRestore(RawFixClient client, FixGateway gateway) throws IOException {
        String message = client.logOn(gateway, "141=Y").expect("34=2|97=Y|11=kept1");
        while (message.contains("|97=Y|") || message.contains("|35=4|")) {
            message = client.read();
        }
        RawFixClient.check("35=B|58=EXCHANGE_RESTORED*", message);
    }

    @Test
    void aClosedSiteRejectsOrdersAndTakesCancels() throws IOException {
        try (FixFixture venue = launch("backup");
                RawFixClient alice = venue.client("ALICE")) {
            FixGateway gateway = venue.start();
            order(alice.logOn(gateway), "kept");
            alice.logOut();
            // A copy of a node's data leaves out the last command, whose events may be incomplete.
            order(alice.logOn(gateway), "last");
            alice.logOut();
        }
        RecordSpan span = RecordSpan.of(
                NodeFolder.open(folder.resolve("backup")), Long.MAX_VALUE, new Bound("all", 0, 0), JobProgress.NONE);
        Restore.run(List.of(NodeConfig.builder(folder.resolve("new")).build()), span, false, JobProgress.NONE);
        try (FixFixture venue = launch("new");
                RawFixClient alice = venue.client("ALICE")) {
            FixGateway gateway = venue.start();
            resetAfterRestore(alice, gateway);
            alice.order("a", 2, "3", "100");
            String rejection = alice.expect("35=8|150=8|39=8|11=a|55=ABC|54=2|38=3|103=2|58=SITE_CLOSED*");
            String kept = "|41=kept1|55=ABC|54=1|38=1|60=" + RawFixClient.now();
            alice.send("G", "11=b" + kept + "|40=2|44=101");
            alice.expect("35=9|11=b|41=kept1|102=2|434=2|58=SITE_CLOSED*");
            alice.send("F", "11=c" + kept);
            alice.expect("35=8|150=4|11=c");
            alice.confirmAndLogOut();

            alice.logOn(gateway).send("2", "7=" + field(rejection, 34) + "|16=0");
            alice.expect("35=8|43=Y|150=8|11=a|103=2|17=" + field(rejection, 17));
            alice.expect("35=9|43=Y|11=b|102=2");
        }
    }

    private static void open(FixFixture venue) {
        AtomicBoolean isOpen = new AtomicBoolean();
        ConnectionListener listener = new ConnectionListener() {
            @Override
            public void onOpenAck(OpenAckDecoder ack) {
                isOpen.set(true);
            }
        };
        try (ExchangeConnection operator = venue.admin().connect("OPERATOR", listener)) {
            Polling.await(() -> operator.sendOpenRequest(true) > 0, operator::poll);
            Polling.await(isOpen::get, operator::poll);
        }
    }

    private FixFixture launch(String name) {
        return new FixFixture(EmbeddedConfig.defaults().folder(folder.resolve(name)), UnaryOperator.identity());
    }

    private void order(RawFixClient client, String id) throws IOException {
        client.order(id + "1", 1, "1", "100");

        client.order(id + "2", 2, "1", "100.000000001");
        for (String type : List.of("0", "8")) {
            String report = client.expect("35=8|150=" + type);
            assertTrue(execIds.add(field(report, 17)), report);
        }
    }
}
