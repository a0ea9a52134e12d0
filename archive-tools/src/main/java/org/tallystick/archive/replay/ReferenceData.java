package org.tallystick.archive.replay;

import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.types.CauseKind;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.engine.TradingVenue;
import org.tallystick.engine.Transaction;
import org.tallystick.engine.event.FrameEncoder;
import org.tallystick.engine.ledger.Ledger;
import org.tallystick.engine.market.Instrument;

/** The participants, accounts, sessions, instruments and assets of an engine. */
public final class ReferenceData {
    private ReferenceData() {}

    /** Gives the events that would define all of them, each valid during the call; their numbers and times mean nothing. */
    public static void of(ExchangeEngine engine, Consumer<EventFrame> events) {
        encode(engine, events, encoder -> define(engine, encoder));
    }

    /** In the same way, gives an {@code OrderAccepted} for each live order of the cleared instruments, as it stands. */
    public static void clearedOrders(ExchangeEngine engine, Consumer<EventFrame> events) {
        encode(
                engine,
                events,
                encoder -> instruments(engine).stream()
                        .filter(instrument -> instrument.cleared() != null)
                        .forEach(instrument ->
                                engine.venue().exchange().forEachOrder(instrument, encoder::orderAccepted)));
    }

    private static void encode(ExchangeEngine engine, Consumer<EventFrame> events, Consumer<FrameEncoder> writing) {
        EventFrame frame = new EventFrame();
        FrameEncoder encoder = new FrameEncoder(
                (buffer, offset, length) -> {
                    frame.wrap(buffer, offset, length);
                    while (frame.next()) {
                        events.accept(frame);
                    }
                },
                engine.orders());
        Transaction transaction = new Transaction();
        transaction.begin(CauseKind.COMMAND, 0, 0, 0);
        encoder.begin(transaction);
        writing.accept(encoder);
        encoder.end();
    }

    private static void define(ExchangeEngine engine, FrameEncoder encoder) {
        TradingVenue venue = engine.venue();
        if (engine.hasGenesis()) {
            encoder.genesisApplied(venue.genesis());
        }
        for (int id = 1; id <= venue.participants().lastId(); id++) {
            if (venue.participants().get(id) != null) {
                encoder.participantDefined(venue.participants().get(id));
            }
        }
        for (int id = 1; id <= venue.accounts().lastId(); id++) {
            if (venue.accounts().get(id) != null) {
                encoder.accountDefined(venue.accounts().get(id));
            }
        }
        venue.sessions().all().forEach(encoder::sessionCreated);
        instruments(engine).forEach(encoder::instrumentDefined);
        Ledger ledger = venue.exchange().clearing().ledger();
        ledger.assets().values().forEach(encoder::assetDefined);
        ledger.instruments().values().forEach(encoder::clearingSet);
    }

    public static List<Instrument> instruments(ExchangeEngine engine) {
        var instruments = engine.venue().exchange().instruments();
        return IntStream.rangeClosed(1, instruments.highestId())
                .mapToObj(instruments::get)
                .filter(Objects::nonNull)
                .toList();
    }

    public static Names names(ExchangeEngine engine) {
        Names names = new Names();
        of(engine, event -> names.learn(event.templateId(), event.buffer(), event.offset()));
        return names;
    }
}
