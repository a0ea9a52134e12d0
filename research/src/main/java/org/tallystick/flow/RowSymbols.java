package org.tallystick.flow;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.agrona.collections.Int2IntHashMap;
import org.tallystick.codecs.schema.FieldKind;

/** The symbols by which the rows of a flow name its instruments. A former symbol stays valid until another instrument takes it. */
final class RowSymbols {
    private final Instruments instruments;
    private final NameTable renamed = new NameTable();

    /** The instrument of each symbol in {@link #renamed}. */
    private final Int2IntHashMap holders = new Int2IntHashMap(-1);

    /** The symbols of the instruments that rows have changed; empty after a delisting or an expiry. */
    private final Map<Integer, String> latest = new HashMap<>();

    RowSymbols(Instruments instruments) {
        this.instruments = instruments;
    }

    /** The index of an instrument, or -1. */
    int find(byte[] text, int start, int end) {
        int holder = holders.isEmpty() ? -1 : holders.get(renamed.find(text, start, end));
        return holder < 0 ? instruments.find(text, start, end) : holder;
    }

    /** Rows are read ahead of the exchange, so this assumes that it accepts each one that names a free symbol, until {@link FlowRow#onTakeover} says otherwise. */
    void follow(FlowRow row) {
        row.takeover = null;
        String action = row.actionWord();
        if ("RENAME".equals(action)) {
            rename(row, row.command.text(row.command.definition().first(FieldKind.TEXT)));
        } else if (("DELIST".equals(action) || "FINAL".equals(action))
                && RowRefusal.ofKind(action, instruments.get(row.symbol())) == null) {
            latest.put(row.symbol(), "");
        }
    }

    private void rename(FlowRow row, String symbol) {
        int instrument = row.symbol();
        byte[] text = symbol.getBytes(StandardCharsets.US_ASCII);
        int holder = find(text, 0, text.length);
        boolean isFree = holder < 0 || !symbol.equals(latest.getOrDefault(holder, symbol));
        if (isFree
                && Instruments.isSymbol(symbol)
                && !instruments.get(instrument).isAsset()) {
            int known = renamed.find(symbol);
            int name = known < 0 ? renamed.add(text, 0, text.length) : known;
            String former =
                    latest.getOrDefault(instrument, instruments.get(instrument).symbol());
            Consumer<Boolean> outcome = isApplied -> {
                holders.put(name, isApplied ? instrument : holder);
                latest.put(instrument, isApplied ? symbol : former);
            };
            outcome.accept(true);
            if (holder >= 0) {
                row.takeover = outcome;
            }
        }
    }
}
