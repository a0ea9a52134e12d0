package org.tallystick.archive.replay.live;

import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.tallystick.archive.replay.EventFrame;
import org.tallystick.codecs.CallPhases;
import org.tallystick.codecs.entry.LimitRequestDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.ScheduleRequestDecoder;
import org.tallystick.codecs.entry.StepRequestDecoder;
import org.tallystick.codecs.events.OrderChangeRejectedDecoder;
import org.tallystick.codecs.events.OrderRejectedDecoder;
import org.tallystick.codecs.events.PhaseChangedDecoder;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.schema.Scale;
import org.tallystick.codecs.schema.WireField;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.LimitKind;
import org.tallystick.codecs.types.PhaseReason;
import org.tallystick.codecs.types.TradingPhase;

/**
 * What the original did by the clock of its log, which a play at another time and pace cannot repeat. So the play sets no
 * schedule and no message rate. It sends the phases as an operator's commands, and leaves out what the rate refused.
 */
final class TimedEffects {
    /** Commands for the phases that the original began by itself in its last transaction. */
    final List<OperatorCommand> phases = new ArrayList<>();

    /** Whether a message rate refused the command of that transaction. */
    boolean isThrottled;

    private final PhaseChangedDecoder changed = new PhaseChangedDecoder();

    void onEvent(EventFrame event) {
        WireMessage message = WireSchema.events().message(event.templateId());
        if (event.templateId() == PhaseChangedDecoder.TEMPLATE_ID) {
            onPhase(message, event);
        } else if (event.templateId() == OrderRejectedDecoder.TEMPLATE_ID
                || event.templateId() == OrderChangeRejectedDecoder.TEMPLATE_ID) {
            WireField kind = message.field("limitKind");
            isThrottled |= Scale.isThere(kind, event.blockLength())
                    && kind.number(event.buffer(), event.block()) == LimitKind.MESSAGE_RATE.value();
        }
    }

    private void onPhase(WireMessage message, EventFrame event) {
        changed.wrap(event.buffer(), event.block(), event.blockLength(), PhaseChangedDecoder.SCHEMA_VERSION);
        boolean hasReason = Scale.isThere(message.field("phaseReason"), event.blockLength())
                && changed.phaseReason() != PhaseReason.NULL_VAL;
        // An order starts a volatility auction in the play too.
        if (hasReason && changed.phaseReason() != PhaseReason.PRICE_BAND) {
            TradingPhase phase = changed.phase();
            boolean endsCall = CallPhases.include(changed.previousPhase())
                    && (phase == TradingPhase.CONTINUOUS || phase == TradingPhase.CLOSED);
            phases.add(OperatorCommand.of(endsCall ? "AuctionEndRequest" : "TradingPhaseRequest")
                    .set("instrumentId", changed.instrumentId())
                    .set("phase", phase.value()));
        }
    }

    /** Whether a valid message lets an instrument follow the clock, or limits a rate. */
    static boolean isCause(int templateId, DirectBuffer message) {
        return templateId == ScheduleRequestDecoder.TEMPLATE_ID
                || templateId == StepRequestDecoder.TEMPLATE_ID
                || templateId == LimitRequestDecoder.TEMPLATE_ID
                        && new LimitRequestDecoder()
                                        .wrapAndApplyHeader(message, 0, new MessageHeaderDecoder())
                                        .limitKind()
                                == LimitKind.MESSAGE_RATE;
    }

    void clear() {
        phases.clear();
        isThrottled = false;
    }
}
