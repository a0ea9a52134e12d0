package org.tallystick.engine;

import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.CommandValidator;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.bundle.BundleReader;
import org.tallystick.codecs.bundle.internal.RowReader;
import org.tallystick.codecs.entry.ClockResetRequestDecoder;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.types.CauseKind;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.block.Blocks;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.event.EventSink;
import org.tallystick.engine.event.FrameEncoder;
import org.tallystick.engine.event.ReportEncoder;
import org.tallystick.engine.event.ReportSink;
import org.tallystick.engine.request.Problem;
import org.tallystick.engine.session.Admission;
import org.tallystick.engine.session.Connections;
import org.tallystick.engine.session.Generations;
import org.tallystick.engine.session.ReportRing;
import org.tallystick.engine.session.Session;
import org.tallystick.engine.session.SessionReplies;
import org.tallystick.engine.snapshot.SnapshotWriter;
import org.tallystick.engine.snapshot.StateCopy;

/**
 * The deterministic exchange, from command bytes to event-frame bytes. Its inputs are the connections that open and
 * close, the messages of the log with their time and position, and the firings of one timer; equal inputs give equal
 * frames and equal states, to the byte, on every machine. It knows no clock, no thread and no file, and its steady state
 * allocates nothing.
 *
 * <p>A message that is not understood, not allowed or not possible is refused with a typed reason; nothing that a client
 * sends makes a method here throw. What is thrown is a defect of the engine, and whoever drives it must stop.
 */
public final class ExchangeEngine {
    private final EgressSink egress;
    private final Transaction transaction = new Transaction();
    private final Orders orders;
    private final Connections connections = new Connections();
    private final BundleReader bundle = new BundleReader();
    private final RowReader rows = new RowReader();
    private final FrameEncoder events;
    private final Blocks blocks;
    private final EngineParts parts;
    private final EngineSnapshots snapshots;
    private final EngineCounts counts = new EngineCounts(this);

    // Replaced by the genesis, and when its rules or capacity limits change.
    private CommandValidator validator;
    private TradingVenue venue;
    private CommandRouter router;
    private MessageRejects rejects;
    private AdminCommands admin;
    private SessionNotes notes;
    private CommandDispatcher dispatcher;
    private KeyedCommands keyed;
    private RowCommands rowCommands;
    private boolean takesBundles;
    private boolean takesRows;
    private boolean takesMarkedRows;

    /** Makes an engine without a past. The seed scatters hash indexes and never changes a result. */
    public ExchangeEngine(FrameSink frames, EgressSink egress, long indexSeed) {
        this.egress = egress;
        orders = new Orders(indexSeed);
        events = new FrameEncoder(frames, orders, new ReportEncoder(new Rings(), orders), this::onReject);
        blocks = new Blocks(events);
        SessionReplies replies = new SessionReplies(egress);
        parts = new EngineParts(transaction, orders, connections, blocks, events, replies, egress, counts, indexSeed);
        snapshots = new EngineSnapshots(parts, this::serve);
        serve(parts.newVenue(Genesis.NOT_YET));
    }

    /** Puts a venue's rules and capacity limits in force. Whatever an order passes through is a field here. */
    private void serve(TradingVenue next) {
        venue = next;
        Genesis genesis = venue.genesis();
        connections.bound(genesis.maxConnections());
        egress.onRules(genesis);
        takesBundles = genesis.rules().has(Rules.Feature.BUNDLES);
        takesRows = genesis.rules().has(Rules.Feature.ROWS);
        takesMarkedRows = genesis.rules().has(Rules.Feature.MARKED_ROWS);
        parts.replies().follow(genesis.rules());
        validator = CommandValidator.ofRules(genesis.rules().version());
        router = new CommandRouter(parts, venue, snapshots, this::serve);
        rejects = new MessageRejects(parts, venue, validator, router.cluster);
        admin = router.admin;
        notes = router.notes;
        dispatcher = new CommandDispatcher(venue, router, events);
        keyed = new KeyedCommands(venue, dispatcher, events);
        rowCommands = new RowCommands(venue, events, egress);
    }

    private void onReject(RejectReason reason) {
        counts.onReject(reason);
        keyed.onReject(reason);
    }

    /** Finds the sessions of the present venue, which the genesis makes anew. */
    private final class Rings implements ReportSink {
        @Override
        public ReportRing ringOf(int sessionId) {
            return venue.sessions().ringOf(sessionId);
        }

        @Override
        public void onReport(int sessionId) {
            venue.sessions().onReport(sessionId);
        }
    }

    /** A connection was opened; {@code principal} holds a participant's name, or what the leader verified of a key. */
    public void onConnectionOpen(
            long connectionId, long logTimeNs, long logPosition, DirectBuffer principal, int offset, int length) {
        begin(CauseKind.CONNECTION, logTimeNs, logPosition);
        router.keys.open(connectionId, venue.genesis().rules(), principal, offset, length);
        events.end();
    }

    public void onConnectionClose(long connectionId, long logTimeNs, long logPosition) {
        begin(CauseKind.CONNECTION, logTimeNs, logPosition);
        venue.exchange().advance(transaction.engineTimeNs, false);
        venue.sessions().onClose(connectionId);
        connections.close(connectionId);
        venue.settle();
        events.end();
    }

    /**
     * One message of a client; nothing outside its range of the buffer is read. Each row, and each message of a bundle, is a transaction of
     * its own, at the position that {@link BundleReader#logPosition} gives it.
     */
    public void onCommand(
            long connectionId, long logTimeNs, long logPosition, DirectBuffer buffer, int offset, int length) {
        boolean areRows = readRows(buffer, offset, length);
        if (areRows && beginRows(connectionId, logTimeNs, logPosition)) {
            counts.commands += rows.count();
            rowCommands.apply(rows, 0, rows.count(), transaction);
        } else if ((areRows || takesBundles && BundleReader.isBundle(buffer, offset, length))
                && bundle.read(buffer, offset, length)) {
            applyBundle(connectionId, logTimeNs, logPosition);
        } else {
            apply(connectionId, logTimeNs, logPosition, buffer, offset, length);
        }
    }

    /** Whether the rules in force know bundles. Otherwise a bundle is one message of an unknown template. */
    public boolean takesBundles() {
        return takesBundles;
    }

    /** The same for rows. */
    public boolean takesRows() {
        return takesRows;
    }

    private boolean readRows(DirectBuffer buffer, int offset, int length) {
        return takesRows && rows.read(buffer, offset, length) && (takesMarkedRows || !rows.areMarked());
    }

    /**
     * Lets a node that sends no reports leave those of rows unwritten until {@link #pollReport} or a snapshot needs them. It
     * changes no result. Meanwhile no report may be polled from within {@link #onCommand}.
     */
    public void deferReports(boolean areDeferred) {
        events.rows().deferReports(areDeferred);
    }

    /**
     * Lets a replay stop between rows. It gives each row of a message in turn, and the result is that of {@link #onCommand}.
     *
     * @return false, only for row 0, if nothing was done: the rows are to be given as the messages that they stand for
     */
    public boolean onRow(long connectionId, long logTimeNs, long logPosition, DirectBuffer message, int row) {
        if (row == 0
                && !(readRows(message, 0, message.capacity())
                        && beginRows(connectionId, logTimeNs, logPosition + rows.count() - 1))) {
            return false;
        }
        counts.commands++;
        rowCommands.apply(rows, row, row + 1, transaction);
        venue.sessions().acceptUpTo(rows.sessionId(), transaction.clientSeq);
        return true;
    }

    /** Between two calls of {@link #onRow}, shows the frame that is not finished yet, if any. It has no running hash. */
    public void showHeldFrame(FrameSink to) {
        events.rows().showHeld(to);
    }

    /** A message that a replay has taken out of a bundle. It is never unpacked further. */
    public void onBundledMessage(long connectionId, long logTimeNs, long logPosition, DirectBuffer message) {
        apply(connectionId, logTimeNs, logPosition, message, 0, message.capacity());
    }

    /** False if the rows that were read must be judged as messages. */
    private boolean beginRows(long connectionId, long logTimeNs, long entryPosition) {
        boolean areAdmitted = rowCommands.admit(connectionId, rows);
        if (areAdmitted) {
            egress.onBundle(connectionId);
            begin(CauseKind.CONNECTION, logTimeNs, entryPosition);
            rowCommands.begin(rows, entryPosition);
        }
        return areAdmitted;
    }

    private void applyBundle(long connectionId, long logTimeNs, long bundlePosition) {
        egress.onBundle(connectionId);
        BundlePrefetch.run(bundle, venue.exchange().prefetch());
        for (int i = 0; i < bundle.count(); i++) {
            long position = bundle.logPosition(i, bundlePosition);
            apply(connectionId, logTimeNs, position, bundle.buffer(), bundle.offset(i), bundle.length(i));
            egress.onBundledCommand();
        }
    }

    private void apply(
            long connectionId, long logTimeNs, long logPosition, DirectBuffer buffer, int offset, int length) {
        begin(CauseKind.CONNECTION, logTimeNs, logPosition);
        counts.commands++;
        RejectReason reason = validator.validateFrame(buffer, offset, length);
        if (reason != RejectReason.NONE) {
            rejects.onInvalidFrame(connectionId, reason, buffer, offset, length);
        } else if (validator.isSequenced()) {
            applySequenced(connectionId, buffer, offset);
        } else {
            applyUnsequenced(connectionId, buffer, offset);
        }
        venue.settle();
        events.end();
    }

    /** One firing of the timer, of which there are ten a second. */
    public void onTimer(long logTimeNs, long logPosition) {
        begin(CauseKind.TIMER, logTimeNs, logPosition);
        counts.timerFirings++;
        if (hasGenesis()) {
            transaction.timerFirings++;
            venue.exchange().advanceByTimer(transaction.engineTimeNs);
            transaction.dueEventSeq = events.eventSeq();
            venue.sessions().onTimer(venue.genesis().maxWorkPerStep());
            router.cluster.site.continueOpening();
            venue.exchange().onTimer(transaction.timerFirings);
            venue.alerts().trigger();
            venue.requests().expire(transaction.engineTimeNs, venue.genesis().maxWorkPerStep());
            if (transaction.timerFirings % Blocks.FIRINGS_PER_BLOCK == 0) {
                events.blockEnded(blocks.lastBlock() + 1);
                blocks.onBlockEnd(events.runningHash());
            }
        }
        events.end();
    }

    /**
     * The events of the last transaction up to this number were due by engine time, and came before its input was applied. It is
     * no part of the state.
     */
    public long dueEventSeq() {
        return transaction.dueEventSeq;
    }

    /** The same for a takeover, after which the exchange is closed. */
    public void onRestore(long logTimeNs, long logPosition, boolean isShard, long takeoverId) {
        transaction.inputPosition = logPosition;
        if (hasGenesis()) {
            Restores.mark(venue, new Generations.Marker(logTimeNs, isShard), takeoverId);
        }
    }

    /** A new term of leadership began: clients had nobody to attach to, so cancel-on-disconnect windows begin anew. */
    public void onNewTerm(long logTimeNs, long logPosition) {
        begin(CauseKind.LEADERSHIP, logTimeNs, logPosition);
        if (hasGenesis()) {
            Restores.onNewTerm(venue, events, transaction);
            venue.sessions().onNewTerm();
        }
        events.end();
    }

    private void begin(CauseKind cause, long logTimeNs, long logPosition) {
        long engineTimeNs = transaction.engineTimeNs;
        if (venue.genesis().clockMode() == ClockMode.LOG) {
            engineTimeNs = Math.max(engineTimeNs, logTimeNs);
        }
        transaction.inputPosition = logPosition;
        transaction.begin(cause, logPosition, logTimeNs, engineTimeNs);
        events.begin(transaction);
    }

    private void applySequenced(long connectionId, DirectBuffer buffer, int offset) {
        if (!hasGenesis()) {
            rejects.reject(connectionId, RejectReason.NO_GENESIS);
            return;
        }
        int sessionId = validator.sessionId();
        int templateId = validator.templateId();
        Admission admission =
                venue.sessions().accept(connectionId, sessionId, validator.token(), validator.clientSeq(), templateId);
        if (admission == Admission.ALREADY_APPLIED) {
            counts.duplicates++;
        }
        if (admission != Admission.APPLY) {
            return;
        }
        transaction.causedBy(sessionId, validator.clientSeq());
        if (validator.requestNumberOffset() > 0) {
            notes.onRequest(venue.sessions().get(sessionId), validator, buffer);
        }
        RejectReason reason = advanceTime(validator.transactTime());
        if (reason == RejectReason.NONE) {
            reason = validator.validateFields();
            if (reason != RejectReason.NONE && CommandRouter.namesBadField(templateId)) {
                events.commandRejected(
                        sessionId, templateId, EventSink.NO_ENTITY, new Problem(reason, validator.badField()));
                return;
            }
        }
        Session session = venue.sessions().get(sessionId);
        if (reason == RejectReason.NONE
                && session.roles() != KeyRole.ALL
                && !admin.isAllowedByKey(session, templateId, buffer, offset)) {
            reason = RejectReason.MISSING_ROLE;
        }
        if (reason != RejectReason.NONE) {
            events.commandRejected(sessionId, templateId, EventSink.NO_ENTITY, reason);
        } else if (!venue.exchange().blocks().isSiteOpen()
                && !SiteAccess.allows(venue, session, validator, buffer, offset)) {
            keyed.rejectAtClosedSite(session, validator, buffer, offset);
        } else if (KeyedCommands.isKeyed(validator, buffer, offset)) {
            keyed.dispatch(session, validator, buffer, offset, transaction);
        } else {
            dispatcher.dispatch(session, validator, buffer, offset);
        }
    }

    private RejectReason advanceTime(long transactTimeNs) {
        if (venue.genesis().clockMode() == ClockMode.FLOW) {
            if (transactTimeNs == CommandValidator.ABSENT) {
                return CommandDispatcher.needsNoTime(validator.templateId())
                        ? RejectReason.NONE
                        : RejectReason.MISSING_FIELD;
            }
            transaction.engineTimeNs = Math.max(transaction.engineTimeNs, transactTimeNs);
            venue.exchange().advance(transaction.engineTimeNs, CommandDispatcher.canBeFlowRow(validator.templateId()));
            venue.sessions().onFlowTime();
        } else if (validator.templateId() != ClockResetRequestDecoder.TEMPLATE_ID) {
            venue.exchange().advance(transaction.engineTimeNs);
        }
        transaction.dueEventSeq = events.eventSeq();
        return RejectReason.NONE;
    }

    private void applyUnsequenced(long connectionId, DirectBuffer buffer, int offset) {
        RejectReason reason = router.routeUnsequenced(connectionId, validator, buffer, offset);
        if (reason != RejectReason.NONE) {
            rejects.reject(connectionId, reason);
        }
    }

    /** Wraps a view around a report's bytes, valid until the next call of the engine; false where it is not held. */
    public boolean pollReport(int sessionId, long reportSeq, UnsafeBuffer view) {
        return venue.sessions().pollReport(sessionId, reportSeq, view);
    }

    public long nextReportSeq(int sessionId) {
        return venue.sessions().nextReportSeq(sessionId);
    }

    public long oldestReportSeq(int sessionId) {
        return venue.sessions().oldestReportSeq(sessionId);
    }

    /** After a snapshot: tells {@link EgressSink#onSendFrom} every attached session, from its next report on. */
    public void resumeEgress() {
        venue.sessions().resumeEgress();
        router.keys.publish();
    }

    /** Sequence number of the last event, 0 before the first. */
    public long eventSeq() {
        return events.eventSeq();
    }

    public long runningHash() {
        return events.runningHash();
    }

    public EngineCounts counts() {
        return counts;
    }

    /** What the nodes stated of the last blocks, and what was found about them. For reading only. */
    public Blocks blocks() {
        return blocks;
    }

    /** Engine time, ns since the epoch; 0 before the genesis. */
    public long engineTimeNs() {
        return transaction.engineTimeNs;
    }

    /** The leader's clock at the last log entry, ns since the epoch. */
    public long logTimeNs() {
        return transaction.logTimeNs;
    }

    public boolean hasGenesis() {
        return venue.hasGenesis();
    }

    /** Participants, sessions and the market. For reading only. */
    public TradingVenue venue() {
        return venue;
    }

    /** For reading only. */
    public Connections connections() {
        return connections;
    }

    /** Storage of the live orders. For reading only. */
    public Orders orders() {
        return orders;
    }

    /** {@link org.tallystick.codecs.MarketHash Hash} of the market as its users see it; takes time in proportion to the live orders. */
    public long marketHash() {
        return venue.marketHash(orders);
    }

    /** Hash of the complete state: equal on all nodes at the same log position, and after snapshot and replay. */
    public long stateHash() {
        return snapshots.hash(venue);
    }

    /** Shows each record of a state hash to a sink, for work that cannot wait. It must not touch the engine. */
    public void whileHashing(SnapshotSink sink) {
        snapshots.whileHashing(sink);
    }

    public void writeSnapshot(SnapshotSink sink) {
        snapshots.write(venue, sink);
    }

    /** Copies the state for a snapshot that is written while the engine goes on; see {@link SnapshotWriter#copy}. */
    public BooleanSupplier copySnapshot(StateCopy copy, SnapshotSink sink) {
        return snapshots.copy(venue, copy, sink);
    }

    /** A snapshot with about so many orders is to be loaded; saves time, and changes no result. */
    public void expectOrders(long count) {
        orders.reserve(count);
    }

    /** Reads the next message of a snapshot into an engine without a past; true with the last, when all is right. */
    public boolean loadSnapshotMessage(DirectBuffer buffer, int offset, int length) {
        return snapshots.load(venue, buffer, offset, length);
    }
}
