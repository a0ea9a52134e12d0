package org.tallystick.client.trading;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.EventStreamReader;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.ListReader;
import org.tallystick.client.RequestClient;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.access.AccessRefusedException;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.clearing.LedgerListing;
import org.tallystick.client.clearing.ListedLedger;
import org.tallystick.client.clearing.Statement;
import org.tallystick.client.clearing.StatementEntry;
import org.tallystick.client.internal.EventRecord;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.schema.Name;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RejectReason;

/** The questions about money and protections at one venue. Its requests wait behind the trader's held ones, so they see what those have done. */
final class VenueMoney {
    private final VenueSession venue;
    private final ExchangeSession session;
    private final ExchangeEndpoint endpoint;
    private final RequestClient requests;
    private final List<StatementReading> statements = new ArrayList<>();

    VenueMoney(VenueSession venue, ExchangeSession session, ExchangeEndpoint endpoint) {
        this.venue = venue;
        this.session = session;
        this.endpoint = endpoint;
        requests = new RequestClient(session, venue.config.timeout, System::nanoTime);
    }

    int openRequests() {
        return requests.openRequests();
    }

    int poll() {
        int work = requests.openRequests() == 0 ? 0 : requests.work();
        for (int i = statements.size() - 1; i >= 0; i--) {
            StatementReading statement = statements.get(i);
            work += statement.poll();
            if (statement.result.isDone()) {
                statements.remove(i).close();
            }
        }
        return work;
    }

    CompletableFuture<ListedLedger> read(Function<ExchangeSession, LedgerListing> lists) {
        if (!venue.hasClearing()) {
            return PolledFuture.failed(
                    venue.trader,
                    new TradingException(
                            "money needs version 3 of the rules: run 'tally cluster upgrade', then call refresh().join()",
                            RejectReason.UNSUPPORTED_RULES));
        }
        CompletableFuture<ListedLedger> result = venue.trader.newFuture();
        lists.apply(session).submit(this::submit).whenComplete((ledger, cause) -> {
            if (cause == null) {
                result.complete(ledger);
            } else {
                result.completeExceptionally(failureOf(cause));
            }
        });
        return result;
    }

    CompletableFuture<RequestOutcome> send(OperatorCommand command) {
        return submit(() -> session.command(command));
    }

    /** Fails the open requests, lists included, because a transfer may be waiting for one. */
    void withdraw() {
        requests.abandon();
    }

    private CompletableFuture<RequestOutcome> submit(LongSupplier writer) {
        if (venue.failure() != null) {
            return CompletableFuture.failedFuture(venue.failure());
        }
        return requests.submit(inTurn(writer));
    }

    private LongSupplier inTurn(LongSupplier writer) {
        return () -> venue.maySend() && !venue.queue.isHolding() ? writer.getAsLong() : RequestClient.HELD;
    }

    /** Reads an account's entries of a list. */
    CompletableFuture<Void> list(ListKind kind, int accountId, Consumer<RequestOutcome> onPage) {
        return ListReader.of(session, writer -> requests.submit(inTurn(writer)))
                .pages(own -> own.listing().begin(kind).account(accountId), onPage, () -> false)
                .exceptionallyCompose(cause -> CompletableFuture.failedFuture(failureOf(cause)));
    }

    private TradingException failureOf(Throwable thrown) {
        Throwable cause = thrown instanceof CompletionException ? thrown.getCause() : thrown;
        return venue.failure() == null ? new TradingException(cause.getMessage()) : venue.failure();
    }

    CompletableFuture<Long> statement(int accountId, long fromSeq, Consumer<StatementEntry> entries) {
        CompletableFuture<Long> result = venue.trader.newFuture();
        read(LedgerListing::ofDefinitions)
                .thenAccept(ledger -> {
                    if (fromSeq > ledger.eventSeq()) {
                        result.complete(fromSeq);
                    } else {
                        statements.add(new StatementReading(
                                accountId,
                                new Statement(accountId, ledger.assets(), entries),
                                fromSeq,
                                ledger.eventSeq(),
                                result));
                    }
                })
                .exceptionally(cause -> {
                    result.completeExceptionally(cause);
                    return null;
                });
        return result;
    }

    /** Fails all that is open. */
    void close() {
        requests.abandon();
        while (!statements.isEmpty()) {
            StatementReading statement = statements.remove(statements.size() - 1);
            statement.close();
            statement.result.completeExceptionally(venue.failure());
        }
    }

    /** A reader of its own, up to an event: of the event stream, or of the participant's view if the key may not read that. */
    private final class StatementReading implements EventHandler {
        private final int accountId;
        private final Statement statement;
        private final long fromSeq;
        private final long lastSeq;
        private final CompletableFuture<Long> result;
        private final EventStreamReader reader;
        private MarketFeed view;

        StatementReading(
                int accountId, Statement statement, long fromSeq, long lastSeq, CompletableFuture<Long> result) {
            this.accountId = accountId;
            this.statement = statement;
            this.fromSeq = fromSeq;
            this.lastSeq = lastSeq;
            this.result = result;
            EventStreamConfig config = endpoint instanceof EventRecord ? null : endpoint.eventStreamConfig();
            reader = config == null || config.isThroughGateway()
                    ? null
                    : new EventStreamReader(config.startAt(Math.max(1, fromSeq)), this).takeovers(endpoint.takeovers());
            view = reader == null ? openView() : null;
        }

        private MarketFeed openView() {
            return VenueBooks.connect(
                    new MarketFeed()
                            .preferViewOf(venue.catalogue.participantId)
                            .startAt(fromSeq)
                            .tap(this),
                    endpoint);
        }

        @SuppressWarnings("PMD.AvoidCatchingGenericException") // What the user's consumer throws belongs to the future.
        int poll() {
            try {
                return view == null ? pollEvents() : pollView();
            } catch (RuntimeException e) {
                result.completeExceptionally(e);
                return 0;
            }
        }

        private int pollEvents() {
            try {
                return reader.poll();
            } catch (AccessRefusedException e) {
                if (e.reason() != RejectReason.MISSING_ROLE) {
                    throw e;
                }
                reader.close();
                view = openView();
                return 1;
            }
        }

        private int pollView() {
            int work = view.poll();
            if (view.seq() >= lastSeq) {
                if (view.names().account(accountId) == Name.UNKNOWN) {
                    throw new TradingException(
                            "the statement of another participant needs a key with the role view",
                            RejectReason.MISSING_ROLE);
                }
                result.complete(lastSeq + 1);
            }
            return work;
        }

        @Override
        public void onBegin(FrameHeaderDecoder header) {
            statement.onBegin(header);
        }

        @Override
        public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
            if (!result.isDone() && seq >= fromSeq && seq <= lastSeq) {
                statement.onEvent(seq, topic, templateId, buffer, offset, length);
            }
            if (seq == lastSeq && view == null) {
                result.complete(lastSeq + 1);
            }
        }

        void close() {
            CloseHelper.closeAll(reader, view);
        }
    }
}
