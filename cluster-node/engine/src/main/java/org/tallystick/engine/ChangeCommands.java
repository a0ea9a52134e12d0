package org.tallystick.engine;

import java.nio.ByteOrder;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.tallystick.codecs.entry.AccountClosureRequestDecoder;
import org.tallystick.codecs.entry.AmendRequestDecoder;
import org.tallystick.codecs.entry.CapacityRequestDecoder;
import org.tallystick.codecs.entry.ClockResetRequestDecoder;
import org.tallystick.codecs.entry.ClosureCheckDecoder;
import org.tallystick.codecs.entry.CommandHeaderDecoder;
import org.tallystick.codecs.entry.DelistRequestDecoder;
import org.tallystick.codecs.entry.FreezeRequestDecoder;
import org.tallystick.codecs.entry.MarkRequestDecoder;
import org.tallystick.codecs.entry.ParticipantClosureRequestDecoder;
import org.tallystick.codecs.entry.RenameRequestDecoder;
import org.tallystick.codecs.entry.RepresentRequestDecoder;
import org.tallystick.codecs.entry.RolesRequestDecoder;
import org.tallystick.codecs.entry.UnfreezeRequestDecoder;
import org.tallystick.codecs.entry.UnrepresentRequestDecoder;
import org.tallystick.codecs.types.CapacityKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.event.EventSink;
import org.tallystick.engine.market.Exchange;
import org.tallystick.engine.market.Instrument;
import org.tallystick.engine.request.Amendment;
import org.tallystick.engine.request.NewOrder;
import org.tallystick.engine.request.Owner;
import org.tallystick.engine.request.Problem;
import org.tallystick.engine.session.AccessChanges;
import org.tallystick.engine.session.KeyCommands;
import org.tallystick.engine.session.Participant;
import org.tallystick.engine.session.Session;

/** Decodes and applies the commands of {@code docs/operating/changes.md}, and the reset of the clock. All are for operators. */
final class ChangeCommands {
    private final TradingVenue venue;
    private final Capacities capacities;
    private final CustomerChanges customers;
    private final EventSink events;
    private final ClockResets clock;
    private final Consumer<Genesis> resizer;

    // The command that is being applied.
    private Session sender;
    private DirectBuffer buffer;
    private int body;

    /** The resizer puts other capacity limits in force. */
    ChangeCommands(
            Capacities capacities, KeyCommands keys, EventSink events, ClockResets clock, Consumer<Genesis> resizer) {
        this.capacities = capacities;
        this.events = events;
        this.clock = clock;
        this.resizer = resizer;
        venue = capacities.venue();
        customers = new CustomerChanges(venue, new AccessChanges(keys), events);
    }

    void dispatch(Session session, int templateId, DirectBuffer from, int offset) {
        sender = session;
        buffer = from;
        body = offset;
        int entityId =
                templateId == CapacityRequestDecoder.TEMPLATE_ID || templateId == ClockResetRequestDecoder.TEMPLATE_ID
                        ? EventSink.NO_ENTITY
                        : buffer.getInt(body + CommandHeaderDecoder.ENCODED_LENGTH, ByteOrder.LITTLE_ENDIAN);
        Problem problem = venue.participants().hasRole(session.participantId(), Participant.OPERATOR)
                ? apply(templateId, entityId)
                : Problem.of(RejectReason.NOT_AUTHORIZED);
        if (problem != null) {
            events.commandRejected(session.id(), templateId, entityId, problem);
            return;
        }
        events.adminApplied(session.id(), templateId, entityId);
        if (templateId == RolesRequestDecoder.TEMPLATE_ID || templateId == UnrepresentRequestDecoder.TEMPLATE_ID) {
            customers.access().review();
        }
    }

    private <D extends MessageDecoderFlyweight> D wrap(D decoder) {
        decoder.wrap(buffer, body, decoder.sbeBlockLength(), 0);
        return decoder;
    }

    private Problem apply(int templateId, int entityId) {
        return switch (templateId) {
            case AmendRequestDecoder.TEMPLATE_ID -> amend(entityId, read(wrap(new AmendRequestDecoder())));
            case RenameRequestDecoder.TEMPLATE_ID ->
                amend(
                        entityId,
                        Amendment.ofSymbol(wrap(new RenameRequestDecoder()).newSymbol()));
            case DelistRequestDecoder.TEMPLATE_ID ->
                delist(entityId, wrap(new DelistRequestDecoder()).price());
            case AccountClosureRequestDecoder.TEMPLATE_ID -> customers.closeAccount(entityId);
            case CapacityRequestDecoder.TEMPLATE_ID -> setCapacity(wrap(new CapacityRequestDecoder()));
            case ClockResetRequestDecoder.TEMPLATE_ID ->
                clock.apply(wrap(new ClockResetRequestDecoder()).operatorTime());
            default -> applyToParticipant(templateId, venue.participants().get(entityId));
        };
    }

    private static Amendment read(AmendRequestDecoder from) {
        return new Amendment(
                "",
                from.description(),
                from.tickSize(),
                from.lotSize(),
                from.minQty(),
                from.maxQty(),
                from.makerFeePpm(),
                from.takerFeePpm());
    }

    private Problem amend(int id, Amendment amendment) {
        Exchange exchange = venue.exchange();
        RejectReason reason = exchange.instruments().refusalOf(id);
        if (reason != RejectReason.NONE) {
            return new Problem(reason, "instrumentId");
        }
        Instrument instrument = exchange.instruments().get(id);
        // Rounding to a new tick moves the mark price.
        return instrument.isDerivative() && amendment.tickSize() != NewOrder.ABSENT && !maySetPrices()
                ? new Problem(RejectReason.MISSING_ROLE, "tickSize")
                : exchange.listings().amend(instrument, amendment);
    }

    private boolean maySetPrices() {
        return (sender.roles() & RequiredRoles.of(MarkRequestDecoder.TEMPLATE_ID)) != 0;
    }

    private Problem delist(int id, long finalPrice) {
        Exchange exchange = venue.exchange();
        if (finalPrice != NewOrder.ABSENT && !maySetPrices()) {
            return new Problem(RejectReason.MISSING_ROLE, "price");
        }
        Instrument instrument = exchange.instruments().get(id);
        return instrument == null
                ? new Problem(exchange.instruments().refusalOf(id), "instrumentId")
                : exchange.listings().delist(instrument, finalPrice);
    }

    private Problem applyToParticipant(int templateId, Participant participant) {
        if (participant == null) {
            return new Problem(RejectReason.UNKNOWN_PARTICIPANT, "participantId");
        }
        // Each pair of commands has the same fields.
        return switch (templateId) {
            case RolesRequestDecoder.TEMPLATE_ID ->
                customers.setRoles(
                        sender,
                        participant,
                        wrap(new RolesRequestDecoder()).roles().getRaw());
            case RepresentRequestDecoder.TEMPLATE_ID, UnrepresentRequestDecoder.TEMPLATE_ID ->
                customers.represent(
                        participant,
                        wrap(new RepresentRequestDecoder()).representedId(),
                        templateId == RepresentRequestDecoder.TEMPLATE_ID);
            case FreezeRequestDecoder.TEMPLATE_ID, UnfreezeRequestDecoder.TEMPLATE_ID ->
                freeze(
                        new Owner(
                                participant.id(),
                                wrap(new FreezeRequestDecoder()).accountId(),
                                Owner.NO_ID),
                        templateId == FreezeRequestDecoder.TEMPLATE_ID);
            case ClosureCheckDecoder.TEMPLATE_ID ->
                checkClosure(participant, wrap(new ClosureCheckDecoder()).accountId());
            case ParticipantClosureRequestDecoder.TEMPLATE_ID ->
                customers.close(sender, participant, clock.transaction().logTimeNs);
            default -> Problem.of(RejectReason.UNKNOWN_TEMPLATE);
        };
    }

    private Problem checkClosure(Participant participant, int accountId) {
        return accountId == Owner.NO_ID
                ? customers.checkClosure(sender, participant)
                : customers.checkClosure(accountId);
    }

    private Problem freeze(Owner owner, boolean isFrozen) {
        Problem problem = venue.checkOwner(owner.participantId(), owner.accountId(), owner.sessionId());
        if (problem != null) {
            return problem;
        }
        if (!isFrozen) {
            return venue.exchange().controls().unfreeze(owner);
        }
        venue.exchange().controls().freeze(owner, sender.id(), sender.participantId());
        return null;
    }

    private Problem setCapacity(CapacityRequestDecoder message) {
        CapacityKind kind = message.capacityKind();
        long previous = venue.genesis().capacity(kind);
        Problem problem = capacities.check(kind, message.capacity());
        if (problem == null) {
            if (message.capacity() > previous) {
                capacities.connections().forgetMemories();
            }
            resizer.accept(venue.genesis().withCapacity(kind, message.capacity()));
            events.capacitySet(kind, message.capacity(), previous);
        }
        return problem;
    }
}
