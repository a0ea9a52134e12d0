package org.tallystick.node.local;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** What a folder takes on the disk. Java sees only the lengths of files, and a recording's files have holes. */
public final class DiskUse {
    private DiskUse() {}

    /**
     * Asks the system.
     *
     * @param folder any
     * @return bytes, {@link NodeStatus#NONE} where the folder is missing or the system does not tell
     */
    public static long of(Path folder) {
        try {
            Process du = new ProcessBuilder("du", "-sk", folder.toString())
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try (InputStream out = du.getInputStream()) {
                String text = new String(out.readAllBytes(), StandardCharsets.UTF_8);
                du.waitFor(10, TimeUnit.SECONDS);
                String kibibytes = text.split("\\D", 2)[0];
                return kibibytes.isEmpty() ? NodeStatus.NONE : Long.parseLong(kibibytes) * 1024;
            }
        } catch (IOException e) {
            return NodeStatus.NONE;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return NodeStatus.NONE;
        }
    }
}
