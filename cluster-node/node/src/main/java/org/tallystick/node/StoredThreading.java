package org.tallystick.node;

import java.util.Map;

/**
 * How {@code cluster.properties} names the threading. Earlier releases and their client libraries reject a file without a
 * threading that they know, so {@code auto} is stored as {@code quiet} with a further key, which they ignore.
 */
public final class StoredThreading {
    /** The key that turns a stored {@code quiet} into {@code auto}. */
    public static final String AUTO_KEY = "autoThreading";

    private static final String KEY = NodeSettings.Key.THREADING.text;
    private static final String AUTO = "auto";
    private static final String FALLBACK = "quiet";

    private StoredThreading() {}

    /** Changes settings into their stored form. */
    public static void encode(Map<? super String, ? super String> settings) {
        if (settings.replace(KEY, AUTO, FALLBACK)) {
            settings.put(AUTO_KEY, "true");
        }
    }

    /** Changes stored settings back. */
    public static void decode(Map<? super String, ? super String> settings) {
        if ("true".equals(settings.remove(AUTO_KEY))) {
            settings.replace(KEY, FALLBACK, AUTO);
        }
    }

    /** Removes {@code auto} from a node's settings, where it is the default, so that an earlier release accepts them. */
    public static void omitDefault(Map<? super String, ? super String> nodeSettings) {
        nodeSettings.remove(KEY, AUTO);
    }
}
