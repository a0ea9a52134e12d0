package org.tallystick.gateway.fix.reader;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.RequestClient;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.access.IdleSessions;
import org.tallystick.client.access.KeyTable;
import org.tallystick.client.access.TokenTable;
import org.tallystick.client.order.Listing;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.entry.AdminReportDecoder;
import org.tallystick.codecs.entry.KeyReportDecoder;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.entry.ListedAccountDecoder;
import org.tallystick.codecs.entry.ListedAssetDecoder;
import org.tallystick.codecs.entry.ListedClearingDecoder;
import org.tallystick.codecs.entry.ListedInstrumentDecoder;
import org.tallystick.codecs.entry.ListedParticipantDecoder;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.fix.message.ListedReference;

/** Reads reference data, keys and tokens through the gateway's own session. For the gateway's thread. */
public final class ExchangeLists {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    public final ListedReference reference;
    public final KeyTable keys = new KeyTable();
    public final TokenTable tokens = new TokenTable();
    public final SharedReading referenceReading = new SharedReading(this::readReference);
    public final SharedReading keyReading = new SharedReading(() -> readKeys(1));

    public final SharedReading tokenReading = new SharedReading(() -> readTokens(new CompletableFuture<>()));

    private final ExchangeConnection connection;
    private final SessionConfig own;
    private RequestClient client;
    private boolean areTokensInDoubt;

    public ExchangeLists(ExchangeConnection connection, String principal, String sessionName, int shard) {
        reference = new ListedReference(shard);
        this.connection = connection;
        own = SessionConfig.of(principal, sessionName);
        open();
    }

    private void open() {
        ExchangeSession session = connection.openSession(own, new SessionListener() {});
        // In clock mode FLOW a command needs a time, and one that has passed moves no clock.
        session.transactTimeNs(0);
        client = new RequestClient(session, TIMEOUT, SystemNanoClock.INSTANCE);
    }

    /** The bounds of the genesis. It fails under rules that a FIX gateway cannot work with. */
    public CompletableFuture<ListEndDecoder> readBounds() {
        return client.submit(client.session().listing()::requestPage).thenApply(page -> {
            if (page.status() == RequestOutcome.Status.APPLIED) {
                ListEndDecoder end = page.first(ListEndDecoder::new);
                if (new Rules(end.rulesVersion()).has(Rules.Feature.GATEWAY_NUMBERS)) {
                    return end;
                }
            } else if (page.reason() != RejectReason.UNSUPPORTED_RULES) {
                throw failure(page);
            }
            throw new IllegalStateException("a FIX gateway needs version 3 of the rules: run tally cluster upgrade");
        });
    }

    private static IllegalStateException failure(RequestOutcome outcome) {
        return new IllegalStateException(
                outcome.reason() == RejectReason.NONE
                        ? "the exchange does not answer"
                        : "the exchange refuses the gateway's own session: " + outcome.reason());
    }

    /** An instrument becomes known after the asset of its fees, or its first fills could lack them. */
    private CompletableFuture<?> readReference() {
        List<ListedInstrumentDecoder> instruments = new ArrayList<>();
        return read(ListKind.PARTICIPANTS, ListedParticipantDecoder::new, reference::add)
                .thenCompose(done -> read(ListKind.ACCOUNTS, ListedAccountDecoder::new, reference::add))
                .thenCompose(done -> read(ListKind.INSTRUMENTS, ListedInstrumentDecoder::new, instruments::add))
                .thenCompose(done -> read(ListKind.CLEARING, ListedClearingDecoder::new, reference::add))
                .thenCompose(done -> read(ListKind.ASSETS, ListedAssetDecoder::new, reference::add))
                .thenRun(() -> instruments.forEach(reference::add));
    }

    private <D extends MessageDecoderFlyweight> CompletableFuture<Void> read(
            ListKind kind, Supplier<D> entry, Consumer<D> taker) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        read(client.session().listing().begin(kind), page -> page.all(entry).forEach(taker), done);
        return done;
    }

    private void read(Listing listing, Consumer<RequestOutcome> taker, CompletableFuture<Void> done) {
        ask(listing::requestPage, done, page -> {
            taker.accept(page);
            ListEndDecoder end = page.first(ListEndDecoder::new);
            reference.add(end);
            listing.advance(end);
            if (listing.isComplete()) {
                done.complete(null);
            } else {
                read(listing, taker, done);
            }
        });
    }

    private CompletableFuture<Void> readKeys(int fromKeyId) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        readKeys(fromKeyId, done);
        return done;
    }

    private void readKeys(int fromKeyId, CompletableFuture<Void> done) {
        ask(() -> client.session().listKeys(fromKeyId), done, page -> {
            page.all(KeyReportDecoder::new).forEach(keys::onKeyReport);
            int next = page.first(AdminReportDecoder::new).entityId();
            if (next == AdminReportDecoder.entityIdNullValue()) {
                done.complete(null);
            } else {
                readKeys(next, done);
            }
        });
    }

    /** Reads only what has changed since the last reading. */
    private CompletableFuture<Void> readTokens(CompletableFuture<Void> done) {
        if (areTokensInDoubt) {
            areTokensInDoubt = false;
            tokens.clear();
        }
        ask(() -> tokens.requestPage(client.session()), done, page -> {
            if (tokens.onPage(page) && !areTokensInDoubt) {
                done.complete(null);
            } else {
                readTokens(done);
            }
        });
        return done;
    }

    /** A new connection may be one to a restored exchange, so the next reading begins anew. */
    public void doubtTokens() {
        areTokensInDoubt = true;
    }

    /** The answer to the registration or revocation of a token. It fails without one. */
    public CompletableFuture<RejectReason> send(TokenTable.Entry token) {
        return client.submit(() -> token.send(client.session())).thenApply(outcome -> {
            if (outcome.status() != RequestOutcome.Status.APPLIED
                    && outcome.status() != RequestOutcome.Status.REFUSED) {
                throw failure(outcome);
            }
            tokenReading.has(tokenReading.next());
            return outcome.reason();
        });
    }

    /** Removes the own sessions of gateways that are gone. */
    public void removeIdleSessions(String prefix) {
        IdleSessions.remove(client, prefix);
    }

    private void ask(LongSupplier request, CompletableFuture<Void> done, Consumer<RequestOutcome> taker) {
        client.submit(request).thenAccept(page -> {
            if (page.status() == RequestOutcome.Status.APPLIED && !page.hasLostReports()) {
                taker.accept(page);
            } else {
                done.completeExceptionally(failure(page));
            }
        });
    }

    /** Claims a signature: {@code REPEATED} where a gateway of this principal has seen it in the last 24 hours. */
    public CompletableFuture<RequestOutcome.Status> use(byte[] signature) {
        ByteBuffer key = ByteBuffer.wrap(signature);
        ExchangeSession session = client.session();
        return client.submit(
                        () -> session.once(key.getLong(0), key.getLong(Long.BYTES), 0, session.listing()::requestPage))
                .thenApply(RequestOutcome::status);
    }

    public boolean isBusy() {
        return client.openRequests() > 0 || referenceReading.isBusy() || keyReading.isBusy() || tokenReading.isBusy();
    }

    public int work(long nowNs) {
        if (client.session().isEnded()) {
            client.work();
            Enum<?> reason = client.session().endReason();
            if (reason != RejectReason.BAD_SEQUENCE && reason != RejectReason.UNKNOWN_SESSION) {
                throw new IllegalStateException("the gateway's own session has ended: " + reason);
            }
            // A gateway that started while this one had no connection has taken the session for one that was left
            // behind.
            open();
        }
        referenceReading.work(nowNs);
        keyReading.work(nowNs);
        tokenReading.work(nowNs);
        return client.work();
    }
}
