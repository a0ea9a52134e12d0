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
import java.util.function.ToLongFunction;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.tallystick.client.access.KeyTable;
import org.tallystick.client.access.TokenTable;
import org.tallystick.client.order.Listing;
import org.tallystick.codecs.entry.AdminReportDecoder;
import org.tallystick.codecs.entry.KeyReportDecoder;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RejectReason;

/**
 * Reads the paged lists of an exchange, such as instruments or limits. The caller supplies the decoder of the entries.
 * A reader starts no thread: its futures complete where those of its requests do. A page whose reports were lost is
 * requested again. If a page is rejected or gets no response, the future fails with a {@link PageException}, so a list
 * is never short.
 */
public final class ListReader {
    private final Function<ToLongFunction<ExchangeCommands>, CompletableFuture<RequestOutcome>> requests;

    /** Signals that the request for a page of a list was rejected, or got no response. */
    public static final class PageException extends IllegalStateException {
        private static final long serialVersionUID = 1;

        private final transient RequestOutcome outcome;

        PageException(RequestOutcome outcome) {
            super(
                    outcome.reason() == RejectReason.NONE
                            ? "the exchange does not answer"
                            : "the exchange rejected the list (" + outcome.reason() + ")"
                                    + (isUnknown(outcome.reason())
                                            ? ": its rules are too old for it; run 'tally cluster upgrade'"
                                            : ""));
            this.outcome = outcome;
        }

        private static boolean isUnknown(RejectReason reason) {
            return reason == RejectReason.UNSUPPORTED_RULES || reason == RejectReason.BAD_ENUM;
        }

        /** {@return whether the exchange's rules do not have the list} */
        public boolean needsNewerRules() {
            return isUnknown(outcome.reason());
        }

        /** {@return the outcome of the page's request} */
        public RequestOutcome outcome() {
            return outcome;
        }
    }

    /**
     * Creates a reader for a session that only the writers of requests may touch, such as one on another thread.
     *
     * @param requests calls a writer with the session, and returns the outcome of the writer's message
     */
    public ListReader(Function<ToLongFunction<ExchangeCommands>, CompletableFuture<RequestOutcome>> requests) {
        this.requests = requests;
    }

    /**
     * {@return a non-blocking reader, whose futures complete as the caller polls and calls {@link RequestClient#work}}
     *
     * @param client sends the requests
     */
    public static ListReader of(RequestClient client) {
        return of(client.session(), client::submit);
    }

    /**
     * {@return a non-blocking reader}
     *
     * @param session  the session that requests the pages
     * @param requests sends a request on that session, like {@link RequestClient#submit(LongSupplier)}
     */
    public static ListReader of(
            ExchangeCommands session, Function<LongSupplier, CompletableFuture<RequestOutcome>> requests) {
        return new ListReader(writer -> requests.apply(() -> writer.applyAsLong(session)));
    }

    /**
     * {@return a reader that blocks for each page} The reader's futures are already complete when returned;
     * {@link #resultOf} unwraps the value.
     *
     * @param session  the session that requests the pages
     * @param requests sends a request on that session, and waits for the outcome
     */
    public static ListReader blocking(ExchangeSession session, Function<LongSupplier, RequestOutcome> requests) {
        return of(session, request -> CompletableFuture.completedFuture(requests.apply(request)));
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
     * @param first begins the listing, with any filters
     * @param entry creates a decoder for one entry, such as {@code ListedLimitDecoder::new}
     * @param <D>   the type of the decoder
     * @return one decoder for each entry, once the last page has arrived
     */
    public <D extends MessageDecoderFlyweight> CompletableFuture<List<D>> all(
            Function<ExchangeCommands, Listing> first, Supplier<D> entry) {
        List<D> entries = new ArrayList<>();
        return pages(first, page -> entries.addAll(page.all(entry)), () -> false)
                .thenApply(done -> entries);
    }

    /**
     * Reads a whole list, page by page.
     *
     * @param kind   the list, such as {@code LIMITS}
     * @param onPage receives each page once
     * @return a future that completes after the last page
     */
    public CompletableFuture<Void> pages(ListKind kind, Consumer<RequestOutcome> onPage) {
        return pages(session -> session.listing().begin(kind), onPage, () -> false);
    }

    /**
     * Reads a list page by page, until the list ends or the caller has enough.
     *
     * @param first     begins the listing, with any filters
     * @param onPage    receives each page once
     * @param hasEnough tested after each page; true ends the reading
     * @return a future that completes after the last page read
     */
    public CompletableFuture<Void> pages(
            Function<ExchangeCommands, Listing> first, Consumer<RequestOutcome> onPage, BooleanSupplier hasEnough) {
        Listing[] listing = {null};
        ToLongFunction<ExchangeCommands> request = session -> {
            listing[0] = listing[0] == null ? first.apply(session) : listing[0];
            return listing[0].requestPage();
        };
        return repeat(request, page -> {
            ListEndDecoder end = page.first(ListEndDecoder::new);
            if (end == null || !listing[0].advance(end)) {
                return false;
            }
            onPage.accept(page);
            return listing[0].isComplete() || hasEnough.getAsBoolean();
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
        return repeat(session -> session.listKeys(next[0]), page -> {
            page.all(KeyReportDecoder::new).forEach(table::onKeyReport);
            next[0] = page.first(AdminReportDecoder::new).entityId();
            return next[0] == AdminReportDecoder.entityIdNullValue();
        });
    }

    /**
     * Reads the registrations and revocations of API tokens that a table lacks.
     *
     * @param table receives the API tokens that the session may see
     * @return a future that completes after the last change
     */
    public CompletableFuture<Void> tokens(TokenTable table) {
        return repeat(table::requestPage, table::onPage);
    }

    private CompletableFuture<Void> repeat(ToLongFunction<ExchangeCommands> request, Predicate<RequestOutcome> isLast) {
        CompletableFuture<Void> result = new CompletableFuture<>();
        repeat(request, isLast, result);
        return result;
    }

    /** Composed futures would need a stack as deep as the list has pages. */
    private void repeat(
            ToLongFunction<ExchangeCommands> request,
            Predicate<RequestOutcome> isLast,
            CompletableFuture<Void> result) {
        while (!result.isDone()) {
            CompletableFuture<?> step = requests.apply(request)
                    .thenApply(page -> !page.hasLostReports() && isLast.test(applied(page)))
                    .handle((isDone, failure) ->
                            failure == null ? isDone && result.complete(null) : result.completeExceptionally(failure));
            if (!step.isDone()) {
                step.thenRun(() -> repeat(request, isLast, result)).exceptionally(failure -> {
                    result.completeExceptionally(failure);
                    return null;
                });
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
