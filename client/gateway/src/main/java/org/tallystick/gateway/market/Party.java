package org.tallystick.gateway.market;

import java.util.List;

/** A participant, with the roles of the schema in upper case, those it represents, and its accounts. */
public record Party(int id, String name, List<String> roles, List<Integer> represents, List<Holding> accounts) {
    /** An account; the anonymous one has an empty name. */
    public record Holding(int id, String name) {}
}
