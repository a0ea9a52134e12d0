package org.tallystick.flow.paper;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.flow.FlowAction;
import org.tallystick.flow.FlowColumn;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.FlowReader;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.Instruments;
import org.tallystick.flow.imports.ImportedMarket;

/**
 * Whether a flow is an import of price levels, although its instruments file does not say so. Such a flow numbers its
 * orders from 1, never has two at one price, and lets them grow in place. A flow of orders fails that within a few rows.
 */
enum UnmarkedLevels {
    NO,
    /** Nothing speaks against it, but no order grows. */
    POSSIBLE,
    LIKELY,
    CERTAIN;

    private static final int MAX_ROWS = 100_000;
    private static final int GROWTHS_FOR_CERTAINTY = 20;

    static UnmarkedLevels in(Path flow, Instruments instruments) throws IOException {
        if (instruments.hasAssets() || !Files.isRegularFile(flow)) {
            return NO;
        }
        try (FlowReader reader = FlowReader.open(flow, instruments)) {
            reader.warnTo(warning -> {});
            return Arrays.asList(reader.columns()).contains(FlowColumn.TIF) ? in(reader) : NO;
        }
    }

    private static UnmarkedLevels in(FlowReader reader) {
        Map<Integer, RecordedLevels> books = new HashMap<>();
        FlowRow row = new FlowRow();
        long orders = 0;
        int growths = 0;
        while (growths < GROWTHS_FOR_CERTAINTY && reader.rowsRead() < MAX_ROWS && read(reader, row)) {
            if (row.phase == TradingPhase.CONTINUOUS) {
                continue;
            }
            boolean isNew = row.action == FlowAction.NEW && !RecordedLevels.isTrade(row);
            orders += isNew ? 1 : 0;
            growths += row.action == FlowAction.REPLACE ? 1 : 0;
            if (books.computeIfAbsent(row.instrument, index -> new RecordedLevels())
                                    .apply(row)
                            == null
                    || isNew && row.clOrdId != orders
                    || RecordedLevels.isTrade(row) && row.clOrdId < ImportedMarket.FIRST_AGGRESSOR_ID) {
                return NO;
            }
        }
        return growths == 0 ? POSSIBLE : growths < GROWTHS_FOR_CERTAINTY ? LIKELY : CERTAIN;
    }

    /** The player reports a bad row when it gets there. */
    private static boolean read(FlowReader reader, FlowRow row) {
        try {
            return reader.read(row);
        } catch (FlowFormatException e) {
            return false;
        }
    }
}
