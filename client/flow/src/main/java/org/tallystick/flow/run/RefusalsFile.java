package org.tallystick.flow.run;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.tallystick.client.EventText;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.flow.CsvFile;

/** Writes {@code refusals.csv}: each refusal with its row, its reason and its figures. */
final class RefusalsFile implements AutoCloseable {
    static final String NAME = "refusals.csv";

    private static final int FIRST = 5;

    private final CsvFile csv;
    private final EventText text = new EventText();
    private final List<String> first = new ArrayList<>();

    RefusalsFile(Path folder) throws IOException {
        csv = new CsvFile(folder.resolve(NAME), "row,reason,detail");
    }

    /** Learns the symbols, the decimals and the names. */
    void learn(int templateId, DirectBuffer buffer, int offset) {
        if (Names.isDefinition(templateId)) {
            text.event(templateId, buffer, offset);
        }
    }

    /** The line of an event that refuses an order. */
    String line(int templateId, DirectBuffer buffer, int offset) {
        return text.event(templateId, buffer, offset);
    }

    void addUnsent(AskedRow row) {
        add(row.row(), row.refusal().reason(), row.text());
    }

    void add(long row, RejectReason reason, String detail) {
        csv.number(row)
                .text(reason.name())
                .userText(detail.replaceAll("[^ -~]", "?"))
                .endRow();
        if (first.size() < FIRST) {
            first.add("row " + row + ", " + reason + ": " + detail);
        }
    }

    /** The first refusals, for people. */
    List<String> first() {
        return first;
    }

    @Override
    public void close() throws IOException {
        csv.close();
    }
}
