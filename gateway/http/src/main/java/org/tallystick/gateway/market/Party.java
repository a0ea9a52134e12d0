package org.tallystick.gateway.market;

import java.util.List;

/** A participant and its accounts. */
public record Party(int id, String name, List<Holding> accounts) {
    /** An account; the anonymous one has an empty name. */
    public record Holding(int id, String name) {}
}
