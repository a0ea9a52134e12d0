package org.tallystick.archive.source;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StartNoticesTest {
    private final List<String> notices = new ArrayList<>();
    private final StartNotices start = new StartNotices(
            new JobProgress() {
                @Override
                public void onProgress(String stage, String unit, long done, long total) {}

                @Override
                public void onNotice(String text) {
                    notices.add(text);
                }
            },
            0);

    @Test
    void shouldReportAWaitOnceUntilItLastsTooLong() {
        assertTrue(start.explain("first", 1));
        assertTrue(start.explain("second", StartNotices.PATIENCE_NS - 1));
        assertFalse(start.explain("third", StartNotices.PATIENCE_NS));
        assertEquals(List.of("waiting for the cluster: first"), notices);
    }

    @Test
    void shouldLeaveTheFailuresOfAWorkingClusterToTheJob() {
        start.end();
        assertFalse(start.explain("lost", 1));
        assertEquals(List.of(), notices);
    }
}
