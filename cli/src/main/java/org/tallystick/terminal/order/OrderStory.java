package org.tallystick.terminal.order;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.ReportFormatter;
import org.tallystick.terminal.desk.TerminalSession;

/** Reports of one order, oldest first, told together. Fills of the busted trades are marked. */
record OrderStory(List<ReportFormatter> reports, Set<Long> bustedTrades) {
    private static final int MOST_STEPS = 20;
    private static final int EXTRA_DECIMALS = 4;

    /** A story for each order, in the order of their first reports. */
    static List<OrderStory> of(TerminalSession desk, List<ExecutionReportDecoder> reports, Set<Long> bustedTrades) {
        Map<Object, List<ReportFormatter>> byOrder = new LinkedHashMap<>();
        for (ExecutionReportDecoder report : reports) {
            Object order = report.execType() == ExecType.REJECTED ? report : report.orderId();
            byOrder.computeIfAbsent(order, id -> new ArrayList<>()).add(new ReportFormatter(desk, report));
        }
        return byOrder.values().stream()
                .map(own -> new OrderStory(own, bustedTrades))
                .toList();
    }

    ReportFormatter last() {
        return reports.get(reports.size() - 1);
    }

    String text() {
        StringJoiner text = new StringJoiner("\n  ").add(last().title());
        List<String> steps = reports.stream()
                .map(each -> isBusted(each) ? each.step() + ", busted" : each.step())
                .filter(Objects::nonNull)
                .toList();
        steps.stream().limit(MOST_STEPS).forEach(text::add);
        if (steps.size() > MOST_STEPS) {
            text.add("and " + (steps.size() - MOST_STEPS) + " more");
        }
        BigDecimal average = fills().size() > 1 ? averagePrice() : null;
        text.add(last().state() + (average == null ? "" : " at " + average.toPlainString() + " on average"));
        String why = last().why();
        return (why == null ? text : text.add(why)).toString();
    }

    JsonFields json() {
        return last().json()
                .optional("why", last().why())
                .optional("averagePrice", averagePrice())
                .each("fills", fills(), each -> each.fill().optional("busted", isBusted(each) ? true : null));
    }

    private boolean isBusted(ReportFormatter report) {
        return bustedTrades.contains(report.report().tradeId());
    }

    private List<ReportFormatter> fills() {
        return reports.stream()
                .filter(each -> each.report().execType() == ExecType.TRADE)
                .toList();
    }

    /** Null unless the story has all fills of the order. */
    private BigDecimal averagePrice() {
        int decimals = last().instrument().priceDecimals();
        BigDecimal value = BigDecimal.ZERO;
        long quantity = 0;
        for (ReportFormatter fill : fills()) {
            value = value.add(BigDecimal.valueOf(fill.report().lastPx(), decimals)
                    .multiply(BigDecimal.valueOf(fill.report().lastQty())));
            quantity += fill.report().lastQty();
        }
        if (quantity == 0 || quantity != last().report().cumQty()) {
            return null;
        }
        BigDecimal average = value.divide(
                        BigDecimal.valueOf(quantity), decimals + EXTRA_DECIMALS, RoundingMode.HALF_EVEN)
                .stripTrailingZeros();
        return average.setScale(Math.max(decimals, average.scale()));
    }
}
