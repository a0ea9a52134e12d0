package org.tallystick.archive.replay;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import org.tallystick.base.OwnerOnly;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.schema.CsvText;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.Standing;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.market.Instrument;

/** Writes the resting orders of an engine in the form of a flow run's {@code book.csv}. */
public final class BookCsv {
    private BookCsv() {}

    /** Writes the books of some instruments by symbol, of all if none is named: bids, then asks, each by priority. */
    public static void write(ExchangeEngine engine, List<String> symbols, Path file) {
        try (PrintWriter csv =
                new PrintWriter(Files.newBufferedWriter(OwnerOnly.claimFile(file), StandardCharsets.US_ASCII))) {
            csv.print("symbol,side,price,cl_ord_id,open_qty,displayed_qty\n");
            ReferenceData.instruments(engine).stream()
                    .filter(each -> symbols.isEmpty()
                            || symbols.contains(each.symbol())
                            || symbols.contains(FieldKind.INSTRUMENT.label() + each.id()))
                    .sorted(Comparator.comparing(Instrument::symbol))
                    .forEach(each -> engine.venue()
                            .exchange()
                            .forEachOrder(each, order -> csv.print(row(engine.orders(), each, order))));
            if (csv.checkError()) {
                throw new IOException("cannot write " + file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String row(Orders orders, Instrument instrument, int order) {
        if (orders.terms().standing(order) != Standing.ACTIVE) {
            return "";
        }
        int priceDecimals = instrument.definition().priceDecimals();
        int qtyDecimals = instrument.definition().qtyDecimals();
        return String.join(
                        ",",
                        CsvText.field(instrument.symbol()),
                        orders.side(order) == Side.BUY ? "B" : "S",
                        DecimalText.toString(orders.price(order), priceDecimals),
                        Long.toString(orders.clOrdId(order)),
                        DecimalText.toString(orders.leavesQty(order), qtyDecimals),
                        DecimalText.toString(orders.terms().displayedQty(order), qtyDecimals))
                + '\n';
    }
}
