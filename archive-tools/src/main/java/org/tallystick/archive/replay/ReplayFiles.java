package org.tallystick.archive.replay;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.base.AtomicFile;
import org.tallystick.base.OwnerOnly;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.events.AssetDefinedDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.SessionCreatedDecoder;
import org.tallystick.codecs.events.TradeBustedDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.schema.CsvText;
import org.tallystick.codecs.schema.Name;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.node.storage.WholeFile;

/** The files of a replay: trades, busts and the final book in the format of a flow run, the events if wanted, and the summary. */
final class ReplayFiles implements Closeable {
    private static final long COUNTER_MASK = (1L << 51) - 1;

    private final Path folder;
    private final ExchangeEngine engine;
    private final AtomicFile book;
    private final Lines trades;
    private final Lines events;
    private final List<Lines> opened = new ArrayList<>();
    private final FrameLines lines = new FrameLines();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final TradeDecoder trade = new TradeDecoder();
    private final TradeBustedDecoder bust = new TradeBustedDecoder();

    /** Null until a trade is busted. */
    private Lines busts;

    private boolean hasAssets;

    /** The engine is in the state before the first frame. */
    ReplayFiles(Path folder, ExchangeEngine engine, boolean hasEvents) throws IOException {
        this.folder = folder;
        this.engine = engine;
        book = AtomicFile.of(OwnerOnly.createDirectory(folder).resolve("book.csv"), ".part");
        for (String earlier : List.of("trades.csv", "busts.csv", "book.csv", "events.txt", "summary.json")) {
            Files.deleteIfExists(folder.resolve(earlier));
        }
        trades = new Lines("trades.csv");
        trades.add("seq,time_ns,symbol,price,qty,buy_cl_ord_id,sell_cl_ord_id,aggressor");
        events = hasEvents ? new Lines("events.txt") : null;
        lines.learn(engine);
        if (!engine.venue().exchange().clearing().ledger().assets().isEmpty()) {
            addColumnsOfMoney();
        }
    }

    /** As in a flow run, the trades of an exchange with assets have accounts and fees. Those before the first asset have none. */
    private void addColumnsOfMoney() {
        if (!hasAssets) {
            hasAssets = true;
            trades.addColumns(",buy_account,sell_account,buy_fee,sell_fee");
        }
    }

    private String moneyOfTrade() {
        if (!hasAssets) {
            return "";
        }
        boolean hasFees = trade.buyFee() != TradeDecoder.buyFeeNullValue();
        Name asset = lines.names.asset(trade.instrumentId());
        return ','
                + CsvText.field(lines.names.accountName(trade.buy().accountId()))
                + ','
                + CsvText.field(lines.names.accountName(trade.sell().accountId()))
                + (asset.text() == null
                        ? ",,"
                        : ','
                                + asset.quantity(hasFees ? trade.buyFee() : 0)
                                + ','
                                + asset.quantity(hasFees ? trade.sellFee() : 0));
    }

    void onEvent(EventFrame frame) {
        if (frame.templateId() != SessionCreatedDecoder.TEMPLATE_ID) {
            lines.learn(frame);
        }
        if (frame.templateId() == AssetDefinedDecoder.TEMPLATE_ID) {
            addColumnsOfMoney();
        } else if (frame.templateId() == TradeDecoder.TEMPLATE_ID) {
            onTrade(frame);
        } else if (frame.templateId() == TradeBustedDecoder.TEMPLATE_ID) {
            onBust(frame);
        }
        if (events != null) {
            events.add(frame.seq() + " " + lines.event(frame));
        }
    }

    private void onTrade(EventFrame frame) {
        trade.wrapAndApplyHeader(frame.buffer(), frame.offset(), header);
        Name instrument = lines.names.instrument(trade.instrumentId());
        trades.add(
                trade.tradeId() & COUNTER_MASK,
                frame.header().engineTime(),
                CsvText.field(instrument.text()),
                DecimalText.toString(trade.price(), instrument.priceDecimals()),
                DecimalText.toString(trade.quantity(), instrument.qtyDecimals()),
                trade.buy().clOrdId(),
                trade.sell().clOrdId(),
                trade.aggressor().name().charAt(0) + moneyOfTrade());
    }

    private void onBust(EventFrame frame) {
        if (busts == null) {
            try {
                busts = new Lines("busts.csv");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            busts.add("seq,time_ns,symbol,price,qty,buy_cl_ord_id,sell_cl_ord_id");
        }
        bust.wrap(frame.buffer(), frame.block(), frame.blockLength(), TradeBustedDecoder.SCHEMA_VERSION);
        Name instrument = lines.names.instrument(bust.instrumentId());
        busts.add(
                bust.tradeId() & COUNTER_MASK,
                frame.header().engineTime(),
                CsvText.field(instrument.text()),
                DecimalText.toString(bust.price(), instrument.priceDecimals()),
                DecimalText.toString(bust.quantity(), instrument.qtyDecimals()),
                bust.buyClOrdId(),
                bust.sellClOrdId());
    }

    /** Writes the book and the summary, and gives the files their names. */
    void complete(String summary) throws IOException {
        for (Lines each : opened) {
            each.complete();
        }
        BookCsv.write(engine, List.of(), book.draft());
        book.commit();
        WholeFile.write(folder.resolve("summary.json"), summary + "\n");
    }

    @Override
    public void close() throws IOException {
        book.close();
        for (Lines each : opened) {
            each.close();
        }
    }

    /** A file of lines, which has another name until it is complete. */
    private final class Lines implements Closeable {
        private final AtomicFile file;
        private BufferedWriter out;

        private Lines(String name) throws IOException {
            file = AtomicFile.of(folder.resolve(name), ".part");
            out = open();
            opened.add(this);
        }

        private BufferedWriter open() throws IOException {
            return new BufferedWriter(new OutputStreamWriter(
                    Files.newOutputStream(OwnerOnly.claimFile(file.draft())), StandardCharsets.US_ASCII));
        }

        /** Writes the lines so far anew, with more columns. */
        private void addColumns(String heading) {
            try {
                out.close();
                Path narrow = folder.resolve("trades.csv.narrow.part");
                AtomicFile.rename(file.draft(), narrow);
                out = open();
                try (BufferedReader in = Files.newBufferedReader(narrow, StandardCharsets.US_ASCII)) {
                    String empty = heading.replaceAll("[^,]", "");
                    add(in.readLine() + heading);
                    in.lines().forEach(line -> add(line + empty));
                } finally {
                    Files.delete(narrow);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private void add(Object... fields) {
            try {
                for (int i = 0; i < fields.length; i++) {
                    out.write(i == 0 ? "" : ",");
                    out.write(fields[i].toString());
                }
                out.write('\n');
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private void complete() throws IOException {
            out.close();
            file.commit();
        }

        @Override
        public void close() throws IOException {
            out.close();
            file.close();
        }
    }
}
