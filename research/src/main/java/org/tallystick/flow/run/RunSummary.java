package org.tallystick.flow.run;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.Map;
import org.HdrHistogram.Histogram;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.flow.FlowAction;
import org.tallystick.flow.report.Liquidations;

/** The figures of a run; {@code summary.json} has them under these names, without a log if the engine ran alone. */
public record RunSummary(
        String mode,
        long rows,
        Map<FlowAction, Long> commands,
        long accepted,
        long rejected,
        Map<RejectReason, Long> rejectedByReason,
        long trades,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) long bustedTrades,
        Map<String, Traded> symbols,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Liquidations> liquidations,
        long openOrders,
        String marketHash,
        String stateHash,
        long wallNs,
        long commandsPerSecond,
        @JsonIgnore long endNs,
        @JsonUnwrapped Log log) {

    /** Number of the last event of the flow, which went through a log. */
    public long lastEventSeq() {
        return log.lastEventSeq;
    }

    /** What a symbol traded; quantity and notional are decimal text, since they may need more than 64 bits. */
    public record Traded(long trades, String quantity, String notional) {}

    /**
     * The figures of a run through a log; a rate of 0 is as fast as it went. Earlier flows are null for the first
     * one.
     */
    public record Log(
            String durability,
            long ratePerSecond,
            @JsonIgnore Histogram roundTripsNs,
            @JsonIgnore long lastEventSeq,
            @JsonUnwrapped Earlier earlier) {

        /** Number and percentiles of the round trips. */
        @JsonProperty("latency_ns")
        public Map<String, Long> latencyNs() {
            Map<String, Long> latency = new LinkedHashMap<>();
            latency.put("count", roundTripsNs.getTotalCount());
            for (double percentile : new double[] {50, 90, 99, 99.9, 99.99}) {
                String name =
                        BigDecimal.valueOf(percentile).stripTrailingZeros().toPlainString();
                latency.put("p" + name, roundTripsNs.getValueAtPercentile(percentile));
            }
            latency.put("max", roundTripsNs.getMaxValue());
            return latency;
        }
    }

    /**
     * What a flow found in an exchange that had run others, and the whole days by which its rows came later than it
     * says.
     */
    public record Earlier(
            String participant,
            @JsonProperty("earlier_open_orders") long openOrders,
            long timeShiftNs) {}
}
