package org.tallystick.codecs.internal;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.codecs.Rules;

/**
 * The schema version that a client reads, and whether servers still serve that version. Over Aeron a client states it as a
 * parameter of its response channel, which Aeron keeps in the log and in snapshots, so every later leader has it.
 */
public final class StatedSchema {
    /** The oldest schema version that is served, that of release 0.5.0. Nothing is translated for older ones. */
    public static final int OLDEST_SERVED = 4;

    /** The text of every rejection of an older client. Old libraries show it as it is. */
    public static final String TOO_OLD = "this client is too old: update it to Tallystick 0.5.0 or later."
            + " A custom client must state schema version " + OLDEST_SERVED + " or later";

    private static final int NONE = -1;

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

    /** Whether a channel states no version, or one before {@link #OLDEST_SERVED}. */
    public static boolean isTooOld(String channel) {
        return of(channel) < OLDEST_SERVED;
    }

    private static int of(String channel) {
        Matcher stated = FORM.matcher(channel);
        return stated.find() ? Integer.parseInt(stated.group(1)) : NONE;
    }
}
