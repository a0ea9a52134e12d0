package org.tallystick.flow.imports;

import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Objects;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.flow.run.FlowRun;

/**
 * Reads LOBSTER message files, of one instrument. With the orderbook file, orders that came or went where no message tells
 * of them are in the flow, too.
 */
public final class LobsterImporter extends Importer {
    /** Decimals of a price: a price is in ten-thousandths of a dollar. */
    public static final int PRICE_DECIMALS = 4;

    /** Index of the only instrument. */
    static final int INSTRUMENT = 0;

    private final Path messages;
    private final Path orderbook;
    private final String symbol;
    private final long midnightNs;

    /** Prepares to read a message file; without an orderbook file, which is null then, the book begins empty. */
    public LobsterImporter(Path messages, Path orderbook, String symbol, LocalDate date, ZoneId zone) {
        this.messages = Objects.requireNonNull(messages);
        this.orderbook = orderbook;
        this.symbol = checkSymbol(symbol);
        this.midnightNs = midnightNs(date, zone);
    }

    @Override
    protected void read(ImportedMarket market, FlowRun.Listener progress) throws IOException {
        market.defineStock(symbol, PRICE_DECIMALS);
        try (LobsterMessages message = new LobsterMessages(messages);
                LobsterBook book = orderbook == null ? null : new LobsterBook(market, messages, sideFile(orderbook))) {
            while (message.next()) {
                market.at(midnightNs + message.timeNs);
                if (message.count() == 1) {
                    market.phase(INSTRUMENT, TradingPhase.CONTINUOUS);
                }
                if (book != null) {
                    book.before(message);
                }
                market.counts.message('0' + message.type, apply(market, message));
                if (book != null) {
                    book.after(message);
                }
                report(progress, message.rows);
            }
            message.addPassedOver(market.counts);
            if (message.count() == 0) {
                throw message.rows.fault("no message in it");
            }
            if (book != null) {
                book.finish();
            }
        }
    }

    private static Outcome apply(ImportedMarket market, LobsterMessages message) {
        long id = message.orderId;
        return switch (message.type) {
            case LobsterMessages.NEW -> market.add(INSTRUMENT, id, message.side, message.price, message.size);
            case LobsterMessages.PARTIAL_CANCEL -> market.reduce(INSTRUMENT, id, message.size);
            case LobsterMessages.DELETE -> market.cancel(INSTRUMENT, id);
            case LobsterMessages.EXECUTION -> market.execute(INSTRUMENT, id, message.price, message.size);
            case LobsterMessages.HIDDEN_EXECUTION -> Outcome.HIDDEN;
            case LobsterMessages.CROSS -> Outcome.CROSS;
            default -> {
                market.phase(INSTRUMENT, phase(message.price));
                yield Outcome.MAPPED;
            }
        };
    }

    private static TradingPhase phase(long price) {
        if (price < 0) {
            return TradingPhase.HALTED;
        }
        return price == 0 ? TradingPhase.PRE_OPEN : TradingPhase.CONTINUOUS;
    }
}
