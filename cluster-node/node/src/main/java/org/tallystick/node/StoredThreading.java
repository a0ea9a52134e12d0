package org.tallystick.node;

import java.util.Map;

/** Reads the threading of a {@code cluster.properties} up to release 0.5.0, which has {@code auto} as {@code quiet} and a second key. */
public final class StoredThreading {
    /** The key that turns a stored {@code quiet} into {@code auto}. */
    public static final String AUTO_KEY = "autoThreading";

    private StoredThreading() {}

    /** Converts such settings in place, and leaves others as they are. */
    public static void decode(Map<? super String, ? super String> settings) {
        if ("true".equals(settings.remove(AUTO_KEY))) {
            settings.replace(NodeSettings.Key.THREADING.text, "quiet", "auto");
        }
    }
}
