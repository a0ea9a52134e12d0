package org.tallystick.flow.imports.china;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.tallystick.flow.CsvRows;
import org.tallystick.flow.imports.FlowImport.Verification;
import org.tallystick.flow.run.EngineRunner;
import org.tallystick.flow.run.FlowRun;

/**
 * Runs an imported flow through the engine, and compares its trades, those of auctions included, with the recorded ones. A
 * trade is reproduced if the engine makes one between the same orders, at the same price and quantity, by the same row of
 * the flow or one of the same time.
 */
final class TradeVerifier {
    /** Columns of the file of recorded trades, which the engine's file has, too. Both are in the order of the flow. */
    static final List<String> COLUMNS = List.of("time_ns", "symbol", "price", "qty", "buy_cl_ord_id", "sell_cl_ord_id");

    private static final int TIME = 0;

    private final FlowRun run;
    private final Path recordedTrades;
    private final FlowRun.Listener listener;

    private long count;
    private long reproduced;
    private long different;
    private long missing;
    private long otherTrades;
    private String firstDifference;

    TradeVerifier(FlowRun run, Path recordedTrades, FlowRun.Listener listener) {
        this.run = run;
        this.recordedTrades = recordedTrades;
        this.listener = listener;
    }

    Verification verify() throws IOException {
        long rejected = new EngineRunner(run, listener).run().rejected();
        try (CsvRows recorded = CsvRows.open(recordedTrades);
                CsvRows made = CsvRows.open(run.out().resolve("trades.csv"))) {
            recorded.readHeader(COLUMNS, COLUMNS);
            made.readHeaderWith(COLUMNS, COLUMNS);
            boolean isRecorded = recorded.next();
            boolean isMade = made.next();
            while (isRecorded || isMade) {
                long time = Math.min(
                        isRecorded ? recorded.wholeNumber(TIME) : Long.MAX_VALUE,
                        isMade ? made.wholeNumber(TIME) : Long.MAX_VALUE);
                // How often each trade was recorded at this time, less how often it was made.
                Map<String, Integer> balance = new LinkedHashMap<>();
                for (; isRecorded && recorded.wholeNumber(TIME) == time; isRecorded = recorded.next()) {
                    balance.merge(text(recorded), 1, Integer::sum);
                    count++;
                }
                for (; isMade && made.wholeNumber(TIME) == time; isMade = made.next()) {
                    balance.merge(text(made), -1, Integer::sum);
                }
                judge(balance);
            }
        }
        reproduced = count - different - missing;
        return new Verification(count, reproduced, different, missing, otherTrades, rejected, firstDifference);
    }

    /** A recorded and a made trade that are left over are one that went otherwise. */
    private void judge(Map<String, Integer> balance) {
        long notMade = 0;
        long notRecorded = 0;
        for (Map.Entry<String, Integer> trade : balance.entrySet()) {
            notMade += Math.max(0, trade.getValue());
            notRecorded += Math.max(0, -trade.getValue());
            if (trade.getValue() != 0 && firstDifference == null) {
                firstDifference = (trade.getValue() > 0 ? "recorded, but not made: " : "made, but not recorded: ")
                        + trade.getKey();
            }
        }
        long pairs = Math.min(notMade, notRecorded);
        different += pairs;
        missing += notMade - pairs;
        otherTrades += notRecorded - pairs;
    }

    private static String text(CsvRows trade) {
        return trade.userText(1) + ", " + trade.text(3) + " at " + trade.text(2) + " between orders " + trade.text(4)
                + " and " + trade.text(5);
    }
}
