package org.tallystick.flow.imports;

import java.util.ArrayList;
import java.util.List;
import org.agrona.collections.Int2ObjectHashMap;

/** Symbols of the numbers that stand for instruments in a DBN file; a number can stand for another one every day. */
final class DbnSymbols {
    private final Int2ObjectHashMap<List<Period>> periods = new Int2ObjectHashMap<>();

    /** The last answer. Most records follow one of the same instrument, and a long file has many periods. */
    private String lastSymbol;

    private int lastId;
    private long lastDay;

    /** Days since the epoch; the last one is not in it. */
    private record Period(String symbol, long firstDay, long endDay) {}

    void add(int instrumentId, String symbol, long firstDay, long endDay) {
        periods.computeIfAbsent(instrumentId, id -> new ArrayList<>(1)).add(new Period(symbol, firstDay, endDay));
    }

    /** Gives a number a symbol from now on. */
    void set(int instrumentId, String symbol) {
        lastSymbol = null;
        periods.remove(instrumentId);
        add(instrumentId, symbol, Long.MIN_VALUE, Long.MAX_VALUE);
    }

    /** The symbol of a number on a day; the number itself if the file does not say. */
    String get(int instrumentId, long day) {
        if (lastSymbol == null || instrumentId != lastId || day != lastDay) {
            lastSymbol = find(instrumentId, day);
            lastId = instrumentId;
            lastDay = day;
        }
        return lastSymbol;
    }

    private String find(int instrumentId, long day) {
        List<Period> known = periods.get(instrumentId);
        if (known != null) {
            for (int i = 0; i < known.size(); i++) {
                Period period = known.get(i);
                if (day >= period.firstDay && day < period.endDay) {
                    return period.symbol;
                }
            }
        }
        String number = Integer.toUnsignedString(instrumentId);
        add(instrumentId, number, day, day + 1);
        return number;
    }
}
