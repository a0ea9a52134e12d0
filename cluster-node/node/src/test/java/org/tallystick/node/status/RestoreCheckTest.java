package org.tallystick.node.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.node.Member;
import org.tallystick.node.local.NodeStatus.State;
import org.tallystick.node.storage.RestorePoint;
import org.tallystick.node.storage.RestorePoint.Note;
import org.tallystick.node.storage.RestorePoint.Stage;
import org.tallystick.node.storage.StorageException;

/** What member 0 of three makes of the others' restore points. */
final class RestoreCheckTest {
    private static final RestorePoint OLDER = new RestorePoint(-7, 100, -1, 4096, 5000, false);
    private static final RestorePoint NEWER = new RestorePoint(-7, 120, 2, 8192, 6000, false);

    private final RestoreCheck check = new RestoreCheck();
    private Stage stage = Stage.UNCHECKED;
    private Duration waited = Duration.ZERO;

    @Test
    void shouldStartAtOnceIfAllAreEqual() {
        assertNull(obstacle(NEWER, waiting(1, NEWER), waiting(2, NEWER)));
    }

    @Test
    void shouldRefuseTheOlderHistoryEvenInAMajority() {
        assertSays(
                refusal(OLDER, waiting(1, OLDER), waiting(2, NEWER)),
                "this member has event 100 ",
                "member 2 at h2:9000 has event 120 ",
                "Member 2 has more");
    }

    @Test
    void shouldKeepTheNewerHistoryWaitingAndSayWhyAfterTheOthersHaveExited() {
        String first = obstacle(NEWER, waiting(1, OLDER), waiting(2, OLDER));

        assertSays(first, "event 120 ", "event 100 ", "This member has more");
        assertEquals(first, obstacle(NEWER, silent(1), silent(2)));
        assertNull(obstacle(NEWER, waiting(1, NEWER), waiting(2, NEWER)));
    }

    @Test
    void shouldRefuseTheNewerHistoryIfTheOthersAlreadyRun() {
        assertSays(refusal(NEWER, peer(1, State.UP, OLDER), silent(2)), "The others already run without it");
    }

    @Test
    void shouldRefuseAnotherHistoryOfTheSameLength() {
        RestorePoint other = new RestorePoint(-7, 120, 3, 8192, 6000, false);

        assertSays(refusal(NEWER, waiting(1, other), silent(2)), "hash 0000000000000002", "hash 0000000000000003");
    }

    @Test
    void shouldWaitForASilentMemberForALimitedTimeUnlessItAwaitsAll() {
        assertSays(obstacle(NEWER, waiting(1, NEWER), silent(2)), "waits to compare that with member 2");
        waited = RestoreCheck.PATIENCE;
        assertNull(obstacle(NEWER, waiting(1, NEWER), silent(2)));
        stage = Stage.AWAITS_ALL;
        assertSays(obstacle(NEWER, waiting(1, NEWER), silent(2)), "waits to compare that with member 2");
        assertNull(obstacle(NEWER, peer(1, State.UP, NEWER), silent(2)));
    }

    @Test
    void shouldRefuseALogThatWasNotRestoredUnlessAnotherMemberAgrees() {
        PeerView unrestored = new PeerView(1, new Member("h1", 9000), 3, State.UP, null, true);

        assertSays(refusal(NEWER, unrestored, silent(2)), "runs on a log that was not");
        // That member was reseeded since.
        assertNull(obstacle(NEWER, unrestored, peer(2, State.UP, NEWER)));
    }

    @Test
    void shouldKeepThePointInANoteAndCheckItOnlyBeforeTheFirstJoin(@TempDir Path folder) throws IOException {
        RestorePoint.advance(folder, Stage.JOINED);
        assertEquals(Optional.empty(), Note.read(folder));

        OLDER.write(folder, Stage.UNCHECKED);
        assertEquals(Optional.of(OLDER), RestorePoint.unusedIn(folder));
        RestorePoint.advance(folder, Stage.JOINED);
        RestorePoint.advance(folder, Stage.AWAITS_ALL);
        assertEquals(Optional.of(new Note(OLDER, Stage.JOINED)), Note.read(folder));
        assertEquals(Optional.empty(), RestorePoint.unusedIn(folder));

        for (String damaged : List.of("", "\n", OLDER.line(), "1 2\nJOINED\n")) {
            Files.writeString(folder.resolve("restore-point.txt"), damaged);
            assertSays(
                    assertThrows(StorageException.class, () -> Note.read(folder))
                            .getMessage(),
                    "cannot be read");
        }
    }

    private String obstacle(RestorePoint own, PeerView... peers) {
        return check.obstacle(new Note(own, stage), List.of(peers), waited);
    }

    private String refusal(RestorePoint own, PeerView... peers) {
        return assertThrows(StorageException.class, () -> obstacle(own, peers)).getMessage();
    }

    private static PeerView waiting(int id, RestorePoint point) {
        return peer(id, State.WAITING, point);
    }

    private static PeerView silent(int id) {
        return peer(id, State.UNREACHABLE, null);
    }

    private static PeerView peer(int id, State state, RestorePoint point) {
        return new PeerView(id, new Member("h" + id, 9000), 3, state, point, false);
    }

    private static void assertSays(String text, String... parts) {
        for (String part : parts) {
            assertTrue(String.valueOf(text).contains(part), text);
        }
    }
}
