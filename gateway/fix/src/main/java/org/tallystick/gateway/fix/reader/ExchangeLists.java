package org.tallystick.gateway.fix.reader;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.agrona.concurrent.SystemNanoClock;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.ListReader;
import org.tallystick.client.RequestClient;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.access.IdleSessions;
import org.tallystick.client.access.KeyTable;
import org.tallystick.client.access.TokenTable;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.entry.ListEndDecoder;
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
    public final SharedReading keyReading =
            new SharedReading(() -> ListReader.of(this.client).keys(keys));

    public final SharedReading tokenReading = new SharedReading(this::readTokens);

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
                        : "the exchange rejects the gateway's own session: " + outcome.reason());
    }

    /** Assets are read after the instruments, or the first fills of a new one could lack their fees. */
    private CompletableFuture<?> readReference() {
        return reference.names.read(
                ListReader.of(client),
                ListKind.PARTICIPANTS,
                ListKind.ACCOUNTS,
                ListKind.INSTRUMENTS,
                ListKind.CLEARING,
                ListKind.ASSETS);
    }

    /** Reads only what has changed since the last reading. */
    private CompletableFuture<Void> readTokens() {
        if (areTokensInDoubt) {
            areTokensInDoubt = false;
            tokens.clear();
        }
        return ListReader.of(client)
                .repeat(() -> tokens.requestPage(client.session()), tokens::onPage)
                .thenCompose(done -> areTokensInDoubt ? readTokens() : CompletableFuture.completedFuture(null));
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
