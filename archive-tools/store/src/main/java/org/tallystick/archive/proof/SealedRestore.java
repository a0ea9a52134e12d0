package org.tallystick.archive.proof;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.tallystick.codecs.events.ExchangeRestoredDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;

/** An event {@code ExchangeRestored}: its number, and the generation that begins with it. */
public record SealedRestore(long seq, long generation) {
    /** Null for any other event. */
    public static SealedRestore of(long seq, int templateId, DirectBuffer frame, int offset) {
        return templateId == ExchangeRestoredDecoder.TEMPLATE_ID
                ? new SealedRestore(
                        seq,
                        new ExchangeRestoredDecoder()
                                .wrapAndApplyHeader(frame, offset, new MessageHeaderDecoder())
                                .generation())
                : null;
    }

    /** The first restore that only one of two histories has, which is where they diverge; null if there is none. */
    public static SealedRestore firstDifference(List<SealedRestore> one, List<SealedRestore> other) {
        return Stream.concat(one.stream(), other.stream())
                .filter(restore -> one.contains(restore) != other.contains(restore))
                .min(Comparator.comparingLong(SealedRestore::seq))
                .orElse(null);
    }

    /** As a clause of a message. */
    public String text() {
        return "the exchange was restored from a backup after event " + (seq - 1) + ", and began generation "
                + generation;
    }
}
