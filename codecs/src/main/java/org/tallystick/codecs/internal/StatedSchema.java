package org.tallystick.codecs.internal;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.codecs.Rules;

/**
 * How a client states the schema version that it reads: as a parameter of its Aeron response channel. Older nodes ignore the
 * parameter, and Aeron keeps the channel in the log and in snapshots, so every later leader has it.
 */
public final class StatedSchema {
    /** Stands for the version of a client that states none. */
    public static final int NONE = -1;

    private static final String PARAMETER = "tallystick-schema=";
    private static final Pattern FORM = Pattern.compile("[?|]" + PARAMETER + "(\\d{1,5})(?:\\||$)");

    private StatedSchema() {}

    /** The channel with the version of this release, unless it states one already. */
    public static String addTo(String channel) {
        return addTo(channel, Rules.NEWEST.schemaVersion());
    }

    /** The same with another client's version. */
    public static String addTo(String channel, int version) {
        if (of(channel) != NONE) {
            return channel;
        }
        String separator = channel.endsWith("?") || channel.endsWith("|") ? "" : channel.contains("?") ? "|" : "?";
        return channel + separator + PARAMETER + version;
    }

    /** The version that a channel states, or {@link #NONE}. */
    public static int of(String channel) {
        Matcher stated = FORM.matcher(channel);
        return stated.find() ? Integer.parseInt(stated.group(1)) : NONE;
    }
}
