package org.tallystick.client.clearing;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.tallystick.client.BlockingClient;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.ListReader;
import org.tallystick.client.RequestClient;
import org.tallystick.client.RequestOutcome;
import org.tallystick.codecs.types.ListKind;

/**
 * Reads a {@link ListedLedger} from the exchange's lists, page by page. Create a listing, then call {@link #read} or
 * {@link #submit} once. Balances and positions are read before the definitions, so an asset or instrument that is
 * defined meanwhile is never missing.
 */
public final class LedgerListing {
    private static final List<ListKind> DEFINITIONS = List.of(ListKind.CLEARING, ListKind.INSTRUMENTS, ListKind.ASSETS);

    private final ExchangeCommands session;
    private final int accountId;
    private final List<ListKind> kinds;
    private final List<RequestOutcome> pages = new ArrayList<>();
    private boolean isSupported = true;

    private LedgerListing(ExchangeCommands session, int accountId, ListKind... first) {
        this.session = session;
        this.accountId = accountId;
        kinds = Stream.concat(Stream.of(first), DEFINITIONS.stream()).toList();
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
        return client.read(this::readFrom);
    }

    /**
     * Requests all pages, one after the other, without blocking.
     *
     * @param requests sends a request on the session of this listing, like {@link RequestClient#submit(LongSupplier)}
     * @return the future ledger, which fails with an {@link IllegalStateException} if a page is rejected or gets no
     *     response
     */
    public CompletableFuture<ListedLedger> submit(Function<LongSupplier, CompletableFuture<RequestOutcome>> requests) {
        return readFrom(ListReader.of(session, requests));
    }

    private CompletableFuture<ListedLedger> readFrom(ListReader lists) {
        CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
        for (ListKind kind : kinds) {
            int account = DEFINITIONS.contains(kind) ? ExchangeCommands.NO_ID : accountId;
            done = done.thenCompose(
                    before -> lists.pages(own -> own.listing().begin(kind).account(account), pages::add, () -> false));
        }
        return done.exceptionallyCompose(failure -> {
                    isSupported =
                            !(failure.getCause() instanceof ListReader.PageException page && page.needsNewerRules());
                    return isSupported
                            ? CompletableFuture.failedFuture(failure)
                            : CompletableFuture.completedFuture(null);
                })
                .thenApply(all -> new ListedLedger(this));
    }

    boolean isSupported() {
        return isSupported;
    }

    <D extends MessageDecoderFlyweight> Stream<D> entries(Supplier<D> type) {
        return pages.stream().flatMap(page -> page.all(type).stream());
    }
}
