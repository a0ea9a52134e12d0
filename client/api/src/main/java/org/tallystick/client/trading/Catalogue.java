package org.tallystick.client.trading;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import org.agrona.collections.Int2ObjectHashMap;
import org.tallystick.client.clearing.Asset;

/** The instruments of one venue and the participant's accounts there, by the names that the user writes. */
final class Catalogue {
    private static final int NAMES_IN_ERROR = 10;

    final String venue;

    /** What follows each name: a dot and the venue at a router of venues, else nothing. */
    final String suffix;

    final Int2ObjectHashMap<Asset> assets = new Int2ObjectHashMap<>();

    private final Map<String, Tradable> bySymbol = new LinkedHashMap<>();
    private final Int2ObjectHashMap<Tradable> byId = new Int2ObjectHashMap<>();
    private final Map<String, Integer> accounts = new LinkedHashMap<>();

    Catalogue(String venue, boolean isShard) {
        this.venue = venue;
        suffix = venue.isEmpty() || isShard ? "" : "." + venue;
    }

    /** Returns whether it is new. */
    boolean add(Tradable instrument) {
        byId.put(instrument.id(), instrument);
        return bySymbol.put(instrument.symbol(), instrument) == null;
    }

    void addAccount(String name, int accountId) {
        accounts.put(name + suffix, accountId);
    }

    Collection<Tradable> instruments() {
        return bySymbol.values();
    }

    Tradable instrument(int instrumentId) {
        return byId.get(instrumentId);
    }

    Tradable instrument(String symbol) {
        return named(bySymbol, "symbol", symbol);
    }

    String symbol(int instrumentId) {
        Tradable instrument = byId.get(instrumentId);
        return instrument == null ? "#" + instrumentId + suffix : instrument.symbol();
    }

    boolean hasAccount(String name) {
        return accounts.containsKey(name);
    }

    int accountId(String name) {
        return named(accounts, "account", name);
    }

    /** The one that was listed first, 0 without any. */
    int firstAccountId() {
        return accounts.isEmpty() ? 0 : accounts.values().iterator().next();
    }

    private static <T> T named(Map<String, T> all, String what, String name) {
        T found = all.get(name);
        if (found == null) {
            throw new IllegalArgumentException("unknown " + what + " '" + name + "'; known are "
                    + all.keySet().stream().limit(NAMES_IN_ERROR).toList()
                    + (all.size() > NAMES_IN_ERROR ? " and more" : "")
                    + ". If it was defined after connecting, call refresh().join()");
        }
        return found;
    }
}
