package org.tallystick.archive.replay.live;

import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.tallystick.archive.replay.EventFrame;
import org.tallystick.codecs.CallPhases;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.entry.ClockResetRequestDecoder;
import org.tallystick.codecs.entry.LimitRequestDecoder;
import org.tallystick.codecs.entry.ScheduleRequestDecoder;
import org.tallystick.codecs.entry.StepRequestDecoder;
import org.tallystick.codecs.events.AuctionUncrossedDecoder;
import org.tallystick.codecs.events.CommandRejectedDecoder;
import org.tallystick.codecs.events.MarkSetDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.OrderChangeRejectedDecoder;
import org.tallystick.codecs.events.OrderRejectedDecoder;
import org.tallystick.codecs.events.PhaseChangedDecoder;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.schema.Scale;
import org.tallystick.codecs.schema.WireField;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.LimitKind;
import org.tallystick.codecs.types.MarkKind;
import org.tallystick.codecs.types.PhaseReason;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.ledger.ClearedInstrument;
import org.tallystick.engine.ledger.Ledger;

/**
 * What the original did by the clock of its log, which a play at another time and pace cannot repeat. So the play sets
 * no schedule, price age or message rate, and intervals of marks and funding that outlast the play. It sends phases,
 * marks and funding as an operator's commands, and omits what was rejected for the rate or a stale price.
 */
final class TimedEffects {
    /** Commands for the phases, marks and funding that the original set by itself in its last transaction. */
    final List<OperatorCommand> commands = new ArrayList<>();

    /** Whether a message rate limit rejected the command of that transaction. */
    boolean isThrottled;

    /** Whether that command, or an order of it, was rejected for stale prices. */
    boolean isStale;

    /** Whether a given mark would also move the anchor and meet the price guard, which a timed one does not. */
    boolean hasAnchors;

    /** The rate at which that command paid funding with a period; null if it did not. */
    Long fundingRate;

    /** That of the original. */
    Ledger ledger;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final PhaseChangedDecoder changed = new PhaseChangedDecoder();
    private final MarkSetDecoder mark = new MarkSetDecoder();
    private final AuctionUncrossedDecoder uncrossed = new AuctionUncrossedDecoder();

    /** The instrument that has uncrossed since the last phase change of that transaction, or 0. */
    private int uncrossedId;

    void onEvent(EventFrame event) {
        if (event.templateId() == PhaseChangedDecoder.TEMPLATE_ID) {
            onPhase(event);
            uncrossedId = 0;
        } else if (event.templateId() == AuctionUncrossedDecoder.TEMPLATE_ID) {
            uncrossedId = uncrossed
                    .wrapAndApplyHeader(event.buffer(), event.offset(), header)
                    .instrumentId();
        } else if (event.templateId() == MarkSetDecoder.TEMPLATE_ID) {
            if (mark.wrapAndApplyHeader(event.buffer(), event.offset(), header).markKind() == MarkKind.TIMED) {
                OperatorCommand computed = OperatorCommand.of("MarkRequest").set("instrumentId", mark.instrumentId());
                commands.add(hasAnchors ? computed : computed.set("price", mark.price()));
            } else if (mark.fundingFraction() != MarkSetDecoder.fundingFractionNullValue()) {
                onFunding();
            }
        } else if (event.templateId() == CommandRejectedDecoder.TEMPLATE_ID) {
            isStale |= new CommandRejectedDecoder()
                            .wrapAndApplyHeader(event.buffer(), event.offset(), header)
                            .reason()
                    == RejectReason.STALE_PRICE;
        } else if (event.templateId() == OrderRejectedDecoder.TEMPLATE_ID
                || event.templateId() == OrderChangeRejectedDecoder.TEMPLATE_ID) {
            WireMessage rejection = WireSchema.events().message(event.templateId());
            isStale |=
                    rejection.field("reason").number(event.buffer(), event.block()) == RejectReason.STALE_PRICE.value();
            WireField kind = rejection.field("limitKind");
            isThrottled |= Scale.isThere(kind, event.blockLength())
                    && kind.number(event.buffer(), event.block()) == LimitKind.MESSAGE_RATE.value();
        }
    }

    private void onFunding() {
        ClearedInstrument perpetual = ledger.instruments().get(mark.instrumentId());
        if (perpetual == null) {
            // The same transaction has delisted it.
            return;
        }
        long rate = new ExactNumber()
                .read(mark.buffer(), mark.offset() + MarkSetDecoder.fundingPerLotEncodingOffset())
                .multiply(1_000_000_000)
                .add(mark.fundingFraction())
                .multiply(perpetual.contract().units().tickSize())
                .divide(perpetual.contract().tickValue())
                .divide(mark.price())
                .saturated();
        if (mark.scheduledTime() == MarkSetDecoder.scheduledTimeNullValue()) {
            // A guarded rate may be paid in several cycles.
            fundingRate = fundingRate == null ? rate : fundingRate + rate;
        } else {
            commands.add(OperatorCommand.of("FundingRequest")
                    .set("instrumentId", mark.instrumentId())
                    .set("rate", rate));
        }
    }

    private void onPhase(EventFrame event) {
        PhaseReason reason = changed.wrapAndApplyHeader(event.buffer(), event.offset(), header)
                .phaseReason();
        // An order starts a volatility auction in the play too.
        if (reason != PhaseReason.NULL_VAL && reason != PhaseReason.PRICE_BAND) {
            TradingPhase phase = changed.phase();
            boolean endsCall = CallPhases.include(changed.previousPhase()) && uncrossedId == changed.instrumentId();
            commands.add(OperatorCommand.of(endsCall ? "AuctionEndRequest" : "TradingPhaseRequest")
                    .set("instrumentId", changed.instrumentId())
                    .set("phase", phase.value()));
        }
    }

    /** Whether a valid message lets an instrument follow the clock, or limits a rate. */
    static boolean isCause(int templateId, DirectBuffer message) {
        return templateId == ScheduleRequestDecoder.TEMPLATE_ID
                || templateId == StepRequestDecoder.TEMPLATE_ID
                || templateId == ClockResetRequestDecoder.TEMPLATE_ID
                || templateId == LimitRequestDecoder.TEMPLATE_ID
                        && new LimitRequestDecoder()
                                        .wrap(
                                                message,
                                                MessageHeaderDecoder.ENCODED_LENGTH,
                                                LimitRequestDecoder.BLOCK_LENGTH,
                                                0)
                                        .limitKind()
                                == LimitKind.MESSAGE_RATE;
    }

    void clear() {
        commands.clear();
        uncrossedId = 0;
        isThrottled = false;
        isStale = false;
        fundingRate = null;
    }
}
