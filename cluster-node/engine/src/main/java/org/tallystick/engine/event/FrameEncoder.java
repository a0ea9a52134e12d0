package org.tallystick.engine.event;

import java.util.function.Consumer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.tallystick.codecs.TaggedTerms;
import org.tallystick.codecs.events.AttachRefusedEncoder;
import org.tallystick.codecs.events.AuctionIndicativeChangedEncoder;
import org.tallystick.codecs.events.AuctionUncrossedEncoder;
import org.tallystick.codecs.events.BlockDisputedEncoder;
import org.tallystick.codecs.events.BlockEndedEncoder;
import org.tallystick.codecs.events.CancelWindowEndedEncoder;
import org.tallystick.codecs.events.CancelWindowStartedEncoder;
import org.tallystick.codecs.events.CancelWindowsRestartedEncoder;
import org.tallystick.codecs.events.CommandRejectedEncoder;
import org.tallystick.codecs.events.GenesisAppliedEncoder;
import org.tallystick.codecs.events.HashReportedEncoder;
import org.tallystick.codecs.events.LoggedOutEncoder;
import org.tallystick.codecs.events.MassCancelCompletedEncoder;
import org.tallystick.codecs.events.MassCancelRejectedEncoder;
import org.tallystick.codecs.events.MessageRefusedEncoder;
import org.tallystick.codecs.events.NodeAgreedEncoder;
import org.tallystick.codecs.events.NodeDivergedEncoder;
import org.tallystick.codecs.events.PhaseChangedEncoder;
import org.tallystick.codecs.events.RulesUpgradedEncoder;
import org.tallystick.codecs.events.SelfTradeDefaultSetEncoder;
import org.tallystick.codecs.events.SequenceFilledEncoder;
import org.tallystick.codecs.events.SequenceGapEncoder;
import org.tallystick.codecs.events.SessionAttachedEncoder;
import org.tallystick.codecs.events.SessionCreatedEncoder;
import org.tallystick.codecs.events.SessionDetachedEncoder;
import org.tallystick.codecs.events.SessionRemovedEncoder;
import org.tallystick.codecs.types.AlertStatus;
import org.tallystick.codecs.types.PhaseReason;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.SelfTradePrevention;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TerminationReason;
import org.tallystick.codecs.types.Topic;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.FrameSink;
import org.tallystick.engine.Genesis;
import org.tallystick.engine.Transaction;
import org.tallystick.engine.alert.Alert;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.market.Instrument;
import org.tallystick.engine.request.MassCancel;
import org.tallystick.engine.request.NewOrder;
import org.tallystick.engine.request.Problem;
import org.tallystick.engine.session.Session;

/**
 * Encodes everything that happens as the event stream, one event a call, and lets {@link ReportEncoder} tell the sessions
 * that it concerns. Between {@link #begin} and the return of {@link #end} the {@link FrameSink} gets the frames. Three calls
 * are answers to one client and make no event: {@link #orderStatus}, {@link #auctionIndicative} and {@link #adminApplied}.
 *
 * <p>Allocates nothing. Its number of events and running hash belong to the engine's state: see {@link #restore}.
 */
public final class FrameEncoder extends DefinitionEventEncoder {

    private final MassCancelCompletedEncoder massCancelCompleted = new MassCancelCompletedEncoder();
    private final MassCancelRejectedEncoder massCancelRejected = new MassCancelRejectedEncoder();
    private final AuctionIndicativeChangedEncoder indicativeChanged = new AuctionIndicativeChangedEncoder();
    private final AuctionUncrossedEncoder auctionUncrossed = new AuctionUncrossedEncoder();
    private final PhaseChangedEncoder phaseChanged = new PhaseChangedEncoder();
    private final SessionCreatedEncoder sessionCreated = new SessionCreatedEncoder();
    private final SessionAttachedEncoder sessionAttached = new SessionAttachedEncoder();
    private final SessionDetachedEncoder sessionDetached = new SessionDetachedEncoder();
    private final CancelWindowStartedEncoder cancelWindowStarted = new CancelWindowStartedEncoder();
    private final CancelWindowEndedEncoder cancelWindowEnded = new CancelWindowEndedEncoder();
    private final CancelWindowsRestartedEncoder cancelWindowsRestarted = new CancelWindowsRestartedEncoder();
    private final SequenceGapEncoder sequenceGap = new SequenceGapEncoder();
    private final SequenceFilledEncoder sequenceFilled = new SequenceFilledEncoder();
    private final MessageRefusedEncoder messageRefused = new MessageRefusedEncoder();
    private final AttachRefusedEncoder attachRefused = new AttachRefusedEncoder();
    private final GenesisAppliedEncoder genesisApplied = new GenesisAppliedEncoder();
    private final RulesUpgradedEncoder rulesUpgraded = new RulesUpgradedEncoder();
    private final SelfTradeDefaultSetEncoder selfTradeDefaultSet = new SelfTradeDefaultSetEncoder();
    private final CommandRejectedEncoder commandRejected = new CommandRejectedEncoder();
    private final HashReportedEncoder hashReported = new HashReportedEncoder();
    private final BlockEndedEncoder blockEnded = new BlockEndedEncoder();
    private final NodeDivergedEncoder nodeDiverged = new NodeDivergedEncoder();
    private final NodeAgreedEncoder nodeAgreed = new NodeAgreedEncoder();
    private final BlockDisputedEncoder blockDisputed = new BlockDisputedEncoder();
    private final AlertEncoder alerts = new AlertEncoder(this, reports);

    /** An encoder of the event stream alone: nobody gets reports. */
    public FrameEncoder(FrameSink sink, Orders orders) {
        this(sink, orders, new ReportEncoder(ReportSink.NONE, orders), reason -> {});
    }

    /** An encoder whose next event is the first; {@code rejects} hears the reason of everything that is refused. */
    public FrameEncoder(FrameSink sink, Orders orders, ReportEncoder reports, Consumer<RejectReason> rejects) {
        super(sink, orders, reports, rejects);
    }

    /** Begins a transaction, which may still be filled after this call. */
    public void begin(Transaction transaction) {
        writer.begin(transaction);
        reports.begin(transaction);
    }

    /** Ends the transaction and gives its last frame to the sink; a transaction without events has none. */
    public void end() {
        writer.end();
    }

    @Override
    public long eventSeq() {
        return writer.eventSeq();
    }

    /** Hash over all events in the frames that the sink has been given: between transactions, over all events. */
    @Override
    public long runningHash() {
        return writer.runningHash();
    }

    /** Continues where a snapshot was taken; the rules version is 0 before the genesis. */
    public void restore(long eventSeq, long runningHash, int rulesVersion) {
        writer.restore(eventSeq, runningHash, rulesVersion);
        reports.rulesVersion(rulesVersion);
    }

    public ReportEncoder reports() {
        return reports;
    }

    @Override
    public void alert(Alert alert, AlertStatus status) {
        alerts.tell(alert, status);
    }

    @Override
    public void massCancelCompleted(MassCancel request, long affectedOrders) {
        begin(Topic.ORDERS, massCancelCompleted)
                .affectedOrders(affectedOrders)
                .massCancelId(request.massCancelId)
                .accountId(request.accountId)
                .sessionId(request.sessionId)
                .instrumentId(request.instrumentId)
                .side(optional(request.side));
        reports.massCancelCompleted(request, affectedOrders);
    }

    @Override
    public void massCancelRejected(MassCancel request, RejectReason reason) {
        begin(Topic.ORDERS, massCancelRejected)
                .massCancelId(request.massCancelId)
                .accountId(request.accountId)
                .sessionId(request.sessionId)
                .instrumentId(request.instrumentId)
                .side(optional(request.side))
                .reason(counted(reason));
        reports.massCancelRejected(request, reason);
    }

    @Override
    public void auctionIndicativeChanged(Instrument instrument, long price, long volume, long surplus) {
        begin(Topic.BOOKS, indicativeChanged)
                .price(price)
                .volume(volume)
                .surplus(surplus)
                .instrumentId(instrument.id());
    }

    /** Makes no event: nothing happened, it was only asked. */
    @Override
    public void auctionIndicative(Instrument instrument, long price, long volume, long surplus) {
        reports.auctionIndicative(instrument, price, volume, surplus);
    }

    @Override
    public void auctionUncrossed(Instrument instrument, long price, long volume, long tradeCount) {
        begin(Topic.BOOKS, auctionUncrossed)
                .price(price)
                .volume(volume)
                .tradeCount(tradeCount)
                .instrumentId(instrument.id());
    }

    @Override
    public void phaseChanged(Instrument instrument, TradingPhase previous, PhaseReason reason, long triggerPrice) {
        boolean hasReason = reason != PhaseReason.NULL_VAL;
        begin(Topic.INSTRUMENTS, phaseChanged, hasReason, PhaseChangedEncoder.triggerPriceEncodingOffset())
                .instrumentId(instrument.id())
                .phase(instrument.phase())
                .previousPhase(previous);
        if (hasReason) {
            phaseChanged.triggerPrice(triggerPrice).phaseReason(reason);
        }
    }

    /** Begins an event that has the fields of schema version 2 only where it needs them. */
    private <E extends MessageEncoderFlyweight> E begin(Topic topic, E event, boolean isExtended, int firstLength) {
        int version = isExtended ? TaggedTerms.VERSION : 0;
        int length = isExtended ? event.sbeBlockLength() : firstLength;
        event.wrap(buffer, writer.claim(topic, event.sbeTemplateId(), version, length, 0));
        return event;
    }

    @Override
    public void sessionCreated(Session session) {
        begin(Topic.SESSIONS, sessionCreated)
                .sessionId(session.id())
                .participantId(session.participantId())
                .name(session.name());
    }

    @Override
    public void sessionRemoved(Session session) {
        begin(Topic.SESSIONS, new SessionRemovedEncoder())
                .sessionId(session.id())
                .participantId(session.participantId());
    }

    @Override
    public void sessionAttached(Session session) {
        begin(Topic.SESSIONS, sessionAttached)
                .connectionId(session.connectionId())
                .attachId(session.attachId())
                .nextClientSeq(session.nextClientSeq())
                .nextReportSeq(session.nextReportSeq())
                .sessionId(session.id());
    }

    @Override
    public void sessionDetached(Session session, long connectionId, TerminationReason reason) {
        begin(Topic.SESSIONS, sessionDetached)
                .connectionId(connectionId)
                .sessionId(session.id())
                .reason(reason);
    }

    @Override
    public void cancelWindowStarted(Session session) {
        begin(Topic.SESSIONS, cancelWindowStarted)
                .cancelWindowNs(session.cancelWindowNs())
                .sessionId(session.id());
    }

    @Override
    public void cancelWindowEnded(Session session) {
        begin(Topic.SESSIONS, cancelWindowEnded).sessionId(session.id());
    }

    @Override
    public void cancelWindowsRestarted(int count) {
        begin(Topic.SESSIONS, cancelWindowsRestarted).count(count);
    }

    @Override
    public void sequenceGap(Session session, long fromClientSeq, long count) {
        begin(Topic.SESSIONS, sequenceGap)
                .fromClientSeq(fromClientSeq)
                .count(count)
                .sessionId(session.id());
    }

    @Override
    public void sequenceFilled(Session session, long fromClientSeq, long nextClientSeq) {
        begin(Topic.SESSIONS, sequenceFilled)
                .fromClientSeq(fromClientSeq)
                .nextClientSeq(nextClientSeq)
                .sessionId(session.id());
    }

    @Override
    public void messageRefused(long connectionId, int sessionId, long clientSeq, int templateId, RejectReason reason) {
        begin(Topic.SESSIONS, messageRefused)
                .connectionId(connectionId)
                .clientSeq(clientSeq)
                .sessionId(sessionId)
                .refTemplateId(templateId)
                .reason(counted(reason));
    }

    @Override
    public void attachRefused(long connectionId, long attachId, int sessionId, RejectReason reason) {
        begin(Topic.SESSIONS, attachRefused)
                .connectionId(connectionId)
                .attachId(attachId)
                .sessionId(sessionId)
                .reason(counted(reason));
    }

    @Override
    public void genesisApplied(Genesis genesis) {
        writer.rulesVersion(genesis.rulesVersion());
        reports.rulesVersion(genesis.rulesVersion());
        begin(Topic.CONTROLS, genesisApplied)
                .clusterId(genesis.clusterId())
                .maxOpenOrders(genesis.maxOpenOrders())
                .maxFillsPerCommand(genesis.maxFillsPerCommand())
                .maxAuctionOrders(genesis.maxAuctionOrders())
                .maxWorkPerStep(genesis.maxWorkPerStep())
                .ringBytesPerSession(genesis.ringBytesPerSession())
                .ringBytesTotal(genesis.ringBytesTotal())
                .maxInstruments(genesis.maxInstruments())
                .maxParticipants(genesis.maxParticipants())
                .maxAccounts(genesis.maxAccounts())
                .maxSessions(genesis.maxSessions())
                .maxConnections(genesis.maxConnections())
                .shard(genesis.shard())
                .rulesVersion(genesis.rulesVersion())
                .clockMode(genesis.clockMode())
                .operator(genesis.operator());
    }

    @Override
    public void rulesUpgraded(int rulesVersion) {
        begin(Topic.CONTROLS, rulesUpgraded).rulesVersion(rulesVersion).previousRulesVersion(writer.rulesVersion());
        writer.rulesVersion(rulesVersion);
        reports.rulesVersion(rulesVersion);
    }

    @Override
    public void selfTradeDefaultSet(int participantId, SelfTradePrevention mode) {
        begin(Topic.ACCOUNTS, selfTradeDefaultSet).participantId(participantId).selfTradePrevention(mode);
    }

    @Override
    public void loggedOut(int participantId, long logInId, long expiresNs) {
        begin(Topic.ACCOUNTS, new LoggedOutEncoder())
                .logInId(logInId)
                .expires(expiresNs)
                .participantId(participantId);
    }

    /** Makes no event: what was applied is an event of its own. */
    @Override
    public void adminApplied(int sessionId, int templateId, int entityId) {
        reports.adminApplied(sessionId, templateId, entityId);
    }

    @Override
    public void commandRejected(int sessionId, int templateId, int entityId, RejectReason reason) {
        recordRejection(sessionId, templateId, entityId, reason);
        reports.commandRejected(sessionId, templateId, entityId, reason);
    }

    @Override
    public void commandRejected(int sessionId, int templateId, int entityId, Problem problem) {
        recordRejection(sessionId, templateId, entityId, problem.reason(), problem.field(), problem.bound());
        reports.commandRejected(sessionId, templateId, entityId, problem);
    }

    /** The event of a refused command without its report. */
    public void recordRejection(int sessionId, int templateId, int entityId, RejectReason reason) {
        recordRejection(sessionId, templateId, entityId, reason, "", NewOrder.ABSENT);
    }

    private void recordRejection(
            int sessionId, int templateId, int entityId, RejectReason reason, String field, long bound) {
        begin(Topic.CONTROLS, commandRejected, !field.isEmpty(), CommandRejectedEncoder.badFieldEncodingOffset())
                .entityId(entityId)
                .sessionId(sessionId)
                .refTemplateId(templateId)
                .reason(counted(reason));
        if (!field.isEmpty()) {
            commandRejected.badField(field).badFieldBound(bound);
        }
    }

    @Override
    public void hashReported(int sessionId, long marketHash, long stateHash, long eventSeq) {
        begin(Topic.CONTROLS, hashReported)
                .marketHash(marketHash)
                .stateHash(stateHash)
                .eventSeq(eventSeq);
        reports.hashReported(sessionId, marketHash, stateHash, eventSeq);
    }

    /** States the running hash as it is before the frame that this event goes into, which may be a new one. */
    @Override
    public void blockEnded(long block) {
        begin(Topic.BLOCKS, blockEnded).block(block).runningHash(writer.runningHash());
    }

    @Override
    public void nodeDiverged(int memberId, long block, long hash, long majorityHash) {
        begin(Topic.BLOCKS, nodeDiverged)
                .block(block)
                .hash(hash)
                .majorityHash(majorityHash)
                .memberId(memberId);
    }

    @Override
    public void nodeAgreed(int memberId, long block, long hash) {
        begin(Topic.BLOCKS, nodeAgreed).block(block).hash(hash).memberId(memberId);
    }

    @Override
    public void blockDisputed(long block, int reported, int hashes, int memberCount) {
        begin(Topic.BLOCKS, blockDisputed)
                .block(block)
                .reported(reported)
                .hashes(hashes)
                .memberCount(memberCount);
    }

    private static Side optional(Side side) {
        return side == null ? Side.NULL_VAL : side;
    }
}
