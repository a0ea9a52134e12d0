package org.tallystick.gateway.http;

import java.util.Locale;

/** The role that a route asks of its caller. */
public enum RouteRole {
    PUBLIC,
    VIEW,
    TRADE,
    RISK,
    MARKET,
    MONEY,
    ADMIN;

    /** {@return the name of the role, as keys have it} */
    public String role() {
        return name().toLowerCase(Locale.ROOT);
    }
}
