package org.tallystick.gateway.fix.reader;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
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
import org.tallystick.client.calendar.ExpiryDate;
import org.tallystick.client.protection.ScheduledStep;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.entry.ListedDirectoryDecoder;
import org.tallystick.codecs.entry.ListedStepDecoder;
import org.tallystick.codecs.entry.ListedZoneDecoder;
import org.tallystick.codecs.entry.ReportHeaderDecoder;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.fix.message.ListedReference;

/** Reads reference data, keys and tokens through the gateway's own session. For the gateway's thread. */
public final class ExchangeLists {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final long STEPS_AGE_NS = Duration.ofSeconds(1).toNanos();

    public final ListedReference reference;
    public final KeyTable keys = new KeyTable();
    public final TokenTable tokens = new TokenTable();
    public final SharedReading referenceReading = new SharedReading(this::readReference);
    public final SharedReading keyReading = new SharedReading(this::readKeys);
    public final SharedReading tokenReading = new SharedReading(this::readTokens);

    private final SharedReading instrumentReading = new SharedReading(this::readInstruments);
    private final ExchangeConnection connection;
    private final SessionConfig own;
    private final Map<StepsKey, CompletableFuture<ExpiryDate.Schedule>> recentSteps = new HashMap<>();
    private long stepsForgottenNs;
    private RequestClient client;
    private boolean areTokensInDoubt;
    private boolean hasDirectory;
    private long ringBytes;
    private long instrumentRevision = -1;

    // The owner revision: the newest that is known, and as the lists of tokens and of participants show it.
    private long ownerRevision;
    private long tokenRevision = -1;
    private long referenceRevision = -1;

    private record StepsKey(int instrumentId, LocalDate date) {}

    public ExchangeLists(ExchangeConnection connection, String principal, String sessionName, int shard) {
        reference = new ListedReference(shard);
        this.connection = connection;
        own = SessionConfig.of(principal, sessionName);
        open();
    }

    private void open() {
        ExchangeSession session = connection.openSession(own, new Announcements());
        // In clock mode FLOW a command needs a time, and one that has passed moves no clock.
        session.transactTimeNs(0);
        client = new RequestClient(session, TIMEOUT, SystemNanoClock.INSTANCE);
    }

    private ListReader lists() {
        return ListReader.of(client);
    }

    private final class Announcements implements SessionListener {
        @Override
        public void onListedDirectory(ListedDirectoryDecoder directory) {
            if (directory.header().clientSeq() == ReportHeaderDecoder.clientSeqNullValue()) {
                // Only the closure of an account is announced without a new revision of the instruments.
                boolean isOfInstrument =
                        instrumentRevision >= 0 && directory.instrumentRevision() != instrumentRevision;
                (isOfInstrument ? instrumentReading : referenceReading).outdate();
            }
            instrumentRevision = directory.instrumentRevision();
            ownerRevision = directory.ownerRevision();
        }

        @Override
        public void onReportsLost(long fromReportSeq, long nextReportSeq) {
            doubtReference();
        }
    }

    /** Announcements may be late or lost. */
    public void doubtReference() {
        if (hasDirectory) {
            referenceReading.outdate();
        }
    }

    /** Whether the reference data shows all announced changes. */
    public boolean isCurrent() {
        return instrumentReading.has(instrumentReading.required()) && referenceReading.has(referenceReading.required());
    }

    /** Becomes true when it shows those announced until now, so that further changes do not prolong a wait. */
    public BooleanSupplier whenCurrent() {
        long instruments = instrumentReading.required();
        long all = referenceReading.required();
        return () -> instrumentReading.has(instruments) && referenceReading.has(all);
    }

    /** Rises when a participant changes or is closed. It is as new as the last reading of any list. */
    public long ownerRevision() {
        return ownerRevision;
    }

    /** What the exchange keeps of a session's reports. */
    public long ringBytes() {
        return ringBytes;
    }

    /** The id that a participant's name has now, or 0. */
    public CompletableFuture<Integer> readParticipantId(String name) {
        return readOwnerRevision()
                .thenCompose(revision -> revision == referenceRevision
                        ? CompletableFuture.<Void>completedFuture(null)
                        : referenceReading.fresh())
                .thenApply(done -> reference.participantId(name));
    }

    /** 0 under rules without changes. Those may be upgraded at any time. */
    private CompletableFuture<Long> readOwnerRevision() {
        if (!hasDirectory) {
            return readBounds()
                    .thenCompose(end -> hasDirectory ? readOwnerRevision() : CompletableFuture.completedFuture(0L));
        }
        return lists().pages(ListKind.DIRECTORY, page -> {
                    ringBytes = page.first(ListEndDecoder::new).ringBytesPerSession();
                })
                .thenApply(done -> ownerRevision);
    }

    /** The capacity limits. It fails under rules that a FIX gateway cannot work with. */
    public CompletableFuture<ListEndDecoder> readBounds() {
        return client.submit(client.session().listing()::requestPage).thenApply(page -> {
            if (page.status() == RequestOutcome.Status.APPLIED) {
                ListEndDecoder end = page.first(ListEndDecoder::new);
                hasDirectory = new Rules(end.rulesVersion()).has(Rules.Feature.CHANGES);
                ringBytes = end.ringBytesPerSession();
                if (new Rules(end.rulesVersion()).has(Rules.Feature.GATEWAY_NUMBERS)) {
                    return end;
                }
            } else if (page.reason() != RejectReason.UNSUPPORTED_RULES) {
                throw failure(page);
            }
            throw new IllegalStateException("a FIX gateway needs version 3 of the rules: run tally cluster upgrade");
        });
    }

    /** The time zone and upcoming steps of an instrument, as far as an expiry date needs them. The orders of one second share a reading. */
    public CompletableFuture<ExpiryDate.Schedule> readSteps(int instrumentId, LocalDate date) {
        return recentSteps.computeIfAbsent(new StepsKey(instrumentId, date), key -> {
            List<ScheduledStep> steps = new ArrayList<>();
            StringBuilder zone = new StringBuilder();
            return lists().pages(
                            session ->
                                    session.listing().begin(ListKind.SCHEDULE).instrument(instrumentId),
                            page -> {
                                page.all(ListedZoneDecoder::new).forEach(each -> zone.append(each.zone()));
                                page.all(ListedStepDecoder::new).forEach(each -> steps.add(ScheduledStep.of(each)));
                            },
                            () -> !steps.isEmpty() && ExpiryDate.isCoveredBy(date, steps.get(steps.size() - 1)))
                    .thenApply(done -> new ExpiryDate.Schedule(zone.toString(), steps));
        });
    }

    private static IllegalStateException failure(RequestOutcome outcome) {
        return new IllegalStateException(
                outcome.reason() == RejectReason.NONE
                        ? "the exchange does not answer"
                        : "the exchange rejects the gateway's own session: " + outcome.reason());
    }

    /** Assets are read after the instruments, or the first fills of a new one could lack their fees. */
    private CompletableFuture<?> readInstruments() {
        return reference
                .names
                .read(lists(), ListKind.INSTRUMENTS, ListKind.CLEARING, ListKind.ASSETS)
                .thenRun(reference::onInstrumentsRead);
    }

    /** The revision is read again at the end, so that a logon notices a closure during the reading. */
    private CompletableFuture<?> readReference() {
        long revision = ownerRevision;
        return reference
                .names
                .read(lists(), ListKind.PARTICIPANTS, ListKind.ACCOUNTS)
                .thenCompose(names -> instrumentReading.fresh())
                .thenCompose(done -> readOwnerRevision())
                .thenRun(() -> {
                    referenceRevision = revision;
                });
    }

    private CompletableFuture<?> readKeys() {
        KeyTable listed = new KeyTable();
        return lists().keys(listed).thenRun(() -> keys.replaceWith(listed));
    }

    private CompletableFuture<Void> readTokens() {
        if (areTokensInDoubt) {
            areTokensInDoubt = false;
            tokenRevision = -1;
        }
        return readOwnerRevision()
                .thenCompose(this::readTokens)
                .thenCompose(done -> areTokensInDoubt ? readTokens() : CompletableFuture.completedFuture(null));
    }

    /** Reads only what is new, unless tokens may have left the list, or older ones have entered it. */
    private CompletableFuture<Void> readTokens(long revision) {
        if (revision == tokenRevision) {
            return lists().tokens(tokens);
        }
        TokenTable listed = new TokenTable();
        return lists().tokens(listed).thenRun(() -> {
            if (revision > 0) {
                tokens.doubtOlderTokens();
            }
            tokens.replaceWith(listed);
            tokenRevision = revision;
        });
    }

    /** A new connection may be one to a restored exchange, so the next readings start from scratch. */
    public void onReconnected() {
        areTokensInDoubt = true;
        hasDirectory = false;
        instrumentRevision = -1;
        referenceRevision = -1;
        ownerRevision = 0;
    }

    /** The response to the registration or revocation of a token. It fails without one. */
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
        return client.openRequests() > 0
                || referenceReading.isBusy()
                || instrumentReading.isBusy()
                || keyReading.isBusy()
                || tokenReading.isBusy();
    }

    public int work(long nowNs) {
        if (recentSteps.isEmpty() || nowNs - stepsForgottenNs >= STEPS_AGE_NS) {
            recentSteps.clear();
            stepsForgottenNs = nowNs;
        }
        if (client.session().isEnded()) {
            client.work();
            Enum<?> reason = client.session().endReason();
            if (reason != RejectReason.BAD_SEQUENCE && reason != RejectReason.UNKNOWN_SESSION) {
                throw new IllegalStateException("the gateway's own session has ended: " + reason);
            }
            // A gateway that started while this one had no connection has taken the session for one that was left
            // behind.
            open();
            doubtReference();
        }
        instrumentReading.work(nowNs);
        referenceReading.work(nowNs);
        keyReading.work(nowNs);
        tokenReading.work(nowNs);
        return client.work();
    }
}
