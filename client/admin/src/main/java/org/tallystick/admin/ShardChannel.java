package org.tallystick.admin;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.order.Listing;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.types.ListKind;

/** An operator's blocking requests to one shard. Only the writers touch the session, so they may run on another thread. */
@FunctionalInterface
public interface ShardChannel {
    /** Sends a request, and waits until it is applied or rejected. Throws if its outcome stays unknown. */
    RequestOutcome request(ToLongFunction<ExchangeSession> writer);

    /** All entries of a list that are about an instrument. */
    default <D extends MessageDecoderFlyweight> List<D> list(ListKind kind, int instrumentId, Supplier<D> entry) {
        List<D> entries = new ArrayList<>();
        Listing[] listing = {null};
        do {
            RequestOutcome page = request(session -> {
                listing[0] = listing[0] == null ? session.listing().begin(kind).instrument(instrumentId) : listing[0];
                return listing[0].requestPage();
            });
            if (page.status() == RequestOutcome.Status.REFUSED) {
                throw new ShardException(page.reason().name(), "The list " + kind + " was rejected: " + page.reason());
            }
            if (!page.hasLostReports()) {
                entries.addAll(page.all(entry));
                listing[0].advance(page.first(ListEndDecoder::new));
            }
        } while (!listing[0].isComplete());
        return entries;
    }
}
