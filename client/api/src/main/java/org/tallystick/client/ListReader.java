package org.tallystick.client;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.tallystick.client.access.KeyTable;
import org.tallystick.client.order.Listing;
import org.tallystick.codecs.entry.AdminReportDecoder;
import org.tallystick.codecs.entry.KeyReportDecoder;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RejectReason;

/**
 * Reads the paged lists of an exchange, such as instruments or limits. The caller supplies the decoder of the entries.
 * A reader starts no thread: use the reader on the thread that polls the session. A page whose reports were lost is
 * requested again. If a page is rejected or gets no response, the future fails with a {@link PageException}.
 */
public final class ListReader {
    private final ExchangeSession session;
    private final Function<LongSupplier, CompletableFuture<RequestOutcome>> requests;

    /** Signals that the request for a page of a list was rejected, or got no response. */
    public static final class PageException extends IllegalStateException {
        private static final long serialVersionUID = 1;

        private final transient RequestOutcome outcome;

        PageException(RequestOutcome outcome) {
            super(
                    outcome.reason() == RejectReason.NONE
                            ? "the exchange does not answer"
                            : "the exchange rejected a list request: " + outcome.reason());
            this.outcome = outcome;
        }

        /** {@return the outcome of the page's request} */
        public RequestOutcome outcome() {
            return outcome;
        }
    }

    private ListReader(ExchangeSession session, Function<LongSupplier, CompletableFuture<RequestOutcome>> requests) {
        this.session = session;
        this.requests = requests;
    }

    /**
     * {@return a non-blocking reader, whose futures complete as the caller polls and calls {@link RequestClient#work}}
     *
     * @param client sends the requests
     */
    public static ListReader of(RequestClient client) {
        return new ListReader(client.session(), client::submit);
    }

    /**
     * {@return a reader that blocks for each page} The reader's futures are already complete when returned;
     * {@link #resultOf} unwraps the value.
     *
     * @param session  the session that requests the pages
     * @param requests sends a request on that session, and waits for the outcome
     */
    public static ListReader blocking(ExchangeSession session, Function<LongSupplier, RequestOutcome> requests) {
        return new ListReader(session, request -> CompletableFuture.completedFuture(requests.apply(request)));
    }

    /**
     * {@return the value of a completed future, or null if the future is not complete} If the future has failed, throws
     * the cause, such as a {@link PageException}. Never blocks.
     *
     * @param done a future from a reader
     * @param <T>  the type of the value
     */
    public static <T> T resultOf(CompletableFuture<T> done) {
        try {
            return done.getNow(null);
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /**
     * Reads all entries of a list.
     *
     * @param kind  the list, such as {@code LIMITS}
     * @param entry creates a decoder for one entry, such as {@code ListedLimitDecoder::new}
     * @param <D>   the type of the decoder
     * @return one decoder for each entry, once the last page has arrived
     */
    public <D extends MessageDecoderFlyweight> CompletableFuture<List<D>> all(ListKind kind, Supplier<D> entry) {
        List<D> entries = new ArrayList<>();
        return pages(kind, page -> entries.addAll(page.all(entry))).thenApply(done -> entries);
    }

    /**
     * Reads a whole list, page by page.
     *
     * @param kind   the list, such as {@code LIMITS}
     * @param onPage receives each page once
     * @return a future that completes after the last page
     */
    public CompletableFuture<Void> pages(ListKind kind, Consumer<RequestOutcome> onPage) {
        return pages(session.listing().begin(kind), onPage, () -> false);
    }

    /**
     * Reads a list page by page, until the list ends or the caller has enough.
     *
     * @param listing   a listing at the first page, with any filters set
     * @param onPage    receives each page once
     * @param hasEnough tested after each page; true ends the reading
     * @return a future that completes after the last page read
     */
    public CompletableFuture<Void> pages(Listing listing, Consumer<RequestOutcome> onPage, BooleanSupplier hasEnough) {
        return repeat(listing::requestPage, page -> {
            listing.advance(page.first(ListEndDecoder::new));
            onPage.accept(page);
            return listing.isComplete() || hasEnough.getAsBoolean();
        });
    }

    /**
     * Reads the registered public keys into a table.
     *
     * @param table receives the keys that the session may see
     * @return a future that completes after the last key
     */
    public CompletableFuture<Void> keys(KeyTable table) {
        int[] next = {1};
        return repeat(() -> session.listKeys(next[0]), page -> {
            page.all(KeyReportDecoder::new).forEach(table::onKeyReport);
            next[0] = page.first(AdminReportDecoder::new).entityId();
            return next[0] == AdminReportDecoder.entityIdNullValue();
        });
    }

    /**
     * Reads a list whose cursor the caller keeps, by repeating a request until the last page has arrived.
     *
     * @param request sends the request for the page at the cursor, and returns the message's sequence number
     * @param isLast  receives each page once, advances the cursor, and returns true for the last page
     * @return a future that completes after the last page
     */
    public CompletableFuture<Void> repeat(LongSupplier request, Predicate<RequestOutcome> isLast) {
        CompletableFuture<Void> result = new CompletableFuture<>();
        repeat(request, isLast, result);
        return result;
    }

    /** Composed futures would need a stack as deep as the list has pages. */
    private void repeat(LongSupplier request, Predicate<RequestOutcome> isLast, CompletableFuture<Void> result) {
        while (!result.isDone()) {
            CompletableFuture<?> step = requests.apply(request)
                    .thenApply(page -> !page.hasLostReports() && isLast.test(applied(page)))
                    .handle((isDone, failure) ->
                            failure == null ? isDone && result.complete(null) : result.completeExceptionally(failure));
            if (!step.isDone()) {
                step.thenRun(() -> repeat(request, isLast, result));
                return;
            }
        }
    }

    private static RequestOutcome applied(RequestOutcome page) {
        if (page.status() != RequestOutcome.Status.APPLIED) {
            throw new PageException(page);
        }
        return page;
    }
}
