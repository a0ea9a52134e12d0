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
 * Reads the paged lists of an exchange. It has no thread and knows no kind of list: the caller names the decoder of the
 * entries, and decides how a request is sent. A page whose reports were lost is requested again. One that is rejected
 * or gets no response fails the result with a {@link PageException}.
 */
public final class ListReader {
    private final ExchangeSession session;
    private final Function<LongSupplier, CompletableFuture<RequestOutcome>> requests;

    /** A page was rejected, or got no response. */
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
     * {@return a reader whose results complete while a client is polled}
     *
     * @param client sends the requests
     */
    public static ListReader of(RequestClient client) {
        return new ListReader(client.session(), client::submit);
    }

    /**
     * {@return a reader that waits for each page} Its results are ready for {@link #resultOf}.
     *
     * @param session  at the exchange
     * @param requests sends a request on that session, and waits for its outcome
     */
    public static ListReader blocking(ExchangeSession session, Function<LongSupplier, RequestOutcome> requests) {
        return new ListReader(session, request -> CompletableFuture.completedFuture(requests.apply(request)));
    }

    /**
     * {@return the value of a result} It throws the cause of a failure.
     *
     * @param done a completed result
     * @param <T>  its value
     */
    public static <T> T resultOf(CompletableFuture<T> done) {
        try {
            return done.getNow(null);
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /**
     * {@return all entries of a list}
     *
     * @param kind  such as {@code LIMITS}
     * @param entry such as {@code ListedLimitDecoder::new}
     * @param <D>   the decoder
     */
    public <D extends MessageDecoderFlyweight> CompletableFuture<List<D>> all(ListKind kind, Supplier<D> entry) {
        List<D> entries = new ArrayList<>();
        return pages(kind, page -> entries.addAll(page.all(entry))).thenApply(done -> entries);
    }

    /**
     * {@return a future that completes after the last page}
     *
     * @param kind   of the list
     * @param onPage receives each page once
     */
    public CompletableFuture<Void> pages(ListKind kind, Consumer<RequestOutcome> onPage) {
        return pages(session.listing().begin(kind), onPage, () -> false);
    }

    /**
     * {@return a future that completes after the last wanted page}
     *
     * @param listing   at its first page, with any filters
     * @param onPage    receives each page once
     * @param hasEnough ends the reading early
     */
    public CompletableFuture<Void> pages(Listing listing, Consumer<RequestOutcome> onPage, BooleanSupplier hasEnough) {
        return repeat(listing::requestPage, page -> {
            listing.advance(page.first(ListEndDecoder::new));
            onPage.accept(page);
            return listing.isComplete() || hasEnough.getAsBoolean();
        });
    }

    /**
     * {@return a future that completes after the last key}
     *
     * @param table receives the keys that the session may see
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
     * {@return a future that completes after the last page of a list with its own cursor}
     *
     * @param request asks for the page at the cursor
     * @param isLast  receives each page once, and moves the cursor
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
