package org.tallystick.codecs.internal;

/** What clients and nodes agree on about connecting, such as the term buffers in a node's shared memory. */
public final class ClientTerms {
    /**
     * Term length of a client's commands, unless its channel states one. The flow-control window is half of it, which is
     * as much as a busy node reads from its socket in one duty cycle.
     */
    public static final int INGRESS_LENGTH = 256 << 10;

    /** Begins the text with which a node rejects a connection that does not fit. */
    public static final String NO_ROOM = "the exchange has no room for this connection: ";

    /** The name of a client without a key that only checks whether a leader answers. A rejection is such an answer. */
    public static final String LEADER_PROBE = "leader probe";

    private ClientTerms() {}
}
