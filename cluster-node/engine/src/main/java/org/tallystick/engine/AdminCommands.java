package org.tallystick.engine;

import java.nio.ByteOrder;
import java.util.function.LongSupplier;
import org.agrona.DirectBuffer;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.entry.AccountDefinitionDecoder;
import org.tallystick.codecs.entry.AuctionIndicativeRequestDecoder;
import org.tallystick.codecs.entry.FrameJoiningRequestDecoder;
import org.tallystick.codecs.entry.HashRequestDecoder;
import org.tallystick.codecs.entry.InstrumentDefinitionDecoder;
import org.tallystick.codecs.entry.KeyListRequestDecoder;
import org.tallystick.codecs.entry.KeyRegistrationDecoder;
import org.tallystick.codecs.entry.KeyRevocationDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.ParticipantDefinitionDecoder;
import org.tallystick.codecs.entry.SelfTradeDefaultRequestDecoder;
import org.tallystick.codecs.entry.SessionRemovalRequestDecoder;
import org.tallystick.codecs.entry.TradingPhaseRequestDecoder;
import org.tallystick.codecs.entry.UncrossRequestDecoder;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.types.FrameJoining;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.event.EventSink;
import org.tallystick.engine.market.Exchange;
import org.tallystick.engine.request.InstrumentDefinition;
import org.tallystick.engine.session.Accounts;
import org.tallystick.engine.session.KeyCommands;
import org.tallystick.engine.session.Participant;
import org.tallystick.engine.session.Participants;
import org.tallystick.engine.session.Session;

/** Decodes and applies the commands of operators and auditors: reference data, trading phases, hashes. */
final class AdminCommands {
    private final TradingVenue venue;
    private final Orders orders;
    private final LongSupplier stateHash;
    private final Exchange exchange;
    private final Participants participants;
    private final Accounts accounts;
    private final KeyCommands keys;
    private final SessionRemovals removals;
    private final EventSink events;

    private final ParticipantDefinitionDecoder participantDefinition = new ParticipantDefinitionDecoder();
    private final AccountDefinitionDecoder accountDefinition = new AccountDefinitionDecoder();
    private final InstrumentDefinitionDecoder instrumentDefinition = new InstrumentDefinitionDecoder();
    private final TradingPhaseRequestDecoder phaseRequest = new TradingPhaseRequestDecoder();
    private final UncrossRequestDecoder uncrossRequest = new UncrossRequestDecoder();
    private final AuctionIndicativeRequestDecoder indicativeRequest = new AuctionIndicativeRequestDecoder();
    private final SelfTradeDefaultRequestDecoder selfTradeDefault = new SelfTradeDefaultRequestDecoder();
    private final int[] represented = new int[MessageLimits.MAX_GROUP_ENTRIES];

    AdminCommands(TradingVenue venue, Orders orders, KeyCommands keys, EventSink events, LongSupplier stateHash) {
        this.venue = venue;
        this.orders = orders;
        this.stateHash = stateHash;
        this.keys = keys;
        this.removals = new SessionRemovals(venue);
        this.exchange = venue.exchange();
        this.participants = venue.participants();
        this.accounts = venue.accounts();
        this.events = events;
    }

    void dispatch(Session session, int templateId, int version, int blockLength, DirectBuffer buffer, int body) {
        switch (templateId) {
            case KeyRegistrationDecoder.TEMPLATE_ID ->
                keys.register(session, new KeyRegistrationDecoder().wrap(buffer, body, blockLength, version));
            case KeyRevocationDecoder.TEMPLATE_ID ->
                keys.revoke(session, new KeyRevocationDecoder().wrap(buffer, body, blockLength, version));
            case KeyListRequestDecoder.TEMPLATE_ID ->
                keys.list(session, new KeyListRequestDecoder().wrap(buffer, body, blockLength, version));
            default -> administer(session, templateId, version, blockLength, buffer, body);
        }
    }

    private void administer(
            Session session, int templateId, int version, int blockLength, DirectBuffer buffer, int body) {
        int entityId = EventSink.NO_ENTITY;
        RejectReason reason = hasRole(session, Participant.OPERATOR) ? RejectReason.NONE : RejectReason.NOT_AUTHORIZED;
        boolean isAllowed = reason == RejectReason.NONE;
        switch (templateId) {
            case ParticipantDefinitionDecoder.TEMPLATE_ID -> {
                participantDefinition.wrap(buffer, body, blockLength, version);
                entityId = participantDefinition.participantId();
                reason = isAllowed || isSignUp(session, templateId, buffer, body) ? defineParticipant() : reason;
            }
            case AccountDefinitionDecoder.TEMPLATE_ID -> {
                accountDefinition.wrap(buffer, body, blockLength, version);
                entityId = accountDefinition.accountId();
                reason = isAllowed || isSignUp(session, templateId, buffer, body) ? defineAccount() : reason;
            }
            case InstrumentDefinitionDecoder.TEMPLATE_ID -> {
                instrumentDefinition.wrap(buffer, body, blockLength, version);
                entityId = instrumentDefinition.instrumentId();
                reason = isAllowed ? defineInstrument() : reason;
            }
            case TradingPhaseRequestDecoder.TEMPLATE_ID -> {
                phaseRequest.wrap(buffer, body, blockLength, version);
                entityId = phaseRequest.instrumentId();
                reason = isAllowed ? exchange.changePhase(entityId, phaseRequest.phase()) : reason;
            }
            case UncrossRequestDecoder.TEMPLATE_ID -> {
                uncrossRequest.wrap(buffer, body, blockLength, version);
                entityId = uncrossRequest.instrumentId();
                reason = isAllowed ? exchange.uncross(entityId, uncrossRequest.price()) : reason;
            }
            case AuctionIndicativeRequestDecoder.TEMPLATE_ID -> {
                indicativeRequest.wrap(buffer, body, blockLength, version);
                entityId = indicativeRequest.instrumentId();
                reason = exchange.indicative(entityId);
                if (reason == RejectReason.NONE) {
                    exchange.budget()
                            .report(session.participantId(), exchange.phases().searchCost());
                    return;
                }
            }
            case HashRequestDecoder.TEMPLATE_ID -> {
                if (isAllowed || hasRole(session, Participant.AUDITOR)) {
                    events.hashReported(
                            session.id(), venue.marketHash(orders), stateHash.getAsLong(), events.eventSeq());
                    return;
                }
            }
            case SessionRemovalRequestDecoder.TEMPLATE_ID -> {
                SessionRemovalRequestDecoder removal =
                        new SessionRemovalRequestDecoder().wrap(buffer, body, blockLength, version);
                entityId = removal.targetSessionId();
                reason = removals.remove(session, removal.participantId(), entityId);
            }
            case SelfTradeDefaultRequestDecoder.TEMPLATE_ID -> {
                selfTradeDefault.wrap(buffer, body, blockLength, version);
                entityId = selfTradeDefault.participantId();
                reason = isAllowed || entityId == session.participantId() ? setSelfTradeDefault(entityId) : reason;
            }
            case FrameJoiningRequestDecoder.TEMPLATE_ID ->
                reason = isAllowed
                        ? joinFrames(new FrameJoiningRequestDecoder().wrap(buffer, body, blockLength, version))
                        : reason;
            default -> reason = RejectReason.UNKNOWN_TEMPLATE;
        }
        if (reason == RejectReason.NONE) {
            events.adminApplied(session.id(), templateId, entityId);
        } else {
            events.commandRejected(session.id(), templateId, entityId, reason);
        }
    }

    /** Whether the roles of a session's key allow a valid message. */
    boolean isAllowedByKey(Session session, int templateId, DirectBuffer buffer, int offset) {
        int body = offset + MessageHeaderDecoder.ENCODED_LENGTH;
        return RequiredRoles.allow(session.roles(), templateId, buffer, body)
                || isSignUp(session, templateId, buffer, body)
                || removals.isByGateway(
                        keys.connections().principal(session.connectionId()), session, templateId, buffer, offset);
    }

    /** Whether a sign-up service defines a customer, or an account of one. Its key needs only the role trade, like a gateway's. */
    private boolean isSignUp(Session session, int templateId, DirectBuffer buffer, int body) {
        if (!hasRole(session, Participant.SIGNUP) || (session.roles() & KeyRole.TRADE.bit()) == 0) {
            return false;
        }
        if (templateId == AccountDefinitionDecoder.TEMPLATE_ID) {
            Participant owner = participants.get(buffer.getInt(
                    body + AccountDefinitionDecoder.participantIdEncodingOffset(), ByteOrder.LITTLE_ENDIAN));
            return owner != null && owner.isCustomer();
        }
        return templateId == ParticipantDefinitionDecoder.TEMPLATE_ID
                && buffer.getShort(body + ParticipantDefinitionDecoder.rolesEncodingOffset(), ByteOrder.LITTLE_ENDIAN)
                        == Participant.TRADER;
    }

    private RejectReason joinFrames(FrameJoiningRequestDecoder request) {
        venue.sessions().joinFrames(request.joining() == FrameJoining.ON);
        events.frameJoiningSet(request.joining());
        return RejectReason.NONE;
    }

    private boolean hasRole(Session session, int role) {
        return participants.hasRole(session.participantId(), role);
    }

    private RejectReason defineParticipant() {
        ParticipantDefinitionDecoder message = participantDefinition;
        int id = message.participantId();
        String name = message.name();
        int roles = message.roles().getRaw();
        int count = 0;
        for (ParticipantDefinitionDecoder.RepresentsDecoder entry : message.represents()) {
            represented[count++] = entry.participantId();
        }
        RejectReason reason = participants.defineParticipant(id, name, roles, represented, count);
        if (reason == RejectReason.NONE) {
            keys.connections().tokens().onDefined(id);
            events.participantDefined(participants.get(id));
        }
        return reason;
    }

    private RejectReason setSelfTradeDefault(int participantId) {
        if (participants.get(participantId) == null) {
            return RejectReason.UNKNOWN_PARTICIPANT;
        }
        exchange.selfTrades().defaultOf(participantId, selfTradeDefault.selfTradePrevention());
        events.selfTradeDefaultSet(participantId, selfTradeDefault.selfTradePrevention());
        return RejectReason.NONE;
    }

    private RejectReason defineAccount() {
        AccountDefinitionDecoder message = accountDefinition;
        RejectReason reason = accounts.defineAccount(message.accountId(), message.participantId(), message.name());
        if (reason == RejectReason.NONE) {
            events.accountDefined(accounts.get(message.accountId()));
        }
        return reason;
    }

    private RejectReason defineInstrument() {
        InstrumentDefinitionDecoder message = instrumentDefinition;
        return exchange.defineInstrument(new InstrumentDefinition(
                message.instrumentId(),
                message.symbol(),
                message.description(),
                message.kind(),
                message.priceDecimals(),
                message.qtyDecimals(),
                message.tickSize(),
                message.lotSize(),
                message.minQty(),
                message.maxQty()));
    }
}
