package org.tallystick.client.clearing;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.tallystick.client.BlockingClient;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.RequestClient;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.order.Listing;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RejectReason;

/**
 * One walk through the lists that make a {@link ListedLedger}, page by page. It reads each list before those that it
 * refers to, so an asset or an instrument that is defined meanwhile is never missing.
 */
public final class LedgerListing {
    private static final List<ListKind> DEFINITIONS = List.of(ListKind.CLEARING, ListKind.INSTRUMENTS, ListKind.ASSETS);

    private final Listing listing;
    private final int accountId;
    private final Deque<ListKind> lists = new ArrayDeque<>();
    private final List<RequestOutcome> pages = new ArrayList<>();
    private boolean isSupported = true;
    private String failure;

    private LedgerListing(ExchangeCommands session, int accountId, ListKind... first) {
        this.listing = session.listing();
        this.accountId = accountId;
        lists.addAll(List.of(first));
        lists.addAll(DEFINITIONS);
        beginList();
    }

    /**
     * {@return a walk through everything that the session may see}
     *
     * @param session that asks
     */
    public static LedgerListing ofAll(ExchangeCommands session) {
        return ofAccount(session, ExchangeCommands.NO_ID);
    }

    /**
     * {@return a walk through assets and cleared instruments, and the balances and positions of one account}
     *
     * @param session   that asks
     * @param accountId number of the account
     */
    public static LedgerListing ofAccount(ExchangeCommands session, int accountId) {
        return new LedgerListing(session, accountId, ListKind.BALANCES, ListKind.POSITIONS);
    }

    /**
     * {@return a walk through assets and cleared instruments only}
     *
     * @param session that asks
     */
    public static LedgerListing ofDefinitions(ExchangeCommands session) {
        return new LedgerListing(session, ExchangeCommands.NO_ID);
    }

    /**
     * {@return the result, after it has waited for all pages}
     *
     * @param client whose newest session is that of this walk
     * @param <E>    what the client throws
     * @throws E if the exchange rejects a list, or a page times out
     */
    public <E extends Exception> ListedLedger read(BlockingClient<E> client) throws E {
        while (!lists.isEmpty()) {
            onPage(client.request(listing::requestPage));
        }
        if (failure != null) {
            throw client.failure(failure);
        }
        return new ListedLedger(this);
    }

    /**
     * {@return the result, which fails with an {@link IllegalStateException} if a page is rejected or gets no response}
     *
     * @param requests sends a request on the session of this walk, like {@link RequestClient#submit(LongSupplier)}
     */
    public CompletableFuture<ListedLedger> submit(Function<LongSupplier, CompletableFuture<RequestOutcome>> requests) {
        CompletableFuture<ListedLedger> result = new CompletableFuture<>();
        submitPage(requests, result);
        return result;
    }

    /** Composed futures would complete one another recursively, as deep as there are pages. */
    private void submitPage(
            Function<LongSupplier, CompletableFuture<RequestOutcome>> requests,
            CompletableFuture<ListedLedger> result) {
        requests.apply(listing::requestPage)
                .thenAccept(page -> {
                    onPage(page);
                    if (failure != null) {
                        result.completeExceptionally(new IllegalStateException(failure));
                    } else if (lists.isEmpty()) {
                        result.complete(new ListedLedger(this));
                    } else {
                        submitPage(requests, result);
                    }
                })
                .exceptionally(cause -> {
                    result.completeExceptionally(cause);
                    return null;
                });
    }

    private void onPage(RequestOutcome page) {
        if (page.hasLostReports()) {
            return;
        }
        if (page.status() != RequestOutcome.Status.APPLIED) {
            isSupported = page.reason() != RejectReason.UNSUPPORTED_RULES && page.reason() != RejectReason.BAD_ENUM;
            failure = isSupported
                    ? "the exchange did not give the list " + lists.peek() + " ("
                            + (page.reason() == RejectReason.NONE ? page.status() : page.reason()) + ")"
                    : null;
            lists.clear();
            return;
        }
        ListEndDecoder end = page.first(ListEndDecoder::new);
        if (end != null && listing.advance(end)) {
            pages.add(page);
            if (listing.isComplete()) {
                lists.remove();
                beginList();
            }
        }
    }

    private void beginList() {
        ListKind next = lists.peek();
        if (next != null) {
            listing.begin(next).account(DEFINITIONS.contains(next) ? ExchangeCommands.NO_ID : accountId);
        }
    }

    boolean isSupported() {
        return isSupported;
    }

    <D extends MessageDecoderFlyweight> Stream<D> entries(Supplier<D> type) {
        return pages.stream().flatMap(page -> page.all(type).stream());
    }
}
