package org.tallystick.archive.seal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.archive.proof.EventRange;
import org.tallystick.archive.proof.NoProofException;
import org.tallystick.archive.proof.SealFolder;
import org.tallystick.archive.scenario.ClearedDay;
import org.tallystick.archive.scenario.Scenario;
import org.tallystick.archive.scenario.ScenarioClient;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.archive.source.PurgedNode;
import org.tallystick.archive.verify.Finding;
import org.tallystick.archive.verify.Problem;
import org.tallystick.archive.verify.RecordVerification;
import org.tallystick.archive.verify.ReportText;
import org.tallystick.archive.verify.SealEvidence;
import org.tallystick.client.seal.ConsistencyProof;
import org.tallystick.client.seal.InclusionProof;
import org.tallystick.client.seal.Leaves;
import org.tallystick.client.seal.Leaves.Part;
import org.tallystick.client.seal.Proven;
import org.tallystick.client.seal.SealException;
import org.tallystick.client.seal.SealKey;
import org.tallystick.client.seal.SignedCheckpoint;
import org.tallystick.client.seal.TreeHasher;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.session.Generations;
import org.tallystick.testing.StoredNode;
import org.tallystick.testing.StoredRecording;
import org.tallystick.testing.StoredRecording.Frame;

final class SealTest {
    private static final long BUYER_ID = 0x4242424242424242L;

    @TempDir
    private Path folder;

    private final List<String> notices = new ArrayList<>();

    /** Each round is two orders and their trade. Days with the same price begin alike. */
    static Scenario day(int rounds, long price) {
        Scenario node = new Scenario(ClockMode.LOG).open(ClearedDay::withClearing);
        ScenarioClient ops = node.client(Scenario.OPERATOR, "desk").instrument(1, "ABC");
        ops.tradingPhase(1, TradingPhase.CONTINUOUS);
        ops.defineAccount(1, 1, "seller");
        ops.defineAccount(2, 1, "buyer");
        for (int i = 0; i < rounds; i++) {
            ops.limit(1, i + 1, 1, Side.SELL, price, 10).limit(2, BUYER_ID + i, 1, Side.BUY, price, 10);
        }
        return node;
    }

    /** Restores a day some hours later. Each block is one event. */
    static Scenario restored(Scenario day, int hours, int blocks) {
        day.engine().onRestore(day.timeNs(), day.committed(), false, Generations.PLAIN_RESTORE);
        return day.pass(TimeUnit.HOURS.toNanos(hours)).newTerm(0).timer(10 * blocks);
    }

    private SealFolder seal(int generation, List<NodeSource> backups, NodeSource... nodes) throws IOException {
        JobProgress progress = new JobProgress() {
            @Override
            public void onProgress(String stage, String unit, long done, long total) {}

            @Override
            public void onNotice(String text) {
                notices.add(text);
            }
        };
        try (SealWriter writer = SealWriter.open(new SealTerms(folder.resolve("seal"), null, null, generation))) {
            new Sealer(writer, Duration.ofMinutes(1), progress).run(sources(List.of(nodes)), sources(backups), false);
        }
        return SealFolder.open(folder.resolve("seal"));
    }

    private SealFolder seal(NodeSource... nodes) throws IOException {
        return seal(0, List.of(), nodes);
    }

    static List<SealSource> sources(List<NodeSource> nodes) {
        return nodes.stream()
                .map(node -> SealSource.of(node.name(), () -> node))
                .toList();
    }

    static EventRange events(NodeSource node) {
        return new RecordedRange(List.of(() -> node));
    }

    static NodeSource purged(NodeSource node, long seq) {
        try (EventReader reader = new EventReader(node)) {
            reader.seekSeq(seq);
            return new PurgedNode(node, 0, reader.position());
        }
    }

    @Test
    void shouldProveEveryCheckpointConsistentWithoutEvents() throws IOException {
        List<SignedCheckpoint> kept = new ArrayList<>();
        for (int rounds : new int[] {0, 1, 81, 82, 83, 170, 400, 401}) {
            kept.add(seal(day(rounds, 100)).checkpoint());
            // What a kill leaves after the last checkpoint.
            Files.write(folder.resolve("seal/hashes"), new byte[50], StandardOpenOption.APPEND);
        }
        Scenario day = day(700, 100);
        SealFolder seal = seal(purged(day, 1_100));
        assertEquals(day.lastEvent(), seal.state().size());
        kept.forEach(
                old -> ConsistencyProof.parse(seal.consistency(old.size(), null).text())
                        .verify(seal.key(), old));
        for (long seq = 1; seq <= day.lastEvent(); seq += 85) {
            assertEquals(
                    seq,
                    seal.inclusion(seq, Part.WHOLE, events(day))
                            .verify(seal.key())
                            .seq());
        }
        assertEquals(
                NoProofException.Reason.EVENTS_PURGED,
                assertThrows(NoProofException.class, () -> seal.inclusion(5, Part.WHOLE, events(purged(day, 900))))
                        .reason());
    }

    @Test
    void shouldTakePurgedEventsFromABackup() throws IOException {
        Scenario day = day(300, 100);
        assertTrue(assertThrows(IllegalStateException.class, () -> seal(purged(day, 400)))
                .getMessage()
                .contains("--dir"));
        assertEquals(
                day.lastEvent(),
                seal(0, List.of(day(200, 100)), purged(day, 400)).state().size());
    }

    @Test
    void shouldSealOnlyWhatAMajorityHas() throws IOException {
        assertThrows(IllegalStateException.class, () -> seal(day(50, 100), day(50, 101)));
        Scenario day = day(50, 100);
        SealFolder seal = seal(day(60, 101), day, day(60, 100));
        assertEquals(
                day.lastEvent(),
                seal.inclusion(seal.state().size(), Part.BUY, events(day))
                        .verify(seal.key())
                        .seq());
        assertTrue(notices.toString().contains("differs from the majority"), notices::toString);
    }

    @Test
    void shouldStopAtAnotherHistoryUntilANewGenerationBegins() throws IOException {
        SignedCheckpoint kept = seal(day(50, 100)).checkpoint();
        assertTrue(assertThrows(IllegalStateException.class, () -> seal(day(90, 101)))
                .getMessage()
                .contains("--generation 2"));
        assertEquals(kept.text(), Files.readString(folder.resolve("seal/checkpoint")));
        seal(2, List.of(), day(80, 101));
        SealFolder next = seal(2, List.of(), day(90, 101));
        assertTrue(next.checkpoint().origin().matches("tallystick/id-\\w{12}/000000000000004d/2"));
        assertEquals(kept.text(), Files.readString(folder.resolve("seal/generation-1/checkpoint")));
        assertThrows(SealException.class, () -> next.key().verify(kept));
    }

    @Test
    void shouldHideTheOtherSideAndTheNeighbours() throws IOException {
        Scenario day = day(20, 100);
        SealFolder seal = seal(day);
        long seq = day.lastEvent();
        InclusionProof proof = seal.inclusion(seq, Part.SELL, events(day));
        assertEquals(20, ((Proven.Fill) proof.verify(seal.key())).clOrdId());
        assertFalse(new String(proof.extra(), StandardCharsets.ISO_8859_1).contains("BBBBBBB"));
        assertTrue(new String(seal.inclusion(seq, Part.BUY, events(day)).extra(), StandardCharsets.ISO_8859_1)
                .contains("BBBBBBB"));

        // A leaf with an even number has the aggressor's order as its sibling.
        long even = seq % 2 == 0 ? seq : seq - 3;
        byte[] sibling = seal.inclusion(even, Part.SELL, events(day)).hashes().get(0);
        assertTrue(Arrays.equals(sibling, guess(day, even - 1, seal.salt())));
        assertFalse(Arrays.equals(sibling, guess(day, even - 1, new byte[Leaves.SECRET_LENGTH])));
    }

    private static byte[] guess(Scenario day, long wanted, byte[] salt) {
        byte[] hash = new byte[TreeHasher.LENGTH];
        events(day).read(wanted, wanted, (seq, topic, templateId, frame, offset, length) -> {
            if (seq == wanted) {
                new Leaves(salt).of(seq, topic, frame, offset, length).hash(hash, 0);
            }
        });
        return hash;
    }

    @ParameterizedTest
    @ValueSource(strings = {"changed", "removed", "inserted", "swapped", "cut"})
    void shouldFindAForgeryWhoseChecksumsWereMadeAnew(String forgery) throws IOException {
        StoredNode node = new StoredNode(day(200, 100).writeTo(folder.resolve("node")));
        seal(NodeFolder.open(node.path));
        assertEquals(List.of(), sealProblems(node));
        List<Frame> frames = new ArrayList<>(StoredRecording.frames(node.events(), 0));
        switch (forgery) {
            case "changed" -> Arrays.fill(frames.get(150).data(), 90, 91, (byte) 1);
            case "removed" -> frames.remove(150);
            case "inserted" ->
                frames.add(150, new Frame(0, frames.get(150).data().clone()));
            case "swapped" -> Collections.swap(frames, 150, 152);
            default -> frames.remove(frames.size() - 1);
        }
        StoredRecording.zero(node.events(), 0, node.events().stopPosition());
        long end = StoredRecording.rechain(node.events(), frames, 0, 0, 0);
        node.catalog().writeStopPosition(node.events(), end);
        assertFalse(sealProblems(node).isEmpty());
    }

    @Test
    void shouldPlaceADifferenceWithTheSealsHashes() throws IOException {
        StoredNode node = new StoredNode(day(300, 100).writeTo(folder.resolve("node")));
        seal(NodeFolder.open(node.path));
        StoredNode other = new StoredNode(day(300, 101).writeTo(folder.resolve("other")));
        String report = String.join(
                "\n",
                ReportText.lines(new RecordVerification(List.of(other.path), true, JobProgress.NONE)
                        .against(new SealEvidence(folder.resolve("seal"), null, null, List.of()))
                        .run()));
        assertTrue(report.contains("the events 1 to 256 give another hash"), report);
    }

    /** With the public key and the salt alone, as an auditor has them. */
    private List<Problem> sealProblems(StoredNode node) {
        Path seal = folder.resolve("seal");
        SealEvidence checkpoints = new SealEvidence(
                null, SealFolder.open(seal).key(), seal.resolve("salt"), List.of(seal.resolve("checkpoint")));
        List<Problem> all = new RecordVerification(List.of(node.path), true, JobProgress.NONE)
                .against(checkpoints).run().findings().stream()
                        .map(Finding::problem)
                        .toList();
        assertFalse(all.contains(Problem.PAYLOAD_CHANGED) || all.contains(Problem.EVENTS_MISSING), all::toString);
        return all.stream().filter(problem -> problem.name().startsWith("SEAL")).toList();
    }

    @Test
    @Tag("process")
    void shouldConvinceTheVerifierOfGo() throws IOException, InterruptedException {
        assumeTrue(
                Files.isDirectory(Path.of("/usr/share/gocode/src/golang.org/x/mod/sumdb/tlog"))
                        && Stream.of(System.getenv("PATH").split(":"))
                                .anyMatch(dir -> Files.isExecutable(Path.of(dir, "go"))),
                "needs Debian's golang-go and golang-golang-x-mod-dev");
        SignedCheckpoint kept = seal(day(130, 100)).checkpoint();
        Scenario day = restored(day(700, 100), 1, 5);
        SealFolder seal = seal(day);
        List<String> good = List.of(
                seal.checkpoint().text(),
                seal.consistency(kept.size(), null).text(),
                seal.inclusion(3, Part.WHOLE, events(day)).text(),
                seal.inclusion(kept.size(), Part.BUY, events(day)).text(),
                seal.inclusion(day.lastEvent(), Part.WHOLE, events(day)).text());
        List<String> command = new ArrayList<>(List.of(
                "go",
                "run",
                System.getProperty("tallystick.root") + "/archive-tools/src/test/go/verify.go",
                folder.resolve("seal/public-key").toString(),
                Files.writeString(folder.resolve("kept"), kept.text()).toString()));
        StringBuilder expected = new StringBuilder();
        for (String text : good) {
            command.add(Files.writeString(folder.resolve("file-" + command.size()), text)
                    .toString());
            expected.append("ok\n");
            // One character of each line that holds base64 is changed.
            Matcher line = Pattern.compile("(?m)[A-Za-z0-9+/=]{44}$").matcher(text);
            while (line.find()) {
                int at = line.start() + 10;
                String bad = text.substring(0, at) + (text.charAt(at) == 'A' ? 'B' : 'A') + text.substring(at + 1);
                assertThrows(SealException.class, () -> verify(bad, seal.key(), kept));
                command.add(Files.writeString(folder.resolve("file-" + command.size()), bad)
                        .toString());
                expected.append("refused\n");
            }
        }
        ProcessBuilder go = new ProcessBuilder(command).redirectErrorStream(true);
        go.environment().putAll(Map.of("GO111MODULE", "off", "GOPATH", "/usr/share/gocode", "CGO_ENABLED", "0"));
        Process process = go.start();
        assertEquals(expected.toString(), new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
        assertEquals(0, process.waitFor());
    }

    private static void verify(String text, SealKey key, SignedCheckpoint kept) {
        if (text.startsWith(InclusionProof.HEAD)) {
            InclusionProof.parse(text).verify(key);
        } else if (text.startsWith(ConsistencyProof.HEAD)) {
            ConsistencyProof.parse(text).verify(key, kept, key.forOrigin(kept.origin()));
        } else {
            key.verify(SignedCheckpoint.parse(text));
        }
    }
}
