package org.tallystick.archive.source;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.archive.dump.DumpFilter;
import org.tallystick.archive.dump.DumpFormat;
import org.tallystick.archive.replay.Plans;
import org.tallystick.archive.replay.ReplayPlan;
import org.tallystick.archive.replay.ReplayResult;

final class BundledLogTest extends BundledLogContract {
    BundledLogTest() {
        super(() -> new Day(3));
    }

    @Test
    void shouldReadANodeThatWasKilledInsideABundle() throws IOException {
        Day killed = new Day(3);
        killed.log.recordingUpTo(killed.firstSeq + 1);
        killed.trade(true);
        List<String> findings = findings(killed, "killed");

        try (NodeFolder node = NodeFolder.open(folder.resolve("killed"))) {
            ReplayResult result = replay(node, ReplayPlan.all());

            assertEquals(List.of(), result.doubts());
            assertEquals(bundled.positions().get(1), result.end().logPosition());
            assertEquals(killed.orders - 2, result.tail().entries());
            assertEquals(
                    bundled.log.engine().stateHash(),
                    replay(node, Plans.withUncommitted()).hashes().state());
        }
        assertTrue(findings.removeIf(finding -> finding.startsWith("TAIL_UNCOMMITTED")), findings::toString);
        assertEquals(findings(alone, "alone"), findings);
    }

    @Test
    void shouldReplayABundleAsOneMessageUnderOlderRules() throws IOException {
        Day old = new Day(2).trade(true);

        assertEquals(0, old.log.engine().venue().exchange().openOrders());
        assertExactReplay(old);
    }

    @Test
    void shouldReplayMalformedBundlesAndHideTheirTokens() throws IOException {
        Day day = new Day(3);
        byte[] bundle = day.pack(3);
        byte[] ofOtherVersion = bundle.clone();
        ofOtherVersion[6] = 1;
        day.send(Arrays.copyOf(bundle, bundle.length - 1)).send(ofOtherVersion).send(bundle);

        assertEquals(
                day.client.nextClientSeq(),
                day.log.engine().venue().sessions().get(day.client.sessionId()).nextClientSeq());
        assertExactReplay(day);
        for (DumpFormat format : DumpFormat.values()) {
            String rows = String.join("\n", dump(day.log, format, new DumpFilter().fromPosition(day.begin + 1)));
            assertTrue(rows.contains("**".repeat(bundle.length - 8)), rows);
            // Packing rotates the token's bytes by one bit.
            assertFalse(rows.contains("b4b4"), rows);
        }
    }

    @Test
    @Tag("process")
    void shouldReadTheSameMessagesInPython() throws IOException, InterruptedException {
        byte[] bundle = bundled.log.packed(() -> {
            bundled.order(2);
            bundled.client.sequence(1).instrument(2, "XYZ");
            bundled.order(1);
        });
        for (int length = 1; length <= bundle.length + 1; length++) {
            bundled.send(Arrays.copyOf(bundle, length));
        }
        List<String> expected = new ArrayList<>();
        for (String row : dump(bundled.log, DumpFormat.JSONL, new DumpFilter())) {
            if (row.contains("\"entry\":\"MESSAGE\"")) {
                expected.add(essence(row));
            }
        }

        List<String> read = new ArrayList<>();
        for (String row : python("commands", bundled.log.writeTo(folder))) {
            read.add(essence(row));
        }
        assertEquals(expected, read);
    }
}
