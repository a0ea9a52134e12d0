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
 * Reads a {@link ListedLedger} from the exchange's lists, page by page. Create a listing, then call {@link #read} or
 * {@link #submit} once. Balances and positions are read before the definitions, so an asset or instrument that is
 * defined meanwhile is never missing.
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
     * {@return a listing of everything that a session may see}
     *
     * @param session the session that will request the pages
     */
    public static LedgerListing ofAll(ExchangeCommands session) {
        return ofAccount(session, ExchangeCommands.NO_ID);
    }

    /**
     * {@return a listing of all assets and cleared instruments, and of one account's balances and positions}
     *
     * @param session   the session that will request the pages
     * @param accountId the account's id
     */
    public static LedgerListing ofAccount(ExchangeCommands session, int accountId) {
        return new LedgerListing(session, accountId, ListKind.BALANCES, ListKind.POSITIONS);
    }

    /**
     * {@return a listing of assets and cleared instruments, without balances and positions}
     *
     * @param session the session that will request the pages
     */
    public static LedgerListing ofDefinitions(ExchangeCommands session) {
        return new LedgerListing(session, ExchangeCommands.NO_ID);
    }

    /**
     * Requests all pages, and blocks until the last has arrived.
     *
     * @param client a client whose most recently attached session is the session of this listing
     * @param <E>    the client's exception type
     * @return the ledger, which is empty if the exchange's rules are too old for clearing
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
     * Requests all pages, one after the other, without blocking.
     *
     * @param requests sends a request on the session of this listing, like {@link RequestClient#submit(LongSupplier)}
     * @return the future ledger, which fails with an {@link IllegalStateException} if a page is rejected or gets no
     *     response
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
