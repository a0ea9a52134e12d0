package org.tallystick.simulation.readers;

import java.util.Set;
import org.tallystick.client.market.AccountPosition;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.ReaderState;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.WireField;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.engine.TradingVenue;
import org.tallystick.simulation.record.Promise;

/** A reader's state names only what is live, and grows only as the engine's does. */
final class StateAge {
    private static final Promise LIVE = Promise.READER_STATE_FOLLOWS_LIVE;

    /** A reader keeps the last trades of a book and the first of an order, and the names of the sessions removed last. */
    private static final int BOOK_BYTES = 8 << 10;

    private static final int ORDER_BYTES = 2 << 10;
    private static final int REMOVED_SESSION_BYTES = 100;

    private static final Set<String> IDS = Set.of("instrumentId", "accountId", "participantId");

    private StateAge() {}

    static void check(ReaderState state, ExchangeEngine engine, long removedSessions) {
        TradingVenue venue = engine.venue();
        state.kept().replay((seq, topic, templateId, buffer, offset, length) -> {
            WireMessage event = WireSchema.events().message(templateId);
            for (WireField field : event.fields()) {
                if (IDS.contains(field.name())) {
                    int id = (int) field.number(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH);
                    LIVE.require(
                            id <= 0 || isLive(venue, field.kind(), id),
                            () -> "it keeps " + event.name() + " with the ended " + field.name() + " " + id);
                }
            }
        });
        MarketFeed feed = state.feed();
        for (AccountPosition each : feed.positions().all()) {
            LIVE.require(
                    (each.accountId() == Contract.HOUSE || venue.accounts().has(each.accountId()))
                            && !each.book().isDelisted(),
                    () -> "it keeps " + each);
        }
        long[] most = {
            REMOVED_SESSION_BYTES * Math.min(removedSessions, 2 * Names.MOST_REMOVED_SESSIONS)
                    + (long) BOOK_BYTES * feed.market().books().size()
                    + ORDER_BYTES * feed.market().openOrders()
        };
        engine.writeSnapshot((buffer, offset, length) -> {
            most[0] += length;
        });
        int bytes = state.save().length;
        LIVE.require(bytes <= most[0], () -> "it has " + bytes + " bytes, and what is live explains " + most[0]);
    }

    private static boolean isLive(TradingVenue venue, FieldKind kind, int id) {
        return switch (kind) {
            case ACCOUNT -> venue.accounts().has(id);
            case PARTICIPANT -> venue.participants().get(id) != null;
            default -> venue.exchange().instruments().get(id) != null;
        };
    }
}
