package org.tallystick.node.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskRoomTest {
    private static final long MB = 1 << 20;
    private static final long SECOND_NS = 1_000_000_000;

    private final List<String> said = new ArrayList<>();
    private final DiskRoom room = new DiskRoom(Path.of("/data"), 1000 * MB, 100 * MB, () -> this.free);
    private long free = 2000 * MB;
    private long nowNs = System.nanoTime();

    private int saidAt(long mebibytes) {
        free = mebibytes * MB;
        nowNs += SECOND_NS;
        room.poll(nowNs, said::add);
        return said.size();
    }

    @Test
    void shouldWarnOnceAndAgainWhenHalfOfTheRestIsGone() {
        assertEquals(0, saidAt(1000));
        assertEquals(1, saidAt(999));
        assertEquals(1, saidAt(998));
        assertEquals(1, saidAt(1001), "no line for every time that it crosses the bound");
        assertEquals(1, saidAt(999));
        assertEquals(2, saidAt(499));
        assertEquals(2, saidAt(1500));
        assertEquals(3, saidAt(999), "there was room in between");
        assertEquals(
                "free space on the disk of /data is running low: 999 MiB are free, fewer than 1,000 (diskWarning);"
                        + " below 100 (diskReserve) the node stops",
                said.get(2));
    }

    @Test
    void shouldStopTheNodeBeforeTheDiskIsFull() {
        saidAt(100);
        String message = assertThrows(StorageException.class, () -> saidAt(99)).getMessage();
        assertTrue(message.startsWith("there is almost no space left on the disk of /data: 99 MiB"), message);
    }

    @Test
    void shouldNeitherWarnNorStopWhereTheSystemDoesNotTell() {
        free = DiskRoom.UNKNOWN;
        room.poll(nowNs + SECOND_NS, said::add);
        assertNull(room.shortage());
        assertEquals(List.of(), said);
    }

    @Test
    void shouldNeitherWarnNorStopWhereToldSo(@TempDir Path folder) {
        DiskRoom unbounded = new DiskRoom(folder, 0, 0);
        unbounded.poll(nowNs + SECOND_NS, said::add);
        assertTrue(unbounded.free() > 0);
        assertNull(unbounded.shortage());
        assertEquals(List.of(), said);
        assertEquals(DiskRoom.UNKNOWN, new DiskRoom(folder.resolve("missing"), 0, 0).free());
    }
}
