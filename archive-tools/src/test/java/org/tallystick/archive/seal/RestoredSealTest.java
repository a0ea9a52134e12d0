package org.tallystick.archive.seal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.archive.seal.SealTest.day;
import static org.tallystick.archive.seal.SealTest.events;
import static org.tallystick.archive.seal.SealTest.purged;
import static org.tallystick.archive.seal.SealTest.restored;
import static org.tallystick.archive.seal.SealTest.sources;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.agrona.IoUtil;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.archive.proof.SealFolder;
import org.tallystick.archive.proof.SealGenerations;
import org.tallystick.archive.proof.SealState;
import org.tallystick.archive.purge.PurgeJob;
import org.tallystick.archive.scenario.Scenario;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.archive.source.Text;
import org.tallystick.archive.verify.RecordVerification;
import org.tallystick.archive.verify.ReportText;
import org.tallystick.archive.verify.SealEvidence;
import org.tallystick.client.seal.Leaves.Part;
import org.tallystick.client.seal.SealKey;
import org.tallystick.client.seal.SignedCheckpoint;
import org.tallystick.codecs.keys.SigningKey;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.testing.StoredNode;

/** An origin never gets a second tree, whatever is restored or lost. */
final class RestoredSealTest {
    @TempDir
    private Path folder;

    private Path key;

    @BeforeEach
    void makeKey() {
        key = folder.resolve("seal.key");
        SigningKey.generate().write(key);
    }

    private SealFolder seal(String name, NodeSource... nodes) throws IOException {
        return seal(new SealTerms(folder.resolve(name), key, null, 0), null, List.of(), nodes);
    }

    private static SealFolder seal(SealTerms terms, Path copy, List<NodeSource> backups, NodeSource... nodes)
            throws IOException {
        try (SealWriter writer = SealWriter.open(terms, target -> {
            if (copy != null) {
                Files.createDirectories(target.getParent());
                new StoredNode(copy).copyTo(target);
            }
        })) {
            new Sealer(writer, Duration.ofMinutes(1), JobProgress.NONE)
                    .run(sources(List.of(nodes)), sources(backups), false);
        }
        return SealFolder.open(terms.folder());
    }

    private static void assertExtends(SealFolder seal, SignedCheckpoint kept) {
        SealGenerations generations = new SealGenerations(seal);
        generations.requireCarriedOver(kept.origin(), kept.size());
        seal.consistency(kept.size(), null).verify(seal.key(), kept, generations.keyOf(kept.origin()));
    }

    private static void assertFails(String expected, Executable action) {
        String message = assertThrows(IllegalStateException.class, action).getMessage();
        assertTrue(message.contains(expected), message);
    }

    @ParameterizedTest
    @CsvSource({"200, 3", "300, 3", "301, 3", "301, 600", "700, 3", "400, 600"})
    void shouldSignTheSameTreeWhetherTheFolderIsBehindAheadOrLost(int sealedRounds, int blocks) throws IOException {
        SignedCheckpoint early = seal("seal", day(100, 100)).checkpoint();
        SignedCheckpoint late =
                seal("seal", day(Math.min(290, sealedRounds), 100)).checkpoint();
        SignedCheckpoint last = seal("seal", day(sealedRounds, 100)).checkpoint();
        Scenario day = restored(day(300, 100), 1, blocks);

        SealFolder seal = seal("seal", purged(day, 500));

        assertEquals(day.engine().venue().generation(), seal.state().origin().generation());
        assertEquals(seal("lost", day).checkpoint().text(), seal.checkpoint().text());
        assertEquals(last.text(), Files.readString(folder.resolve("seal/generation-1/checkpoint")));
        assertExtends(seal, early);
        assertExtends(seal, late);
        for (long seq : new long[] {7, late.size(), day.lastEvent() - blocks / 2}) {
            assertEquals(
                    seq,
                    seal.inclusion(seq, Part.WHOLE, events(day))
                            .verify(seal.key())
                            .seq());
        }
        if (sealedRounds > 300) {
            assertFails("restored from a backup", () -> assertExtends(seal, last));
            assertFails("restored from a backup", () -> assertExtends(seal("lost", day), last));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {50, 200, 400})
    void shouldFollowASecondRestoreFromAnOlderTheSameOrANewerBackup(int rounds) throws IOException {
        seal("seal", day(400, 100));
        SignedCheckpoint first = seal("seal", restored(day(200, 100), 1, 300)).checkpoint();
        assertFails("--generation 2", () -> seal("seal", day(400, 100)));
        Scenario day = restored(day(rounds, 100), 2, 5);

        SealFolder seal = seal("seal", day);

        assertNotEquals(first.origin(), seal.checkpoint().origin());
        assertEquals(seal("lost", day).checkpoint().text(), seal.checkpoint().text());
        assertEquals(2, new SealGenerations(seal).earlier().size());
        assertFails("restored from a backup", () -> assertExtends(seal, first));
    }

    @Test
    void shouldTakeThePurgedEventsBeforeARestoreFromABackup() throws IOException {
        seal("seal", day(500, 100));
        Scenario day = restored(day(300, 100), 1, 5);
        assertFails("--dir", () -> seal("seal", purged(day, 880)));
        SealFolder seal = seal(
                new SealTerms(folder.resolve("seal"), key, null, 0), null, List.of(day(300, 100)), purged(day, 880));
        assertEquals(seal("lost", day).checkpoint().text(), seal.checkpoint().text());
    }

    @Test
    void shouldAllowNoPurgeUntilItHasFollowedARestore() throws IOException {
        SealState state = seal("seal", day(20, 100)).state();
        assertEquals(state.size(), PurgeJob.sealedEvents(state, day(10, 100)));
        assertEquals(state.size(), PurgeJob.sealedEvents(state, restored(day(20, 100), 1, 5)));
        assertEquals(0, PurgeJob.sealedEvents(state, restored(day(10, 100), 1, 5)));
        assertEquals(0, PurgeJob.sealedEvents(state, restored(day(10, 100), 1, 50)));
    }

    @Test
    void shouldNotReuseTheSaltOfALostEvent() throws IOException {
        Scenario lost = day(10, 100).timer(100);
        long seq = day(10, 100).lastEvent() + 3;
        byte[] shown =
                seal("seal", lost).inclusion(seq, Part.WHOLE, events(lost)).extra();
        Scenario day = restored(day(10, 100), 1, 10);
        byte[] hidden =
                seal("seal", day).inclusion(seq, Part.WHOLE, events(day)).extra();
        assertFalse(Arrays.equals(shown, 2, 18, hidden, 2, 18));
    }

    @Test
    void shouldGiveANewKeyANewOrigin() throws IOException {
        key = null;
        SignedCheckpoint kept = seal("seal", day(100, 100)).checkpoint();
        assertNotEquals(kept.origin(), seal("lost", day(100, 100)).checkpoint().origin());
        Path moved = Files.move(folder.resolve("seal/signing.key"), folder.resolve("moved.key"));
        assertFails("--signing-key", () -> seal("seal", day(200, 100)));

        Scenario day = restored(day(200, 100), 1, 5);
        SealFolder seal = seal("seal", day);
        assertExtends(seal, kept);
        key = moved;
        SealFolder back = seal("seal", day);
        assertNotEquals(seal.checkpoint().origin(), back.checkpoint().origin());
        assertEquals(seal("rebuilt", day).checkpoint().text(), back.checkpoint().text());
    }

    @Test
    void shouldContinueACopyInAnEmptyFolder() throws IOException {
        SignedCheckpoint kept = seal("copy", day(100, 100)).checkpoint();
        seal("before", day(100, 100));
        Path copy = seal("copy", restored(day(200, 100), 1, 5)).path();
        Scenario day = restored(day(200, 100), 1, 300);

        SealFolder same = seal(new SealTerms(folder.resolve("same"), key, null, 0), copy, List.of(), purged(day, 500));
        SealTerms keyless = SealTerms.in(folder.resolve("new"));
        assertFails("has lost its seal and its signing.key", () -> seal(keyless, copy, List.of(), purged(day, 500)));
        SealFolder newKey = seal(keyless, folder.resolve("before"), List.of(), purged(day, 100));

        assertEquals(seal("copy", day).checkpoint().text(), same.checkpoint().text());
        assertNotEquals(same.checkpoint().origin(), newKey.checkpoint().origin());
        assertExtends(newKey, kept);
    }

    @Test
    void shouldNameAnotherExchangeAndChangeNothing() throws IOException {
        SealFolder seal = seal("seal", day(100, 100));
        Set<String> files = Set.of(seal.path().toFile().list());
        Scenario other = new Scenario(ClockMode.LOG).open(genesis -> {
            genesis.clusterId = 0xabc;
        });
        String named = "the record is of cluster 0000000000000abc";

        assertFails(named, () -> seal("seal", other));
        assertFails(named, () -> seal("seal", other.timer(5_000)));
        assertFails(named, () -> seal(new SealTerms(seal.path(), key, null, 2), null, List.of(), other));
        assertFails(named, () -> seal(SealTerms.in(folder.resolve("empty")), seal.path(), List.of(), other));
        assertFails(named, () -> verify(other.writeTo(folder.resolve("other"))));

        assertEquals(files, Set.of(seal.path().toFile().list()));
        assertEquals(
                seal.checkpoint().text(),
                SealFolder.open(seal.path()).checkpoint().text());
        assertEquals(List.of("lock"), List.of(folder.resolve("empty").toFile().list()));
    }

    @Test
    void shouldNotLetARestoreExcuseAnEarlierChange() throws IOException {
        seal("seal", day(500, 100));
        assertFails("No restore", () -> seal("seal", restored(day(300, 101), 1, 5)));
    }

    @Test
    void shouldCompleteAChangeOfGenerationsThatWasKilledAfterAnyStep() throws IOException {
        Scenario day = restored(day(90, 100), 1, 5);
        List<String> files = List.of("state", "checkpoint", "public-key", "salt", "hashes", "paths");
        List<String> moves = new ArrayList<>();
        files.forEach(file -> moves.add(file + " generation-1.part/" + file));
        moves.addAll(List.of("generation-1.part generation-1", "next.part current.part"));
        files.forEach(file -> moves.add(files.size() + 2, "current.part/" + file + " " + file));
        SignedCheckpoint kept = seal("seal", day(100, 100)).checkpoint();
        SealFolder seal = seal("seal", day);
        Path path = seal.path();
        for (int done = 0; done <= moves.size(); done++) {
            Files.createDirectory(path.resolve("current.part"));
            for (int undone = moves.size() - 1; undone >= done; undone--) {
                String[] move = moves.get(undone).split(" ");
                Files.move(path.resolve(move[1]), path.resolve(move[0]));
            }
            assertEquals(
                    seal.checkpoint().text(), seal("seal", day).checkpoint().text());
            assertEquals(
                    List.of(kept.text()),
                    new SealGenerations(seal)
                            .earlier().stream()
                                    .map(old -> old.checkpoint().text())
                                    .toList());
        }
    }

    @Test
    void shouldCheckKeptCheckpointsAgainstBothHistories() throws IOException {
        Path intact = Files.writeString(
                folder.resolve("intact"),
                seal("seal", day(100, 100)).checkpoint().text());
        Path lost = Files.writeString(
                folder.resolve("lost"), seal("seal", day(300, 100)).checkpoint().text());
        Scenario day = restored(day(150, 100), 1, 600);
        seal("seal", day);
        Path node = day.writeTo(folder.resolve("node"));

        assertTrue(verify(node, intact, folder.resolve("seal/checkpoint")).contains("2 of 2 checkpoints match"));
        assertTrue(verify(node, lost)
                .contains("restored from a backup after event " + day(150, 100).lastEvent()));
        assertTrue(verify(day(300, 100).writeTo(folder.resolve("old")), lost).contains("1 of 1 checkpoints match"));
    }

    @Test
    void shouldFindAChangedKeyThatNoRestoreExplains() throws IOException {
        SealKey first = seal("seal", day(100, 100)).key();
        key = folder.resolve("other.key");
        SigningKey.generate().write(key);
        SealKey second = seal(new SealTerms(folder.resolve("seal"), key, null, 2), null, List.of(), day(200, 100))
                .key();
        Path node = day(200, 100).writeTo(folder.resolve("node"));

        assertTrue(verify(node).contains("(seal-key-changed)"));
        assertTrue(verify(node, first).contains("(seal-key-changed)"));
        assertEquals(List.of(), sealFindings(verify(node, second)));
    }

    @Test
    void shouldFindAnAlteredRecordThatWasSealedAgain() throws IOException {
        SealKey kept = seal("seal", day(100, 100)).key();
        Path node = day(100, 101).writeTo(folder.resolve("node"));
        seal(new SealTerms(folder.resolve("seal"), key, null, 2), null, List.of(), day(100, 101));
        assertTrue(verify(node).contains("(seal-broken)"));

        IoUtil.delete(folder.resolve("seal/generation-1").toFile(), false);
        assertEquals(List.of(), sealFindings(verify(node)));
        assertTrue(verify(node, kept).contains("no generation of the seal has your key"));
    }

    @Test
    void shouldTakeANewKeyAfterARestoreAndWarnOfTheEventsThatItLost() throws IOException {
        key = null;
        SealKey kept = seal("seal", day(300, 100)).key();
        Files.delete(folder.resolve("seal/signing.key"));
        Scenario day = restored(day(150, 100), 1, 600);
        SealFolder seal = seal("seal", day);
        long sealed = seal.state().size();

        String report = verify(day.timer(100).writeTo(folder.resolve("node")), kept);

        assertEquals(List.of("(sealed-events-lost)"), sealFindings(report));
        assertTrue(report.contains(seal.key().text().strip() + " (NOT yours)"), report);
        assertTrue(report.contains(Text.of("unsealed tail: events %,d to %,d", sealed + 1, day.lastEvent())), report);
        assertTrue(verify(restored(day(150, 101), 1, 600).writeTo(folder.resolve("altered")), kept)
                .contains("the events 1 to 256 give another hash"));
    }

    /** A scenario's directory lacks a node's small files, so its verdict is never clean. */
    private static List<String> sealFindings(String report) {
        return Pattern.compile("\\(seal[a-z-]+\\)")
                .matcher(report)
                .results()
                .map(MatchResult::group)
                .toList();
    }

    private String verify(Path node, Path... kept) {
        return verify(node, new SealEvidence(folder.resolve("seal"), null, null, List.of(kept)));
    }

    private String verify(Path node, SealKey trusted) {
        return verify(node, new SealEvidence(folder.resolve("seal"), trusted, null, List.of()));
    }

    private static String verify(Path node, SealEvidence evidence) {
        return String.join(
                "\n",
                ReportText.lines(new RecordVerification(List.of(node), true, JobProgress.NONE)
                        .against(evidence)
                        .run()));
    }
}
