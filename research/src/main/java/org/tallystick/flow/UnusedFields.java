package org.tallystick.flow;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Warns of fields that are filled in although their row's action does not use them, once for each action and column. */
final class UnusedFields {
    private static final List<String> OF_ALL = List.of("time_ns", "action", "symbol");
    private static final List<String> OF_AN_ORDER = List.of("account", "cl_ord_id", "cl_ord_text", "side");

    private final CsvRows rows;
    private final List<String> headers;
    private final Set<String> told = new HashSet<>();

    /** By action: the file's columns that it does not use, and that no warning has named. */
    private final int[][] watched;

    private Consumer<String> warnings = text -> {};

    UnusedFields(CsvRows rows, List<String> headers) {
        this.rows = rows;
        this.headers = headers;
        int[] present = IntStream.range(0, headers.size())
                .filter(column -> rows.has(column) && !OF_ALL.contains(headers.get(column)))
                .toArray();
        watched = Stream.of(FlowAction.values())
                .map(action -> IntStream.of(present)
                        .filter(column -> !isExpected(action, column))
                        .toArray())
                .toArray(int[][]::new);
    }

    /** A cancel may repeat what describes its order. But with a quantity it may be meant as a partial one. */
    private boolean isExpected(FlowAction action, int column) {
        String name = headers.get(column);
        boolean isOfOrders = column < FlowColumn.values().length;
        return switch (action) {
            case CANCEL -> isOfOrders && !"qty".equals(name);
            case REPLACE ->
                OF_AN_ORDER.contains(name)
                        || List.of("price", "stop_price", "qty").contains(name);
            case MASS_CANCEL -> "account".equals(name);
            case PHASE -> "type".equals(name);
            case UNCROSS -> "price".equals(name);
            default -> isOfOrders;
        };
    }

    void warnTo(Consumer<String> receiver) {
        warnings = receiver;
    }

    /** Checks the present row, which has one of the actions {@link FlowAction#NAMED}. */
    void check(FlowAction action) {
        for (int column : watched[action.ordinal()]) {
            if (!rows.isMissing(column)) {
                tell(action.name(), column);
                watched[action.ordinal()] = IntStream.of(watched[action.ordinal()])
                        .filter(other -> other != column)
                        .toArray();
            }
        }
    }

    void tell(String action, int column) {
        String field = action + " " + headers.get(column);
        if (told.add(field)) {
            String advice = switch (field) {
                case "CANCEL qty" -> "; REDUCE cancels a part of an order";
                case "MASS_CANCEL side" -> "; CANCEL_ALL cancels one side";
                default -> "";
            };
            warnings.accept(
                    rows.rowFault("column " + headers.get(column) + " is ignored in " + action + " rows" + advice)
                            .getMessage());
        }
    }
}
