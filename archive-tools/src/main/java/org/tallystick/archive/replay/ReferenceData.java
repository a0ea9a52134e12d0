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
import org.tallystick.engine.market.Instrument;

/** The participants, accounts, sessions and instruments of an engine. */
public final class ReferenceData {
    private ReferenceData() {}

    /** Gives the events that would define all of them, each valid during the call; their numbers and times mean nothing. */
    public static void of(ExchangeEngine engine, Consumer<EventFrame> events) {
        TradingVenue venue = engine.venue();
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
        encoder.end();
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
