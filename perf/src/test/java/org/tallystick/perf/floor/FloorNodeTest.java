package org.tallystick.perf.floor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.Selector;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A leader of five nodes, whose client and followers the test plays. */
@Timeout(30)
final class FloorNodeTest {
    private final List<FloorLink> near = new ArrayList<>();
    private final List<FloorLink> far = new ArrayList<>();

    @AfterEach
    void close() {
        CloseHelper.closeAll(near);
        CloseHelper.closeAll(far);
    }

    @Test
    void shouldConfirmWhatAMajorityHasAndRepeatItOnRequest(@TempDir Path dir) throws IOException {
        try (Selector selector = Selector.open();
                FileChannel log =
                        FileChannel.open(dir.resolve("log"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            for (int i = 0; i < 5; i++) {
                near.add(new FloorLink());
                far.add(new FloorLink());
                near.get(i).connect(far.get(i).port());
                far.get(i).connect(near.get(i).port());
                near.get(i).register(selector);
            }
            FloorNode leader =
                    new FloorNode(log, true, near.get(0), near.subList(1, 5).toArray(FloorLink[]::new));
            FloorLink client = far.get(0);

            client.send(10, 0);
            leader.step(selector);
            assertEquals(10 * FloorLink.MESSAGE_BYTES, log.size());
            assertReceives(10, far.get(4));

            far.get(1).send(10, 0);
            leader.step(selector);
            far.get(2).send(7, 0);
            leader.step(selector);
            assertReceives(7, client);

            client.send(10, 0);
            leader.step(selector);
            assertReceives(7, client);
            assertReceives(10, far.get(4));
        }
    }

    private static void assertReceives(long position, FloorLink link) throws IOException {
        assertTrue(link.receive());
        assertEquals(position, link.position());
    }
}
