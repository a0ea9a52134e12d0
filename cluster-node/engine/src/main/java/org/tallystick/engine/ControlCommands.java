package org.tallystick.engine;

import static org.tallystick.engine.request.Owner.NO_ID;

import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.collections.LongArrayList;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.tallystick.codecs.PriceProtection;
import org.tallystick.codecs.entry.AuctionEndRequestDecoder;
import org.tallystick.codecs.entry.BlockRequestDecoder;
import org.tallystick.codecs.entry.CalendarRequestDecoder;
import org.tallystick.codecs.entry.CalendarZoneRequestDecoder;
import org.tallystick.codecs.entry.CommandHeaderDecoder;
import org.tallystick.codecs.entry.HaltRequestDecoder;
import org.tallystick.codecs.entry.KillRequestDecoder;
import org.tallystick.codecs.entry.LimitRequestDecoder;
import org.tallystick.codecs.entry.MassCancelRequestDecoder;
import org.tallystick.codecs.entry.ProtectionRequestDecoder;
import org.tallystick.codecs.entry.ReferencePriceRequestDecoder;
import org.tallystick.codecs.entry.ReleaseRequestDecoder;
import org.tallystick.codecs.entry.ResumeRequestDecoder;
import org.tallystick.codecs.entry.ScheduleRequestDecoder;
import org.tallystick.codecs.entry.SharesRequestDecoder;
import org.tallystick.codecs.entry.StepRequestDecoder;
import org.tallystick.codecs.entry.TradeBustRequestDecoder;
import org.tallystick.codecs.types.LimitKind;
import org.tallystick.codecs.types.OrderIdKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TraderStatus;
import org.tallystick.engine.event.EventSink;
import org.tallystick.engine.market.Controls;
import org.tallystick.engine.market.Exchange;
import org.tallystick.engine.market.Instrument;
import org.tallystick.engine.request.LimitSetting;
import org.tallystick.engine.request.OrderFilter;
import org.tallystick.engine.request.Owner;
import org.tallystick.engine.request.Problem;
import org.tallystick.engine.request.Step;
import org.tallystick.engine.session.Participant;
import org.tallystick.engine.session.Session;

/** Decodes and applies the commands of {@code docs/reference/protection.md}, and decides who may ask for them. */
final class ControlCommands {
    private static final String INSTRUMENT = "instrumentId";
    private static final String ACCOUNT = "accountId";
    private static final String SESSION = "targetSessionId";
    private static final Problem NOT_AUTHORIZED = Problem.of(RejectReason.NOT_AUTHORIZED);

    private final TradingVenue venue;
    private final Exchange exchange;
    private final Controls controls;
    private final EventSink events;
    private final MassCancelRequestDecoder massCancel = new MassCancelRequestDecoder();
    private final LongArrayList ids = new LongArrayList();

    // The command that is being applied.
    private Session sender;
    private DirectBuffer buffer;
    private int body;

    ControlCommands(TradingVenue venue, EventSink events) {
        this.venue = venue;
        this.exchange = venue.exchange();
        this.controls = exchange.controls();
        this.events = events;
    }

    void dispatch(Session session, int templateId, DirectBuffer from, int offset) {
        sender = session;
        buffer = from;
        body = offset;
        int entityId = entityOf(templateId);
        Problem problem = switch (templateId) {
            case MassCancelRequestDecoder.TEMPLATE_ID -> massCancel(wrap(massCancel));
            case CalendarRequestDecoder.TEMPLATE_ID -> isOperator() ? setCalendar() : NOT_AUTHORIZED;
            case CalendarZoneRequestDecoder.TEMPLATE_ID -> isOperator() ? setZone() : NOT_AUTHORIZED;
            case SharesRequestDecoder.TEMPLATE_ID -> isOperator() ? setQuotas() : NOT_AUTHORIZED;
            case LimitRequestDecoder.TEMPLATE_ID,
                    BlockRequestDecoder.TEMPLATE_ID,
                    KillRequestDecoder.TEMPLATE_ID,
                    ReleaseRequestDecoder.TEMPLATE_ID -> applyToOwner(templateId);
            default -> applyToInstrument(templateId, entityId);
        };
        if (problem != null) {
            events.commandRejected(session.id(), templateId, entityId, problem);
        } else if (templateId != MassCancelRequestDecoder.TEMPLATE_ID) {
            events.adminApplied(session.id(), templateId, entityId);
        }
    }

    private <D extends MessageDecoderFlyweight> D wrap(D decoder) {
        decoder.wrap(buffer, body, decoder.sbeBlockLength(), 0);
        return decoder;
    }

    /** What a command is about: its first field, where that is an instrument or a participant. */
    private int entityOf(int templateId) {
        return switch (templateId) {
            case MassCancelRequestDecoder.TEMPLATE_ID,
                    CalendarRequestDecoder.TEMPLATE_ID,
                    CalendarZoneRequestDecoder.TEMPLATE_ID,
                    SharesRequestDecoder.TEMPLATE_ID -> EventSink.NO_ENTITY;
            default -> buffer.getInt(body + CommandHeaderDecoder.ENCODED_LENGTH, ByteOrder.LITTLE_ENDIAN);
        };
    }

    private boolean isOperator() {
        return venue.participants().hasRole(sender.participantId(), Participant.OPERATOR);
    }

    private Problem applyToInstrument(int templateId, int instrumentId) {
        Instrument instrument = exchange.instruments().get(instrumentId);
        if (!isOperator()) {
            return NOT_AUTHORIZED;
        }
        if (checkInstrument(instrumentId) != null) {
            return checkInstrument(instrumentId);
        }
        return switch (templateId) {
            case AuctionEndRequestDecoder.TEMPLATE_ID ->
                Problem.of(exchange.phases()
                        .endCall(
                                instrument, wrap(new AuctionEndRequestDecoder()).phase()));
            case HaltRequestDecoder.TEMPLATE_ID -> halt(instrument);
            case ResumeRequestDecoder.TEMPLATE_ID ->
                resume(instrument, wrap(new ResumeRequestDecoder()).auctionSeconds());
            case ProtectionRequestDecoder.TEMPLATE_ID -> protect(instrument, wrap(new ProtectionRequestDecoder()));
            case ReferencePriceRequestDecoder.TEMPLATE_ID ->
                controls.setReferencePrice(
                        instrument, wrap(new ReferencePriceRequestDecoder()).price());
            case TradeBustRequestDecoder.TEMPLATE_ID ->
                controls.bust(instrument, wrap(new TradeBustRequestDecoder()).tradeId());
            case ScheduleRequestDecoder.TEMPLATE_ID ->
                exchange.calendars()
                        .follow(instrument, wrap(new ScheduleRequestDecoder()).calendar());
            case StepRequestDecoder.TEMPLATE_ID -> {
                StepRequestDecoder message = wrap(new StepRequestDecoder());
                yield exchange.calendars().override(instrument, message.stepAction(), message.movedTo());
            }
            default -> Problem.of(RejectReason.UNKNOWN_TEMPLATE);
        };
    }

    private Problem halt(Instrument instrument) {
        if (instrument == null) {
            exchange.phases().haltAll();
        } else {
            exchange.phases().halt(instrument);
        }
        return null;
    }

    private Problem resume(Instrument instrument, int seconds) {
        if (instrument != null) {
            return Problem.of(exchange.phases().resume(instrument, seconds));
        }
        exchange.instruments().forEach(each -> exchange.phases().resume(each, seconds));
        return null;
    }

    private Problem protect(Instrument instrument, ProtectionRequestDecoder message) {
        controls.protect(
                instrument,
                new PriceProtection.Settings(
                        message.collar(),
                        message.dynamicBand(),
                        message.staticBand(),
                        message.minTicks(),
                        message.auctionSeconds(),
                        message.randomEndSeconds()));
        return null;
    }

    private Problem setCalendar() {
        CalendarRequestDecoder message = wrap(new CalendarRequestDecoder());
        List<Step> steps = new ArrayList<>();
        for (CalendarRequestDecoder.StepsDecoder step : message.steps()) {
            steps.add(new Step(step.stepTime(), step.randomEndSeconds(), step.phase()));
        }
        return exchange.calendars().replace(message.calendar(), message.fromTime(), steps);
    }

    private Problem setZone() {
        CalendarZoneRequestDecoder message = wrap(new CalendarZoneRequestDecoder());
        return exchange.calendars().setZone(message.calendar(), message.zone());
    }

    private Problem setQuotas() {
        SharesRequestDecoder message = wrap(new SharesRequestDecoder());
        Problem problem = controls.setQuotas(message.reservePercent(), message.guaranteedPercent());
        if (problem == null) {
            events.sharesSet(message.reservePercent(), message.guaranteedPercent());
        }
        return problem;
    }

    /** Each of these messages begins with the owner, as a block does. */
    private Problem applyToOwner(int templateId) {
        BlockRequestDecoder message = wrap(new BlockRequestDecoder());
        Owner owner = new Owner(message.participantId(), message.accountId(), message.targetSessionId());

        boolean kills = templateId == KillRequestDecoder.TEMPLATE_ID;
        boolean blocks = kills || templateId == BlockRequestDecoder.TEMPLATE_ID;
        if (!isOperator() && !(blocks && owner.participantId() == sender.participantId())) {
            return NOT_AUTHORIZED;
        }
        Problem problem = check(venue, owner);
        if (problem != null) {
            return problem;
        }
        if (blocks) {
            events.traderStatusChanged(
                    owner, controls.block(owner, kills ? TraderStatus.KILLED : TraderStatus.BLOCKED));
            if (kills) {
                controls.cancelAllOf(owner, sender.id(), sender.participantId());
            }
            return null;
        }
        return templateId == LimitRequestDecoder.TEMPLATE_ID ? setLimit(owner) : release(owner);
    }

    private static Problem check(TradingVenue venue, Owner owner) {
        if (owner.accountId() != NO_ID && owner.sessionId() != NO_ID) {
            return new Problem(RejectReason.FIELD_NOT_ALLOWED, SESSION);
        }
        return venue.checkOwner(owner.participantId(), owner.accountId(), owner.sessionId());
    }

    private Problem release(Owner owner) {
        Problem problem = controls.release(owner);
        if (problem == null) {
            events.traderStatusChanged(owner, TraderStatus.ACTIVE);
        }
        return problem;
    }

    private Problem setLimit(Owner owner) {
        LimitRequestDecoder message = wrap(new LimitRequestDecoder());
        if (message.instrumentId() != NO_ID && exchange.instruments().get(message.instrumentId()) == null) {
            return checkInstrument(message.instrumentId());
        }
        if (message.limitKind() == LimitKind.POSITION
                && message.instrumentId() != NO_ID
                && !exchange.instruments().get(message.instrumentId()).isDerivative()) {
            return new Problem(RejectReason.UNSUPPORTED, INSTRUMENT);
        }
        LimitSetting limit = new LimitSetting(
                owner,
                message.instrumentId(),
                message.limitKind(),
                message.limitValue(),
                message.permission(),
                message.dayStartHour());
        Problem problem = controls.setLimit(limit);
        if (problem == null) {
            events.limitChanged(limit);
        }
        return problem;
    }

    /** The id may be absent. */
    private Problem checkInstrument(int instrumentId) {
        RejectReason reason = instrumentId == NO_ID
                ? RejectReason.NONE
                : exchange.instruments().refusalOf(instrumentId);
        return reason == RejectReason.NONE ? null : new Problem(reason, INSTRUMENT);
    }

    private Problem massCancel(MassCancelRequestDecoder message) {
        OrderFilter filter = new OrderFilter();
        filter.sessionId = sender.id();
        filter.askerId = sender.participantId();
        filter.massCancelId = message.massCancelId();
        filter.participantId = participantOf(message);
        filter.accountId = message.accountId();
        filter.targetSessionId = message.targetSessionId();
        filter.instrumentId = message.instrumentId();
        filter.side = message.side();
        OrderIdKind kind = message.idKind();
        ids.clear();
        for (MassCancelRequestDecoder.IdsDecoder id : message.ids()) {
            ids.addLong(id.listedId());
        }
        Problem problem = check(filter, kind);
        if (problem != null || kind == OrderIdKind.NULL_VAL) {
            return problem == null ? Problem.of(exchange.cancelJobs().start(filter)) : problem;
        }
        exchange.cancelJobs().cancel(filter, kind, ids);
        return null;
    }

    private int participantOf(MassCancelRequestDecoder message) {
        if (message.participantId() != NO_ID) {
            return message.participantId();
        }
        int owner = 0;
        if (message.accountId() != NO_ID) {
            owner = venue.accounts().ownerOf(message.accountId());
        } else if (message.targetSessionId() != NO_ID) {
            Session target = venue.sessions().get(message.targetSessionId());
            owner = target == null ? 0 : target.participantId();
        } else if (message.allParticipants() == 1) {
            return NO_ID;
        }
        return owner != 0 && isOperator() ? owner : sender.participantId();
    }

    private Problem check(OrderFilter filter, OrderIdKind kind) {
        if (filter.participantId != sender.participantId() && !isOperator()) {
            return NOT_AUTHORIZED;
        }
        Problem problem = filter.participantId == NO_ID
                ? null
                : venue.checkOwner(filter.participantId, filter.accountId, filter.targetSessionId);
        if (problem != null || checkInstrument(filter.instrumentId) != null) {
            return problem == null ? checkInstrument(filter.instrumentId) : problem;
        }
        if (kind == OrderIdKind.NULL_VAL && !ids.isEmpty()) {
            return new Problem(RejectReason.MISSING_FIELD, "idKind");
        }
        return kind == OrderIdKind.CL_ORD_ID && filter.accountId == NO_ID
                ? new Problem(RejectReason.MISSING_FIELD, ACCOUNT)
                : null;
    }
}
