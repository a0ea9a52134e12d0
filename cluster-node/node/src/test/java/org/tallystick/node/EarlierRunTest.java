package org.tallystick.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.node.local.LocalClusterException;

class EarlierRunTest {
    @TempDir
    Path dir;

    @Test
    void shouldMissOnlyAFolderInWhichTheSameSettingsHaveRun() throws IOException {
        Path settings = Files.createFile(dir.resolve("node.properties"));
        EarlierRun run = new EarlierRun(settings, dir.resolve("disk/node"));
        assertNull(run.loss());

        run.note();
        run.note();

        assertTrue(run.loss().contains("Mount its disk") && run.loss().endsWith("node.properties.started"), run.loss());
        assertEquals(
                1, Files.readAllLines(dir.resolve("node.properties.started")).size());
        assertNull(new EarlierRun(settings, dir.resolve("other")).loss());
    }

    @Test
    void shouldStartNoNodeOfALocalClusterThatHasLostAllItsData() throws IOException {
        LocalCluster cluster =
                LocalCluster.prepare(LocalClusterConfig.builder(dir).nodes(1).build());
        SettingsNote.writeClusterId(dir, 7);

        String message =
                assertThrows(LocalClusterException.class, cluster::startMissing).getMessage();

        assertTrue(message.contains("Mount its disk") && message.endsWith(SettingsNote.CLUSTER_ID), message);
        assertFalse(Files.exists(dir.resolve("node-0")));
    }
}
