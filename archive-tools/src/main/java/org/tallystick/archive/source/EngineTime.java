package org.tallystick.archive.source;

/**
 * Forwards to the class that has moved.
 *
 * @deprecated use {@link org.tallystick.codecs.EngineTime}
 */
@Deprecated
public final class EngineTime {
    private EngineTime() {}

    public static long parse(String text) {
        return org.tallystick.codecs.EngineTime.parse(text);
    }

    public static String text(long timeNs) {
        return org.tallystick.codecs.EngineTime.text(timeNs);
    }
}
