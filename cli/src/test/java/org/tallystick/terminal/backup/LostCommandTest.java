package org.tallystick.terminal.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.codecs.keys.SigningKey;
import org.tallystick.node.access.TakeoverMark;
import org.tallystick.node.local.Waiting;
import org.tallystick.terminal.shell.Typed;

/** The list of a real old site, and its commands at the site that took over. */
@Timeout(300)
@Tag("process")
final class LostCommandTest {
    private static final String ODD_NAME = "-o'b;$x";

    @TempDir
    private Path dir;

    @AfterEach
    void stop() {
        tally("cluster stop --dir ~/old");
        tally("cluster stop --dir ~/new");
    }

    @Test
    void shouldListWhatWasLostWithCommandsThatRepeatIt() throws IOException, InterruptedException {
        start("old", " --nodes 1");
        Stream.of(
                        "instrument add ABC",
                        "money asset USD 2",
                        "participant add BOB",
                        "participant add -- " + ODD_NAME,
                        "money deposit USD BOB 1000")
                .forEach(line -> at("old", line));
        at("old", "gateway token new BOB");
        String token = tally("gateway token list --json --dir ~/old")
                .json()
                .findValue("id")
                .asText();
        tally("cluster snapshot --dir ~/old").done();
        tally("backup create --cluster ~/old --to ~/b").done();
        Stream.of(
                        "money withdraw USD BOB 12.50 --reference 7",
                        "money deposit -- USD " + ODD_NAME + " 3",
                        "money insure USD 9",
                        "money payout USD pool 4",
                        "order sell 7 ABC at 10 --as BOB",
                        "order buy 5 ABC at 10 --as=" + ODD_NAME,
                        "participant kill BOB",
                        "money freeze BOB",
                        "gateway token revoke " + token,
                        "keys revoke --unregistered "
                                + SigningKey.generate().publicKey().hex())
                .forEach(line -> at("old", line));
        String money = money("old");
        tally("cluster lost --dir ~/old").fails(1, "no retirement or mark", "--after-event");
        tally("cluster stop --dir ~/old").done();
        tally("backup restore --take-over --from ~/b --cluster ~/new --keys ~/old")
                .done();

        tally("cluster lost --dir ~/old --backup ~/b")
                .says(
                        "from the mark",
                        "not retired",
                        "withdrawals and payouts: 2",
                        "trades: 1",
                        "cancels: 1",
                        "revoked keys: 1",
                        "12.50 --reference 7 --repeat",
                        "tally gateway token revoke " + token);
        String script =
                tally("venue lost --commands --dir ~/old/node-0 --backup ~/b").done();
        start("new", "");
        List<String> commands = unquoted(script);
        assertEquals(8, commands.size(), script);
        commands.forEach(line -> at("new", line));
        assertEquals(money, money("new"));
        tally("cluster lost --dir ~/new --backup ~/b").fails(1, "no retirement or mark");
        for (String format : List.of("text", "jsonl", "csv")) {
            tally("log dump commands --type RESTORE --dir ~/new/node-0 --out ~/dump --format " + format)
                    .done();
            assertTrue(Files.readString(dir.resolve("dump")).contains("TAKEOVER "), format);
        }
        tally("cluster stop --dir ~/new").done();

        TakeoverMark mark = TakeoverMark.readAll(dir.resolve("b"), warning -> {})
                .values()
                .iterator()
                .next();
        assertIgnoresBadMarks(mark);
        assertListsAfterRetirement(mark, script);
    }

    private void assertIgnoresBadMarks(TakeoverMark mark) throws IOException {
        List<SigningKey> key = List.of(SigningKey.generate());
        mark.signedWith(List.of()).write(dir.resolve("bad"));
        for (long clusterId : new long[] {mark.clusterId(), 1}) {
            new TakeoverMark(clusterId, mark.id(), mark.restoredSeq(), 1, List.of(), List.of(), Map.of())
                    .signedWith(key)
                    .write(dir.resolve("bad"));
        }
        tally("cluster lost --dir ~/old --backup ~/bad")
                .fails(1, "unsigned", "another exchange", "another history", "no retirement or mark");
        for (String both : List.of("~/bad --backup ~/b", "~/b --backup ~/bad")) {
            tally("cluster lost --dir ~/old --backup " + both)
                    .says("from the mark", "withdrawals and payouts: 2")
                    .fails(0, "another history");
        }
        tally("cluster lost --dir ~/old --after-event 999999").fails(1, "before the restore point");
    }

    private void assertListsAfterRetirement(TakeoverMark mark, String script) throws IOException {
        mark.write(dir.resolve("old/node-0"));
        tally("cluster start --no-feed --timeout 120 --dir ~/old");
        assertTrue(Waiting.until(
                Duration.ofSeconds(60),
                () -> tally("cluster lost --dir ~/old").out().contains("from the retirement")));
        tally("cluster snapshot --dir ~/old").done();
        tally("cluster stop --dir ~/old").done();
        IoUtil.delete(dir.resolve("old/node-0/takeovers").toFile(), false);
        assertEquals(script, tally("cluster lost --commands --dir ~/old").done());

        Files.createDirectories(dir.resolve("shards/shard-0"));
        Files.createSymbolicLink(dir.resolve("shards/shard-1"), dir.resolve("old"));
        JsonNode listed = tally("venue lost --json --dir ~/shards")
                .fails(1, "shard-0 has no node")
                .json()
                .at("/clusters/0");
        assertEquals(mark.restoredSeq(), listed.get("restoredSeq").asLong());
        assertEquals("12.50", listed.findValue("amount").asText());
        assertTrue(listed.findValuesAsText("repeat").contains("tally money freeze BOB --shard 1"), listed::toString);
    }

    /** The arguments of each command, as a shell passes them on. */
    private static List<String> unquoted(String script) throws IOException, InterruptedException {
        Process shell = new ProcessBuilder("sh", "-c", "tally() { printf '%s\\n' \"$*\"; }\n" + script).start();
        String lines = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, shell.waitFor());
        return lines.lines().toList();
    }

    private String money(String site) {
        return at(site, "money assets") + at(site, "account balances --as BOB") + at(site, "money freezes");
    }

    private void start(String site, String options) {
        tally("cluster start --no-feed --timeout 120 --set warmUp=0 --jvm=-XX:TieredStopAtLevel=1 --dir ~/" + site
                        + options)
                .done();
    }

    private String at(String site, String line) {
        return tally(line.replaceFirst("(?= -- |$)", " --timeout 60 --cluster ~/" + site))
                .done();
    }

    private Typed tally(String line) {
        return Typed.alone(line.replace("~", dir.toString()));
    }
}
