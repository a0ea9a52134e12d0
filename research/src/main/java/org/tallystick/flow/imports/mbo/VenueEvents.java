package org.tallystick.flow.imports.mbo;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.flow.imports.ImportedMarket;

/**
 * Gathers the messages of each instrument into the venue's events, and maps an event when it is whole. Most messages are
 * mapped at once: only a trade or a crossing order needs the rest of its event.
 */
public final class VenueEvents {
    /** An event whose last flag is lost ends after this time. */
    private static final long LONGEST_EVENT_NS = TimeUnit.SECONDS.toNanos(1);

    private static final int MAX_WAITING_MESSAGES = 1 << 18;
    private static final int MAX_OPEN_EVENTS = 1 << 10;

    private final ImportedMarket market;
    private final List<VenueBook> books = new ArrayList<>();
    /** The oldest first. */
    private final Map<VenueBook, VenueEvent> open = new LinkedHashMap<>();

    private int waitingMessages;
    /** Until a file shows the flag, an event is what has one time. */
    private boolean hasLastFlags;

    private long timeNs;

    public VenueEvents(ImportedMarket market) {
        this.market = market;
    }

    /** Moves on to the time of the next record, and maps the events that are over by then. */
    public void at(long nextNs) {
        if (nextNs != timeNs && !open.isEmpty()) {
            Iterator<Map.Entry<VenueBook, VenueEvent>> events = open.entrySet().iterator();
            while (events.hasNext()) {
                Map.Entry<VenueBook, VenueEvent> event = events.next();
                VenueEvent messages = event.getValue();
                if (!hasLastFlags
                        || messages.hasLastFlag
                        || Math.abs(nextNs - messages.last().timeNs) >= LONGEST_EVENT_NS) {
                    map(event.getKey(), messages);
                    events.remove();
                }
            }
        }
        timeNs = nextNs;
        market.at(nextNs);
    }

    /** Takes the next message of an instrument, which is counted when it is mapped. */
    public void add(int instrument, OrderMessage message, boolean isLast) {
        VenueBook book = book(instrument);
        VenueEvent event = open.isEmpty() ? null : open.get(book);
        hasLastFlags |= isLast;
        if (event == null) {
            if (!message.isTradeOrFill() && !book.wouldTrade(message)) {
                book.done(message, book.change(message));
                book.resumeIfDue(timeNs);
                return;
            }
            event = new VenueEvent();
            open.put(book, event);
        }
        event.add(message);
        waitingMessages++;
        event.hasLastFlag = false;
        if (isLast) {
            onLastFlag(instrument);
        }
        while (waitingMessages > MAX_WAITING_MESSAGES || open.size() > MAX_OPEN_EVENTS) {
            end(open.keySet().iterator().next().instrument);
        }
    }

    /**
     * Takes the flag that ends an event. After a fill, the changes of the book must still come, and an auction may be
     * published as several events. Then the event ends with its time.
     */
    public void onLastFlag(int instrument) {
        hasLastFlags = true;
        VenueBook book = book(instrument);
        VenueEvent event = open.get(book);
        if (event != null) {
            event.hasLastFlag = true;
            if (!event.last().isTradeOrFill() && !book.orders.isCrossed()) {
                end(instrument);
            }
        }
    }

    /** Maps what an instrument has of an event. */
    public void end(int instrument) {
        VenueBook book = book(instrument);
        VenueEvent event = open.remove(book);
        if (event != null) {
            map(book, event);
            market.at(timeNs);
        }
    }

    /** Maps all that is left at the end of the file. */
    public void end() {
        open.forEach(this::map);
        open.clear();
    }

    /** Takes a recorded trading status. */
    public void status(int instrument, TradingPhase phase) {
        end(instrument);
        book(instrument).status(phase);
    }

    private void map(VenueBook book, VenueEvent event) {
        waitingMessages -= event.size();
        new EventMapper(book, event).map();
    }

    private VenueBook book(int instrument) {
        while (books.size() <= instrument) {
            books.add(new VenueBook(market, books.size()));
        }
        return books.get(instrument);
    }
}
