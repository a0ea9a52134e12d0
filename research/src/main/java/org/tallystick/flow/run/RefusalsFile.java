package org.tallystick.flow.run;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.agrona.DirectBuffer;
import org.tallystick.client.EventText;
import org.tallystick.codecs.schema.DataDictionary;
import org.tallystick.codecs.schema.FieldDefinition;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.Reasons;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.RejectReason;

/** Writes {@code refusals.csv}: each rejection with its row, its reason and its figures. */
final class RefusalsFile implements AutoCloseable {
    static final String NAME = "refusals.csv";

    private static final int FIRST = 10;
    private static final Pattern UNPRINTABLE = Pattern.compile("[^ -~]");

    private final FlowRun.Listener listener;
    private final EventText text = new EventText();
    private final List<FlowRun.Refusal> first = new ArrayList<>();
    private final LateCsv csv;

    /** Unless the file is always written, it begins with the first rejection. */
    RefusalsFile(Path folder, boolean isAlwaysWritten, FlowRun.Listener listener) {
        this.listener = listener;
        csv = new LateCsv(folder.resolve(NAME), "row,reason,detail");
        if (isAlwaysWritten) {
            csv.open();
        }
    }

    /** Learns the symbols, the decimals and the names. */
    void learn(int templateId, DirectBuffer buffer, int offset) {
        if (Names.isDefinition(templateId) || Names.isChange(templateId)) {
            text.event(templateId, buffer, offset);
        }
    }

    /** The line of an event that rejects an order. */
    String line(int templateId, DirectBuffer buffer, int offset) {
        return text.event(templateId, buffer, offset);
    }

    void addUnsent(AskedRow row) {
        write(row.row(), row.refusal().reason(), row.text());
        report(new FlowRun.Refusal(row.row(), row.column(), row.refusal().reason(), row.text(), ""), false);
    }

    /**
     * Adds a rejection by the exchange.
     *
     * @param event name of the event's message
     * @param field that the event names; may be the null value
     */
    void add(long row, RejectReason reason, String detail, String event, OrderField field) {
        String printable = write(row, reason, detail);
        String rule = Reasons.of(event, reason.name()).sentence();
        // A sentence with figures would need the request, and the detail has them already.
        report(
                new FlowRun.Refusal(row, column(field), reason, printable, rule.contains("{") ? "" : rule),
                RejectCauses.dependsOnState(reason, "OrderChangeRejected".equals(event)));
    }

    /** Adds a rejected change of an instrument or a customer, whose detail has the rule. */
    void addChange(long row, RejectReason reason, String detail) {
        // Whether a lot fits depends on the open positions.
        report(
                new FlowRun.Refusal(row, null, reason, write(row, reason, detail), ""),
                reason == RejectReason.QUANTITY_OFF_LOT || RejectCauses.dependsOnState(reason, false));
    }

    private void report(FlowRun.Refusal rejection, boolean dependsOnState) {
        listener.onRejection(rejection, dependsOnState);
        if (first.size() < FIRST) {
            first.add(rejection);
        }
    }

    private static String column(OrderField field) {
        String name = field.name().replace("_", "");
        return DataDictionary.fields().stream()
                .filter(each -> each.name().equalsIgnoreCase(name) && each.flow() != null)
                .map(FieldDefinition::flow)
                .findFirst()
                .orElse(null);
    }

    private String write(long row, RejectReason reason, String detail) {
        String printable = UNPRINTABLE.matcher(detail).replaceAll("?");
        csv.open().number(row).text(reason.name()).userText(printable).endRow();
        return printable;
    }

    void reportFirst() {
        listener.onFirstRefusals(first);
    }

    @Override
    public void close() throws IOException {
        csv.close();
    }
}
