package org.tallystick.node.consensus;

/** Why a leader outside the preferred site does not hand over. A counter holds the ordinal, so new ones go last. */
public enum HandoverObstacle {
    NO_FOLLOWER("no member there follows it"),
    MAY_NOT_LEAD("no member there may lead, because of its clock or a reseed"),
    LAGGING("no member there keeps up with the log"),
    PARTIAL_REACH("no member there reaches all that the leader reaches"),
    DISAGREEMENT("a member has another preferredSite, none, or an older build"),
    SETTLING("it waits until a member there has been healthy for long enough"),
    BACKING_OFF("it waits longer, because recent handovers failed or did not last");

    public final String text;

    HandoverObstacle(String text) {
        this.text = text;
    }
}
