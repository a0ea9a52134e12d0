package org.tallystick.gateway.fix.message;

import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import quickfix.field.BidSize;
import quickfix.field.NoQuoteEntries;
import quickfix.field.NoQuoteSets;
import quickfix.field.OfferSize;
import quickfix.field.QuoteEntryID;
import quickfix.field.QuoteEntryRejectReason;
import quickfix.field.QuoteSetID;
import quickfix.field.TotNoQuoteEntries;

/** The entries of a MassQuote or QuoteCancel with their ids and rejections, which the exchange's report lacks. */
final class QuoteEntries {
    private static final String DELIMITER = String.valueOf(FixBody.SOH);

    /** The fields of one entry in the {@link #text}. */
    private static final int FIELDS = 7;

    private final List<Entry> entries = new ArrayList<>();

    /** The gateway's first rejection with its explanation; empty without one. */
    private String why = "";

    /** One entry. Each reason is null unless the side, or an entry that states no side, is rejected. */
    static final class Entry {
        final String id;
        private final String setId;
        private final String symbol;

        /** 0 if the entry names no instrument. */
        private final int instrumentId;

        private RejectReason bid;
        private RejectReason offer;
        private RejectReason sideless;

        private Entry(String setId, String id, String symbol, int instrumentId) {
            this.setId = setId;
            this.id = id;
            this.symbol = symbol;
            this.instrumentId = instrumentId;
        }

        /** The side is null for an entry that states none. */
        void reject(Side side, RejectReason reason) {
            if (side == null) {
                sideless = reason;
            } else if (side == Side.BUY) {
                bid = reason;
            } else {
                offer = reason;
            }
        }

        private RejectReason firstReason() {
            return bid == null ? offer == null ? sideless : offer : bid;
        }

        private void addTo(FixBody body, boolean hasSymbol) {
            body.add(QuoteEntryID.FIELD, id)
                    .add(FixFields.SYMBOL, hasSymbol ? symbol : null)
                    .add(BidSize.FIELD, bid == null ? null : "0")
                    .add(OfferSize.FIELD, offer == null ? null : "0");
            if (firstReason() != null) {
                body.add(QuoteEntryRejectReason.FIELD, FixRejects.ofQuoteEntry(firstReason()));
            }
        }
    }

    Entry add(String setId, String id, String symbol, int instrumentId) {
        Entry entry = new Entry(FixFields.echo(setId), FixFields.echo(id), FixFields.echo(symbol), instrumentId);
        entries.add(entry);
        return entry;
    }

    void explain(RefusedRequestException firstRefusal) {
        why = firstRefusal.getMessage().replace(FixBody.SOH, '|');
    }

    /** The entry that a side in the exchange's report belongs to; null if it is not known. */
    Entry of(int instrumentId) {
        for (Entry entry : entries) {
            if (entry.instrumentId == instrumentId) {
                return entry;
            }
        }
        return null;
    }

    /** The form in which notes keep the entries. An empty set id repeats the one before. */
    String text() {
        StringJoiner text = new StringJoiner(DELIMITER, "", DELIMITER).add(why);
        String setId = "";
        for (Entry entry : entries) {
            text.add(entry.setId.equals(setId) ? "" : entry.setId)
                    .add(entry.id)
                    .add(entry.symbol)
                    .add(Integer.toString(entry.instrumentId))
                    .add(nameOf(entry.bid))
                    .add(nameOf(entry.offer))
                    .add(nameOf(entry.sideless));
            setId = entry.setId;
        }
        return text.toString();
    }

    /** Reads a {@link #text}. Any other text has no entries: a participant can also write notes through the binary protocol. */
    static QuoteEntries parse(String text) {
        String[] fields = text.split(DELIMITER, -1);
        QuoteEntries read = new QuoteEntries();
        read.why = fields[0];
        String setId = "";
        try {
            for (int at = 1; at + FIELDS < fields.length; at += FIELDS) {
                setId = fields[at].isEmpty() ? setId : fields[at];
                Entry entry = read.add(setId, fields[at + 1], fields[at + 2], Integer.parseInt(fields[at + 3]));
                entry.bid = reasonOf(fields[at + 4]);
                entry.offer = reasonOf(fields[at + 5]);
                entry.sideless = reasonOf(fields[at + 6]);
            }
        } catch (IllegalArgumentException e) {
            return new QuoteEntries();
        }
        return read;
    }

    private static String nameOf(RejectReason reason) {
        return reason == null ? "" : reason.name();
    }

    private static RejectReason reasonOf(String name) {
        return name.isEmpty() ? null : RejectReason.valueOf(name);
    }

    /** The rejections so far; {@link RejectedSides#LOST} if there are none. */
    RejectedSides rejectedSides() {
        StringJoiner sides = new StringJoiner(RejectedSides.SEPARATOR);
        RejectReason first = null;
        for (Entry entry : entries) {
            first = first == null ? entry.firstReason() : first;
            describe(sides, entry.symbol, Side.BUY, entry.bid);
            describe(sides, entry.symbol, Side.SELL, entry.offer);
            describe(sides, entry.symbol, null, entry.sideless);
        }
        return first == null ? RejectedSides.LOST : new RejectedSides(FixRejects.ofQuote(first), why, sides.toString());
    }

    private static void describe(StringJoiner sides, String symbol, Side side, RejectReason reason) {
        if (reason != null) {
            sides.add(RejectedSides.describe(symbol, side, reason));
        }
    }

    /** The groups NoQuoteSets(296) and NoQuoteEntries(295) of the acknowledgement; no field if no entry is listed. */
    FixBody groups(boolean listsAccepted, boolean hasSymbols) {
        List<List<Entry>> sets = new ArrayList<>();
        String setId = null;
        for (Entry entry : entries) {
            if (listsAccepted || entry.firstReason() != null) {
                if (!entry.setId.equals(setId)) {
                    sets.add(new ArrayList<>());
                }
                setId = entry.setId;
                sets.get(sets.size() - 1).add(entry);
            }
        }
        FixBody body = new FixBody("").add(NoQuoteSets.FIELD, sets.isEmpty() ? null : Integer.toString(sets.size()));
        for (List<Entry> set : sets) {
            body.add(QuoteSetID.FIELD, set.get(0).setId)
                    .add(TotNoQuoteEntries.FIELD, set.size())
                    .add(NoQuoteEntries.FIELD, set.size());
            set.forEach(entry -> entry.addTo(body, hasSymbols));
        }
        return body;
    }
}
