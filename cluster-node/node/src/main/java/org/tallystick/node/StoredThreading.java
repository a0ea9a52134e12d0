package org.tallystick.node;

import java.util.Map;

/**
 * Encodes the threading in {@code cluster.properties}. Earlier releases and their client libraries reject a file
 * without a known threading. So {@code auto} is stored as {@code quiet}, plus a key that those releases ignore.
 */
public final class StoredThreading {
    /** The key that turns a stored {@code quiet} into {@code auto}. */
    public static final String AUTO_KEY = "autoThreading";

    private static final String KEY = NodeSettings.Key.THREADING.text;
    private static final String AUTO = "auto";
    private static final String FALLBACK = "quiet";

    private StoredThreading() {}

    /** Converts settings to the stored form, in place. */
    public static void encode(Map<? super String, ? super String> settings) {
        if (settings.replace(KEY, AUTO, FALLBACK)) {
            settings.put(AUTO_KEY, "true");
        }
    }

    /** Reverses {@link #encode}, in place. */
    public static void decode(Map<? super String, ? super String> settings) {
        if ("true".equals(settings.remove(AUTO_KEY))) {
            settings.replace(KEY, FALLBACK, AUTO);
        }
    }

    /** Removes the default, {@code auto}, from a node's settings, so that an earlier release accepts the settings. */
    public static void omitDefault(Map<? super String, ? super String> nodeSettings) {
        nodeSettings.remove(KEY, AUTO);
    }
}
