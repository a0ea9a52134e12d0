package org.tallystick.gateway.market;

/** The first and the last event of a list, which bound a search for it in the store. Both are 0 for an empty one. */
public final class Span {
    private long firstSeq;
    private long lastSeq;

    static Span between(long firstSeq, long lastSeq) {
        Span span = new Span();
        span.add(firstSeq);
        span.add(lastSeq);
        return span;
    }

    void add(long seq) {
        firstSeq = firstSeq == 0 ? seq : firstSeq;
        lastSeq = seq;
    }

    /** What leaves the market's lock must not change. */
    Span copy() {
        return between(firstSeq, lastSeq);
    }

    public long firstSeq() {
        return firstSeq;
    }

    public long lastSeq() {
        return lastSeq;
    }

    void save(Capture out) {
        out.numbers(firstSeq, lastSeq);
    }

    void load(StateInput in) {
        firstSeq = in.number();
        lastSeq = in.number();
    }
}
