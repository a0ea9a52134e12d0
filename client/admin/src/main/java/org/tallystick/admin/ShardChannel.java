package org.tallystick.admin;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.ListReader;
import org.tallystick.client.RequestOutcome;
import org.tallystick.codecs.types.ListKind;

/**
 * Sends an operator's blocking requests to one shard. Only a request's writer touches the session, so an implementation
 * may run the writers on another thread than the caller's.
 */
@FunctionalInterface
public interface ShardChannel {
    /**
     * Sends a request, and waits until the shard applies or rejects it. Throws if the outcome stays unknown.
     *
     * @param writer sends one message on the given session, and returns the result of the session's method
     */
    RequestOutcome request(ToLongFunction<ExchangeSession> writer);

    /**
     * Reads all pages of a list for one instrument, and returns the entries.
     *
     * @param entry creates a decoder for an entry
     * @throws ShardException if the shard rejects the list
     */
    default <D extends MessageDecoderFlyweight> List<D> list(ListKind kind, int instrumentId, Supplier<D> entry) {
        ListReader lists = new ListReader(writer -> {
            RequestOutcome page = request(writer::applyAsLong);
            if (page.status() == RequestOutcome.Status.REFUSED) {
                throw new ShardException(page.reason().name(), "The list " + kind + " was rejected: " + page.reason());
            }
            return CompletableFuture.completedFuture(page);
        });
        return ListReader.resultOf(
                lists.all(session -> session.listing().begin(kind).instrument(instrumentId), entry));
    }
}
