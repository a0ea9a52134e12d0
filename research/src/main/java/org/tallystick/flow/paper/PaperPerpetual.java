package org.tallystick.flow.paper;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.schema.CommandDefinition;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.flow.CommandColumns;
import org.tallystick.flow.RowDetail.Recorded;

/** Turns a perpetual's recorded prices and fundings into commands. The engine takes only prices on the tick. */
final class PaperPerpetual {
    private static final long MARK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(PaperClearing.MARK_INTERVAL_MS);
    private static final CommandDefinition MARK = CommandColumns.find("MARK");
    private static final CommandDefinition INDEX = CommandColumns.find("INDEX");
    private static final CommandDefinition FUNDING = CommandColumns.find("FUNDING");
    private static final BigDecimal GREATEST = BigDecimal.valueOf(Long.MAX_VALUE);

    private final int id;
    private final int priceDecimals;
    private final int rangePpm;

    /** The last recorded one, or null. */
    private BigDecimal mark;

    private long timedNs;

    PaperPerpetual(int id, int priceDecimals, int rangePpm) {
        this.id = id;
        this.priceDecimals = priceDecimals;
        this.rangePpm = rangePpm;
    }

    boolean hasMark() {
        return mark != null;
    }

    /** Null unless one is due. The engine's own timed mark prices could not stop at the first recorded one. */
    OperatorCommand timedMark(long timeNs) {
        if (hasMark() || timeNs - timedNs < MARK_INTERVAL_NS) {
            return null;
        }
        timedNs = timeNs;
        return command(MARK);
    }

    List<OperatorCommand> commands(Recorded recorded, long tick) {
        return switch (recorded.kind()) {
            case MARK -> {
                mark = recorded.price();
                yield List.of(priced(MARK, mark, tick));
            }
            case INDEX ->
                keepsMark(recorded.price(), tick) ? List.of(priced(INDEX, recorded.price(), tick)) : List.of();
            case FUNDING -> funding(recorded.price() == null ? mark : recorded.price(), recorded.rate(), tick);
        };
    }

    /** The engine pulls the mark price into a band around the index, which could liquidate where the venue did not. */
    private boolean keepsMark(BigDecimal index, long tick) {
        long ticks = ticks(index, tick);
        return hasMark() && Math.abs(ticks(mark, tick) - ticks) <= Contract.share(ticks, rangePpm) / 3;
    }

    /** The rate makes up for the distance between the venue's price and the engine's mark price. */
    private List<OperatorCommand> funding(BigDecimal price, BigDecimal rate, long tick) {
        List<OperatorCommand> commands = new ArrayList<>();
        BigDecimal paid = rate.setScale(FieldKind.RATE_DECIMALS, RoundingMode.HALF_EVEN);
        if (price != null) {
            if (!hasMark()) {
                commands.add(priced(MARK, price, tick));
            }
            BigDecimal onTick = BigDecimal.valueOf(ticks(hasMark() ? mark : price, tick) * tick, priceDecimals);
            paid = rate.multiply(price).divide(onTick, FieldKind.RATE_DECIMALS, RoundingMode.HALF_EVEN);
        }
        BigDecimal units = paid.movePointRight(FieldKind.RATE_DECIMALS);
        commands.add(command(FUNDING)
                .set("rate", units.signum() * units.abs().min(GREATEST).longValue()));
        return commands;
    }

    private long ticks(BigDecimal price, long tick) {
        BigDecimal ticks = price.divide(BigDecimal.valueOf(tick, priceDecimals), 0, RoundingMode.HALF_EVEN);
        return Math.max(1, Math.min(ticks.min(GREATEST).longValue(), Long.MAX_VALUE / tick));
    }

    private OperatorCommand priced(CommandDefinition definition, BigDecimal price, long tick) {
        return command(definition).set("price", ticks(price, tick) * tick);
    }

    private OperatorCommand command(CommandDefinition definition) {
        return new OperatorCommand(definition).set("instrumentId", id);
    }
}
