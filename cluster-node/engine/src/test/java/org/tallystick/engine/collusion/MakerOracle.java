package org.tallystick.engine.collusion;

import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.tallystick.codecs.events.ClockResetDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.MmpGroupSetDecoder;
import org.tallystick.codecs.events.MmpResetDecoder;
import org.tallystick.codecs.events.MmpSetDecoder;
import org.tallystick.codecs.events.MmpTriggeredDecoder;
import org.tallystick.codecs.events.OrderAcceptedDecoder;
import org.tallystick.codecs.events.OrderCancelledDecoder;
import org.tallystick.codecs.events.OrderExpiredDecoder;
import org.tallystick.codecs.events.OrderRejectedDecoder;
import org.tallystick.codecs.events.OrderStateDecoder;
import org.tallystick.codecs.events.PhaseChangedDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.events.TradeSideDecoder;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.OrderFlagsDecoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TradingPhase;

/**
 * Checks from the events alone that a frozen market maker protection covers no order, and that only a frozen one rejects
 * any. Only an unfinished uncross may keep and fill a covered order. The venue simulator uses it too.
 */
public final class MakerOracle {
    private static final int ALL = MmpSetDecoder.instrumentIdNullValue();
    private static final long UNTIL_RESET = Long.MAX_VALUE;

    private final Consumer<String> breaches;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Map<Scope, Long> freezeEndsNs = new HashMap<>();

    /** By the scope of an instrument. */
    private final Map<Scope, Scope> groups = new HashMap<>();

    /** The scope of each protected order's instrument, by order id. */
    private final Map<Long, Scope> orders = new HashMap<>();

    /** The orders whose cancel may wait for an uncross in parts. */
    private final Set<Long> waiting = new HashSet<>();

    private final BitSet continuousInstruments = new BitSet();
    private long nowNs;

    private record Scope(int account, int instrument, String group) {}

    public MakerOracle(Consumer<String> breaches) {
        this.breaches = breaches;
    }

    public MakerOracle copy() {
        MakerOracle copy = new MakerOracle(breaches);
        copy.freezeEndsNs.putAll(freezeEndsNs);
        copy.groups.putAll(groups);
        copy.orders.putAll(orders);
        copy.waiting.addAll(waiting);
        copy.continuousInstruments.or(continuousInstruments);
        copy.nowNs = nowNs;
        return copy;
    }

    /** The offset is that of the event's SBE header. */
    public void onEvent(long engineTimeNs, DirectBuffer buffer, int offset) {
        nowNs = engineTimeNs;
        switch (header.wrap(buffer, offset).templateId()) {
            case OrderAcceptedDecoder.TEMPLATE_ID -> {
                OrderStateDecoder order = as(new OrderAcceptedDecoder()).order();
                if (isProtected(order.flags())) {
                    orders.put(order.orderId(), new Scope(order.accountId(), order.instrumentId(), ""));
                    requireNoFreeze(order.orderId(), "was accepted");
                }
            }
            case OrderRejectedDecoder.TEMPLATE_ID -> {
                OrderRejectedDecoder event = as(new OrderRejectedDecoder());
                if (event.reason() == RejectReason.MMP_FROZEN
                        && !(isProtected(event.flags())
                                && isFrozen(new Scope(event.accountId(), event.instrumentId(), "")))) {
                    breaches.accept("an order was rejected that no frozen protection covers");
                }
            }
            case TradeDecoder.TEMPLATE_ID -> {
                TradeDecoder event = as(new TradeDecoder());
                onFill(event.buy(), event.aggressor() == AggressorSide.NONE);
                onFill(event.sell(), event.aggressor() == AggressorSide.NONE);
            }
            case PhaseChangedDecoder.TEMPLATE_ID -> {
                PhaseChangedDecoder event = as(new PhaseChangedDecoder());
                continuousInstruments.set(event.instrumentId(), event.phase() == TradingPhase.CONTINUOUS);
                if (event.phase() != TradingPhase.HALTED) {
                    onNoUncross(event.instrumentId());
                }
            }
            case OrderCancelledDecoder.TEMPLATE_ID -> {
                OrderCancelledDecoder event = as(new OrderCancelledDecoder());
                Scope scope = orders.remove(event.order().orderId());
                boolean hasWaited = waiting.remove(event.order().orderId());
                if (event.reason() == CancelReason.MMP_TRIGGERED && !hasWaited && !isFrozen(scope)) {
                    breaches.accept("an order was cancelled that no frozen protection covers");
                }
            }
            case OrderExpiredDecoder.TEMPLATE_ID ->
                orders.remove(as(new OrderExpiredDecoder()).order().orderId());
            default -> onProtectionEvent();
        }
    }

    private void onProtectionEvent() {
        switch (header.templateId()) {
            case MmpTriggeredDecoder.TEMPLATE_ID -> {
                MmpTriggeredDecoder event = as(new MmpTriggeredDecoder());
                freezeEndsNs.put(
                        new Scope(event.accountId(), event.instrumentId(), event.mmpGroup()),
                        event.frozenUntil() == MmpTriggeredDecoder.frozenUntilNullValue()
                                ? UNTIL_RESET
                                : event.frozenUntil());
                orders.forEach((orderId, scope) -> {
                    if (!continuousInstruments.get(scope.instrument) && isFrozen(scope)) {
                        waiting.add(orderId);
                    }
                });
            }
            case MmpSetDecoder.TEMPLATE_ID -> {
                MmpSetDecoder event = as(new MmpSetDecoder());
                if (event.windowMs() == MmpSetDecoder.windowMsNullValue()) {
                    Scope removed = new Scope(event.accountId(), event.instrumentId(), event.mmpGroup());
                    freezeEndsNs.remove(removed);
                    groups.values().removeIf(removed::equals);
                }
            }
            case MmpGroupSetDecoder.TEMPLATE_ID -> {
                MmpGroupSetDecoder event = as(new MmpGroupSetDecoder());
                groups.put(
                        new Scope(event.accountId(), event.instrumentId(), ""),
                        new Scope(event.accountId(), ALL, event.mmpGroup()));
            }
            case MmpResetDecoder.TEMPLATE_ID -> {
                MmpResetDecoder event = as(new MmpResetDecoder());
                reset(new Scope(event.accountId(), event.instrumentId(), event.mmpGroup()));
            }
            case ClockResetDecoder.TEMPLATE_ID -> {
                ClockResetDecoder event = as(new ClockResetDecoder());
                freezeEndsNs.replaceAll((scope, endNs) ->
                        endNs == UNTIL_RESET ? endNs : endNs - event.previousTime() + event.newTime());
            }
            default -> {
                // The id of a delisted instrument or a closed account never returns, so its freezes may stay.
            }
        }
    }

    /** The instrument has no unfinished uncross, so no cancel may wait there. */
    void onNoUncross(int instrument) {
        waiting.retainAll(orders.keySet());
        if (waiting.removeIf(orderId -> orders.get(orderId).instrument == instrument)) {
            breaches.accept("a protected order has outlasted both its trigger and an uncross");
        }
    }

    /** In continuous trading, a trigger's cancels never wait for a later transaction. */
    public void endTransaction() {
        freezeEndsNs.values().removeIf(endNs -> endNs <= nowNs);
        if (!freezeEndsNs.isEmpty()) {
            orders.keySet().stream()
                    .filter(orderId -> !waiting.contains(orderId))
                    .forEach(orderId -> requireNoFreeze(orderId, "stayed"));
        }
    }

    private void reset(Scope scope) {
        if (scope.instrument != ALL) {
            covering(scope).forEach(freezeEndsNs::remove);
        } else if (scope.group.isEmpty()) {
            freezeEndsNs.keySet().removeIf(each -> each.account == scope.account);
        } else {
            freezeEndsNs.remove(scope);
        }
    }

    private void onFill(TradeSideDecoder side, boolean isUncross) {
        if (!isUncross || !waiting.contains(side.orderId())) {
            requireNoFreeze(side.orderId(), "traded");
        }
        if (side.leavesQty() == 0) {
            orders.remove(side.orderId());
        }
    }

    private void requireNoFreeze(long orderId, String deed) {
        if (isFrozen(orders.get(orderId))) {
            breaches.accept("protected order " + orderId + " " + deed + " during a freeze");
        }
    }

    private boolean isFrozen(Scope instrument) {
        return instrument != null
                && covering(instrument).anyMatch(each -> nowNs < freezeEndsNs.getOrDefault(each, nowNs));
    }

    private Stream<Scope> covering(Scope instrument) {
        Scope account = new Scope(instrument.account, ALL, "");
        return Stream.of(instrument, groups.getOrDefault(instrument, account), account);
    }

    private static boolean isProtected(OrderFlagsDecoder flags) {
        return flags.quote() || flags.mmp();
    }

    private <D extends MessageDecoderFlyweight> D as(D decoder) {
        decoder.wrap(header.buffer(), header.offset() + header.encodedLength(), header.blockLength(), header.version());
        return decoder;
    }
}
