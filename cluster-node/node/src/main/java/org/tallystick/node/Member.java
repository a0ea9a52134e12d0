package org.tallystick.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.tallystick.base.Addresses;

/** A member's host, and the first, 1 to 65531, of its ports: ingress, consensus, log, catch-up and archive. */
public record Member(String host, int basePort) {
    public static final int PORTS = 5;

    private static final int CONSENSUS = 1;
    private static final int LOG = 2;
    private static final int CATCH_UP = 3;
    private static final int ARCHIVE = 4;
    private static final int FEED = 9;

    public Member {
        Objects.requireNonNull(host, "host");
        if (host.isEmpty() || host.indexOf(',') >= 0 || host.indexOf('|') >= 0) {
            throw new IllegalArgumentException("'" + host + "' is not a host");
        }
        if (basePort < 1 || basePort > 65_535 - PORTS + 1) {
            throw new IllegalArgumentException("base port " + basePort + " is not within 1 to 65531");
        }
    }

    /** Reads {@code host:port} of each member, separated by commas, in the order of their ids. */
    public static List<Member> parse(String text) {
        List<Member> members = new ArrayList<>();
        for (String part : text.split(",", -1)) {
            int colon = part.lastIndexOf(':');
            String hint = Addresses.bracketHint(part);
            if (colon < 1 || !hint.isEmpty()) {
                throw new IllegalArgumentException("'" + part + "' is not host:port" + hint);
            }
            try {
                members.add(new Member(
                        part.substring(0, colon).strip(),
                        Integer.parseInt(part.substring(colon + 1).strip())));
            } catch (NumberFormatException e) {
                throw new IllegalArgumentException("'" + part + "' is not host:port", e);
            }
        }
        return List.copyOf(members);
    }

    /** The member whose archive has this address. */
    public static Member ofArchive(String host, int port) {
        return new Member(host, port - ARCHIVE);
    }

    /** Where clients send their commands. */
    public String ingress() {
        return endpoint(0);
    }

    /** Where consumers of the event stream, and other members, reach the archive. */
    public String archive() {
        return endpoint(ARCHIVE);
    }

    /** Where clients look for a feed process unless they are told another place: behind the ports that operators use. */
    public String feed() {
        return endpoint(FEED);
    }

    /** Whether there are enough ports above its first one for {@link #feed}. */
    public boolean hasFeedPort() {
        return basePort + FEED <= Character.MAX_VALUE;
    }

    String anyPort() {
        return host + ":0";
    }

    String endpoints(int id) {
        return id + "," + ingress() + "," + endpoint(CONSENSUS) + "," + endpoint(LOG) + "," + endpoint(CATCH_UP) + ","
                + archive();
    }

    /** The ingress endpoints as Aeron writes them, by which a client finds the leader. */
    public static String ingressEndpoints(List<Member> members) {
        List<String> endpoints = new ArrayList<>();
        for (int id = 0; id < members.size(); id++) {
            endpoints.add(id + "=" + members.get(id).ingress());
        }
        return String.join(",", endpoints);
    }

    private String endpoint(int port) {
        return host + ":" + (basePort + port);
    }

    @Override
    public String toString() {
        return host + ":" + basePort;
    }
}
