package org.tallystick.engine.request;

import org.tallystick.codecs.types.RejectReason;

/** A request with a key and what became of it; {@code RequestKeyRecord} in the schema has the same fields. */
public final class KeyedRequest {
    public long keyHigh;
    public long keyLow;
    public long bodyHash;
    public long timeNs;
    public long eventSeq;
    public long createdId;
    public int participantId;
    public int templateId;
    public RejectReason reason;
}
