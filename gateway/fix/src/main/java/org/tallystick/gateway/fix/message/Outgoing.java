package org.tallystick.gateway.fix.message;

/** What a client gets as one message. */
public sealed interface Outgoing permits ExchangeReport, FixBody {
    /** About how much memory it takes while it is kept. */
    int memoryBytes();
}
