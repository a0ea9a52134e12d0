package org.tallystick.gateway.market;

/** The first and the last event of a list, which bound a search for it in the store. Both are 0 for an empty one. */
public record Span(long firstSeq, long lastSeq) {
    static final Span EMPTY = new Span(0, 0);

    Span with(long seq) {
        return new Span(firstSeq == 0 ? seq : firstSeq, seq);
    }
}
