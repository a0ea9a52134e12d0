package org.tallystick.archive.diff;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.tallystick.archive.diff.RunDiffResult.Change;
import org.tallystick.archive.replay.EventFrame;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.events.TradeSideDecoder;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.Topic;

/** Counts what two runs made differently of the same commands. */
final class RunComparison {
    private static final int MAX_EVENTS = 8;
    private static final int MAX_ORDERS = 500_000;

    private final RunStream first;
    private final RunStream second;
    private final int maxExamples;
    private final BiFunction<RunTransaction, RunStream, String> commandText;
    private final EventMask mask = new EventMask();
    private final TradeDecoder trade = new TradeDecoder();
    private final Map<String, RunDiffResult.Volume> volumes = new TreeMap<>();
    private final Map<Change, Long> changes = new EnumMap<>(Change.class);
    private final List<RunDiffResult.Example> examples = new ArrayList<>();
    private final Map<Order, long[]> fills = new HashMap<>();
    private final Map<String, long[]> otherEvents = new TreeMap<>();
    private boolean areAllOrdersCounted = true;
    private long same;

    /** An order as its owner names it. */
    private record Order(int accountId, long clOrdId) {}

    /** Compares two runs; {@code commandText} shows the command that caused a transaction of a run. */
    RunComparison(
            RunStream first,
            RunStream second,
            int maxExamples,
            BiFunction<RunTransaction, RunStream, String> commandText) {
        this.first = first;
        this.second = second;
        this.maxExamples = maxExamples;
        this.commandText = commandText;
    }

    /** What both runs made of a cause; null where one made nothing. */
    void onPair(RunTransaction a, RunTransaction b) {
        boolean isSame = a != null && b != null && mask.isSame(a, b);
        onTrades(a, 0, !isSame);
        onTrades(b, 1, !isSame);
        if (isSame) {
            same++;
            return;
        }
        Change change = change(a, b);
        changes.merge(change, 1L, Long::sum);
        if (examples.size() < maxExamples) {
            RunTransaction cause = a == null ? b : a;
            examples.add(new RunDiffResult.Example(
                    change,
                    cause.header.logPosition(),
                    cause.header.engineTime(),
                    commandText.apply(cause, a == null ? second : first),
                    a == null ? List.of("nothing") : a.text(first.named, MAX_EVENTS),
                    b == null ? List.of("nothing") : b.text(second.named, MAX_EVENTS)));
        }
    }

    /** What one run did without a command of a session: orders and trades are counted by kind. */
    void onOther(RunTransaction a, RunTransaction b) {
        onTrades(a, 0, false);
        onTrades(b, 1, false);
        EventFrame at = (a == null ? b : a).events();
        while (at.next()) {
            if (at.topic() == Topic.ORDERS.value() || at.topic() == Topic.TRADES.value()) {
                String name = WireSchema.events().nameOf(at.templateId());
                otherEvents.computeIfAbsent(name, each -> new long[2])[a == null ? 1 : 0]++;
            }
        }
    }

    private Change change(RunTransaction a, RunTransaction b) {
        if (a == null || b == null) {
            return a == null ? Change.SECOND_ONLY : Change.FIRST_ONLY;
        }
        if (a.isRejected() != b.isRejected()) {
            return a.isRejected() ? Change.NOT_REJECTED : Change.REJECTED;
        }
        if (a.isRejected()) {
            return Change.OTHER_REASON;
        }
        return mask.isSame(a, b, Topic.TRADES.value()) ? Change.OTHER_EVENTS : Change.OTHER_TRADES;
    }

    private void onTrades(RunTransaction transaction, int run, boolean isDifferent) {
        EventFrame at = transaction == null ? new EventFrame() : transaction.events();
        while (transaction != null && at.next()) {
            if (at.templateId() == TradeDecoder.TEMPLATE_ID) {
                trade.wrap(at.buffer(), at.block(), TradeDecoder.BLOCK_LENGTH, TradeDecoder.SCHEMA_VERSION);
                onSide(trade.buy(), run, isDifferent);
                onSide(trade.sell(), run, isDifferent);
            }
        }
    }

    private void onSide(TradeSideDecoder side, int run, boolean isDifferent) {
        Names names = (run == 0 ? first : second).named.names;
        int instrumentId = trade.instrumentId();
        String participant =
                names.participantName(names.account(side.accountId()).participantId());
        String symbol = names.symbol(instrumentId);
        int decimals = Math.max(0, names.instrument(instrumentId).qtyDecimals());
        BigDecimal quantity = BigDecimal.valueOf(trade.quantity(), decimals);
        BigDecimal none = BigDecimal.valueOf(0, decimals);
        volumes.merge(
                participant + '\n' + symbol,
                new RunDiffResult.Volume(participant, symbol, run == 0 ? quantity : none, run == 0 ? none : quantity),
                RunComparison::sum);
        if (isDifferent) {
            // The client order ids of the house are order ids, which each run counts for itself.
            onFill(new Order(side.accountId(), side.accountId() == Contract.HOUSE ? 0 : side.clOrdId()), run);
        }
    }

    private static RunDiffResult.Volume sum(RunDiffResult.Volume a, RunDiffResult.Volume b) {
        return new RunDiffResult.Volume(
                a.participant(),
                a.symbol(),
                a.first().add(b.first()),
                a.second().add(b.second()));
    }

    private void onFill(Order order, int run) {
        if (fills.size() < MAX_ORDERS || fills.containsKey(order)) {
            fills.computeIfAbsent(order, each -> new long[2])[run] += trade.quantity();
        } else {
            areAllOrdersCounted = false;
        }
    }

    /** The outcome, at the end of both runs. */
    RunDiffResult result(long givenUp) {
        otherEvents.values().removeIf(counts -> counts[0] == counts[1]);
        volumes.values().removeIf(volume -> volume.first().compareTo(volume.second()) == 0);
        return new RunDiffResult(
                first.summary(),
                second.summary(),
                same,
                changes,
                fills.values().stream().filter(filled -> filled[0] != filled[1]).count(),
                areAllOrdersCounted,
                givenUp,
                otherEvents,
                examples,
                List.copyOf(volumes.values()));
    }
}
