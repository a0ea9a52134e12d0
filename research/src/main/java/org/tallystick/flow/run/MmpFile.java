package org.tallystick.flow.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.tallystick.client.market.MarketReplica;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.events.MmpTriggeredDecoder;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.flow.CsvFile;
import org.tallystick.flow.FlowRow;

/** Writes {@code mmp.csv}: each trigger of a market maker protection. The file begins with the first. */
final class MmpFile implements AutoCloseable {
    static final String NAME = "mmp.csv";

    private final Path folder;
    private final MarketReplica market;
    private CsvFile csv;

    MmpFile(Path folder, MarketReplica market) {
        this.folder = folder;
        this.market = market;
    }

    void add(long row, long timeNs, MmpTriggeredDecoder event) {
        if (csv == null) {
            try {
                csv = new CsvFile(
                        folder.resolve(NAME), "row,time_ns,account,symbol,mmp_group,limit,bought,sold,frozen_until");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        csv.number(row)
                .number(timeNs)
                .userText(market.accountName(event.accountId()))
                .userText(
                        event.instrumentId() > 0
                                ? market.book(event.instrumentId()).symbol()
                                : "")
                .userText(event.mmpGroup())
                .text(event.mmpLimit().name())
                .text(DecimalText.toShortString(event.boughtQty(), FieldKind.DECIMALS))
                .text(DecimalText.toShortString(event.soldQty(), FieldKind.DECIMALS))
                .text(event.frozenUntil() == FlowRow.ABSENT ? "" : Long.toString(event.frozenUntil()))
                .endRow();
    }

    @Override
    public void close() throws IOException {
        if (csv != null) {
            csv.close();
        }
    }
}
