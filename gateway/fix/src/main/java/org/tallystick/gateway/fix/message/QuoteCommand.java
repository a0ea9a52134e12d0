package org.tallystick.gateway.fix.message;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.order.QuoteBuilder;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import quickfix.FieldMap;
import quickfix.Group;
import quickfix.Message;
import quickfix.field.BidPx;
import quickfix.field.BidSize;
import quickfix.field.DefBidSize;
import quickfix.field.DefOfferSize;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;
import quickfix.field.NoQuoteEntries;
import quickfix.field.NoQuoteSets;
import quickfix.field.OfferPx;
import quickfix.field.OfferSize;
import quickfix.field.QuoteEntryID;
import quickfix.field.QuoteID;
import quickfix.field.QuoteSetID;

/**
 * The command of a MassQuote, or of a QuoteCancel by symbols. A side that the gateway rejects is left out of it, which cancels
 * the old side and leaves the other entries alone.
 */
public final class QuoteCommand {
    private static final Level NO_SIDE = new Level(FixValues.ABSENT, FixValues.ABSENT);
    private static final Quote WITHDRAWN = new Quote(NO_SIDE, NO_SIDE);
    private static final SideTags BID = new SideTags(Side.BUY, BidPx.FIELD, BidSize.FIELD, DefBidSize.FIELD);
    private static final SideTags OFFER = new SideTags(Side.SELL, OfferPx.FIELD, OfferSize.FIELD, DefOfferSize.FIELD);

    private final ExchangeSession session;
    private final ListedReference reference;
    private final Message request;
    private final boolean isCancel;
    private final int accountId;
    private final String id;
    private final long number;
    private final boolean isMmp;
    private final boolean isKeptOnDisconnect;

    /** By instrument, in the order of the message. */
    private final Map<Integer, Quote> quotes = new LinkedHashMap<>();

    private final QuoteEntries stated = new QuoteEntries();
    private final QuoteNotes quoteNotes;
    private RefusedRequestException firstRefusal;
    private boolean hasUnknownInstrument;

    /** The notes that are still to be sent; null before the first try. */
    private Deque<byte[]> notes;

    private record SideTags(Side side, int price, int size, int defaultSize) {}

    private record Level(long quantity, long price) {}

    private record Quote(Level bid, Level offer) {}

    /** The instrument is null if the entry names none, and the refusal is null if its tags pass. */
    private record Entry(Group fields, Tradable security, RefusedRequestException refusal, QuoteEntries.Entry stated) {}

    /** Throws a {@link RefusedRequestException} for a fault outside the entries, or if none leaves anything to do. */
    QuoteCommand(
            ExchangeSession session, ListedReference reference, QuoteNotes quoteNotes, Message request, int accountId) {
        this.quoteNotes = quoteNotes;
        this.session = session;
        this.reference = reference;
        this.request = request;
        this.accountId = accountId;
        isCancel = MsgType.QUOTE_CANCEL.equals(FixFields.typeOf(request));
        id = FixValues.id(request, QuoteID.FIELD);
        number = FixFields.number(request.getHeader(), MsgSeqNum.FIELD);
        isMmp = MmpMessages.hasFlag(request, FixFields.MMP, reference.names.rules());
        isKeptOnDisconnect = MmpMessages.hasFlag(request, FixFields.KEEP_ON_DISCONNECT, reference.names.rules());
        List<Entry> entries = entries();
        entries.forEach(entry -> read(entry, entries));
        if (quotes.isEmpty()) {
            firstRefusal.quoteGroups = stated.groups(false, true);
            throw firstRefusal;
        }
        if (firstRefusal != null) {
            stated.explain(firstRefusal);
        }
    }

    private List<Entry> entries() {
        TagCheck check = TagCheck.outsideQuotes(request, reference);
        List<Entry> entries = new ArrayList<>();
        List<? extends FieldMap> sets = isCancel ? List.of(request) : request.getGroups(NoQuoteSets.FIELD);
        for (FieldMap set : sets) {
            set.getGroups(NoQuoteEntries.FIELD)
                    .forEach(fields -> entries.add(resolve(set, fields, entries.size() + 1, check)));
        }
        if (entries.isEmpty() || entries.size() > MessageLimits.MAX_QUOTES) {
            throw new RefusedRequestException(
                    RejectReason.BAD_GROUP, "a message has 1 to " + MessageLimits.MAX_QUOTES + " quote entries");
        }
        return entries;
    }

    private Entry resolve(FieldMap set, Group fields, int position, TagCheck check) {
        Tradable security = null;
        RefusedRequestException fault = null;
        try {
            security = reference.security(fields);
            check.requireQuote(set, fields);
        } catch (RefusedRequestException refusal) {
            boolean isUnknown = refusal.reason() == RejectReason.UNKNOWN_INSTRUMENT;
            hasUnknownInstrument |= isUnknown;
            security = isUnknown ? null : security;
            fault = refusal;
        }
        // A QuoteCancel has no ids, which the groups of its acknowledgement need.
        String setId = FixFields.get(set, QuoteSetID.FIELD, "1");
        String entryId = FixFields.get(fields, QuoteEntryID.FIELD, Integer.toString(position));
        return new Entry(
                fields,
                security,
                fault,
                stated.add(setId, entryId, symbolOf(fields), security == null ? 0 : security.id()));
    }

    private void read(Entry entry, List<Entry> all) {
        if (entry.refusal != null) {
            reject(entry, entry.refusal);
        } else if (!isCancel && countOf(entry.security.id(), all) > 1) {
            reject(
                    entry,
                    new RefusedRequestException(
                            RejectReason.DUPLICATE_ID, "several entries have the symbol " + entry.security.symbol()));
        } else {
            quotes.put(entry.security.id(), new Quote(level(entry, BID), level(entry, OFFER)));
        }
    }

    private static int countOf(int instrumentId, List<Entry> entries) {
        int count = 0;
        for (Entry entry : entries) {
            count += entry.security != null && entry.security.id() == instrumentId ? 1 : 0;
        }
        return count;
    }

    private Level level(Entry entry, SideTags tags) {
        boolean hasDefault = !entry.fields.isSetField(tags.size) && entry.fields.isSetField(tags.price);
        try {
            return new Level(
                    hasDefault
                            ? defaultSize(tags, entry.security)
                            : FixValues.quantity(entry.fields, tags.size, entry.security),
                    FixValues.price(entry.fields, tags.price, entry.security));
        } catch (RefusedRequestException refusal) {
            reject(entry, tags.side, refusal);
            return NO_SIDE;
        }
    }

    private long defaultSize(SideTags tags, Tradable security) {
        if (!request.isSetField(tags.defaultSize)) {
            throw new RefusedRequestException(
                    RejectReason.MISSING_FIELD, "tag " + tags.price + " needs tag " + tags.size);
        }
        return FixValues.quantity(request, tags.defaultSize, security);
    }

    private void reject(Entry entry, RefusedRequestException refusal) {
        List<SideTags> sides = Stream.of(BID, OFFER)
                .filter(tags -> entry.fields.isSetField(tags.price) || entry.fields.isSetField(tags.size))
                .toList();
        sides.forEach(tags -> reject(entry, tags.side, refusal));
        if (sides.isEmpty()) {
            reject(entry, null, refusal);
        }
        int instrumentId = isCancel ? 0 : reference.lastIdOf(symbolOf(entry.fields));
        if (instrumentId > 0) {
            quotes.putIfAbsent(instrumentId, WITHDRAWN);
        }
    }

    private void reject(Entry entry, Side side, RefusedRequestException refusal) {
        firstRefusal = firstRefusal == null ? refusal : firstRefusal;
        entry.stated.reject(side, refusal.reason());
    }

    private static String symbolOf(Group entry) {
        return FixFields.get(entry, FixFields.SYMBOL, FixFields.NO_SYMBOL);
    }

    /** Whether newer reference data might save an entry. */
    public boolean hasUnknownInstrument() {
        return hasUnknownInstrument;
    }

    /** Returns what the session does. After a negative result, the next call continues. The id may be absent. */
    public long send(long firstId) {
        if (notes == null) {
            notes = isCancel && firstRefusal == null ? new ArrayDeque<>() : quoteNotes.before(session, number, stated);
        }
        long result = NoteParts.send(session, notes);
        if (result < 0) {
            return result;
        }
        QuoteBuilder builder = null;
        for (Map.Entry<Integer, Quote> each : quotes.entrySet()) {
            Quote quote = each.getValue();
            builder = builder == null ? session.quote(each.getKey()) : builder.and(each.getKey());
            builder.bid(quote.bid.quantity, quote.bid.price).ask(quote.offer.quantity, quote.offer.price);
        }
        if (isMmp) {
            builder.mmp();
        }
        if (isKeptOnDisconnect) {
            builder.keepOnDisconnect();
        }
        int kind = RequestKinds.of(FixFields.typeOf(request), ResponseLevel.of(request))
                | (firstRefusal == null ? 0 : RequestKinds.AFTER_NOTES);
        return session.numbered(number, kind, id, builder.account(accountId).id(firstId)::send);
    }
}
