package org.tallystick.flow.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.agrona.collections.Int2ObjectHashMap;
import org.tallystick.codecs.schema.CommandParameter;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.types.TrailUnit;
import org.tallystick.flow.FlowColumn;
import org.tallystick.flow.FlowReader;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.InstrumentSpec;
import org.tallystick.flow.Instruments;
import org.tallystick.flow.RowDetail;

/**
 * The ticks and lots that a later flow takes from the exchange in place of its own, provided that its rows fit them. An
 * import infers both from one day's rows, so two days of one instrument may disagree.
 */
final class AdoptedSizes {
    private final Instruments instruments;
    private final Int2ObjectHashMap<Adoption> byIndex = new Int2ObjectHashMap<>();

    AdoptedSizes(Instruments instruments) {
        this.instruments = instruments;
    }

    /** An instrument with the listed tick and lot, and with the listed quantity limits where only the lot sets them apart. */
    static InstrumentSpec resized(InstrumentSpec own, InstrumentSpec listed) {
        long lot = Math.max(own.lotSize(), listed.lotSize());
        boolean hasSameLimits =
                Math.abs(own.minQty() - listed.minQty()) < lot && Math.abs(own.maxQty() - listed.maxQty()) < lot;
        InstrumentSpec limits = hasSameLimits ? listed : own;
        return own.sized(listed.tickSize(), listed.lotSize(), limits.minQty(), limits.maxQty());
    }

    /** The error of a flow that cannot use an instrument as it is listed. */
    static IOException conflict(String difference) {
        return new IOException(
                difference + ". Change the instruments file, or run the flow on a new cluster or folder");
    }

    void add(int index, InstrumentSpec listed, String difference) {
        byIndex.put(index, new Adoption(instruments.get(index), listed, difference));
    }

    /** Reads the whole flow if anything is adopted, so that a row that does not fit stops the run before any is sent. */
    void check(Path flow, Runnable keepAlive, Consumer<String> warnings) throws IOException {
        if (byIndex.isEmpty()) {
            return;
        }
        if (!Files.isRegularFile(flow)) {
            throw conflict(byIndex.values().iterator().next().difference
                    + ", and the rows of a pipe cannot be checked in advance");
        }
        try (FlowReader reader = FlowReader.open(flow, instruments)) {
            FlowRow row = new FlowRow();
            while (reader.read(row)) {
                Adoption adoption = byIndex.get(row.symbol());
                if (adoption != null && !adoption.fits(row)) {
                    throw conflict(adoption.difference + ", and row " + row.number
                            + " does not fit the exchange's tick and lot");
                }
                keepAlive.run();
            }
        }
        byIndex.values()
                .forEach(each ->
                        warnings.accept(each.difference + ". Its rows fit, so it takes the exchange's tick and lot"));
    }

    private record Adoption(InstrumentSpec own, InstrumentSpec listed, String difference) {
        boolean fits(FlowRow row) {
            if (row.command != null) {
                return row.command.definition().parameters().stream()
                        .allMatch(each -> fits(each, row.command.number(each)));
            }
            if (row.detail instanceof RowDetail.Quote quote) {
                return isOnTick(quote.bidPrice())
                        && isOnTick(quote.askPrice())
                        && isOnLot(quote.bidQty())
                        && isOnLot(quote.askQty());
            }
            return isOnTick(row.price)
                    && isOnTick(row.stopPrice)
                    && isOnLot(row.qty)
                    && isOnLot(row.displayQty)
                    && (!row.isExtended() || fitsAttributes(row));
        }

        private boolean fitsAttributes(FlowRow row) {
            return isSameDistance(row.get(FlowColumn.PEG_OFFSET))
                    && (row.get(FlowColumn.TRAIL_UNIT) == TrailUnit.BASIS_POINTS.value()
                            || isSameDistance(row.get(FlowColumn.TRAIL_OFFSET)))
                    && FlowColumn.TERMS.stream()
                            .allMatch(column -> fits(column.term().kind(), row.get(column)));
        }

        private boolean fits(CommandParameter parameter, long value) {
            return parameter.wire().name().endsWith("Ticks") ? isSameDistance(value) : fits(parameter.kind(), value);
        }

        private boolean fits(FieldKind kind, long value) {
            return kind == FieldKind.PRICE ? isOnTick(value) : kind != FieldKind.QUANTITY || isOnLot(value);
        }

        /** A number of ticks would mean another price under another tick. */
        private boolean isSameDistance(long ticks) {
            return ticks == FlowRow.ABSENT || ticks == 0 || own.tickSize() == listed.tickSize();
        }

        private boolean isOnTick(long price) {
            return !FlowRow.isNumber(price) || price % listed.tickSize() == 0;
        }

        private boolean isOnLot(long quantity) {
            return !FlowRow.isNumber(quantity) || quantity % listed.lotSize() == 0;
        }
    }
}
