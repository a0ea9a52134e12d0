package org.tallystick.node.consensus;

import java.util.regex.Pattern;

/** The site of a member, and the site at which it wants the leader. Each is empty if it is not named. */
public record Placement(String site, String preferredSite) {
    public static final int MAX_NAME_LENGTH = 63;

    /** Admits every value of a Kubernetes label, and so the name of any zone. */
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]{1," + MAX_NAME_LENGTH + "}");

    public static final Placement NONE = new Placement("", "");

    public static boolean isName(String text) {
        return NAME.matcher(text).matches();
    }

    public boolean hasPreference() {
        return !preferredSite.isEmpty();
    }

    public boolean isAtPreferredSite() {
        return hasPreference() && site.equals(preferredSite);
    }
}
