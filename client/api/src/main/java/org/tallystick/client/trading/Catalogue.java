package org.tallystick.client.trading;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.tallystick.client.clearing.Asset;

/** The instruments of one venue and the participant's accounts there, by the names that the user writes. */
final class Catalogue {
    private static final int NAMES_IN_ERROR = 10;

    final String venue;

    /** What follows each name: a dot and the venue at a router of venues, else nothing. */
    final String suffix;

    final NameIndex<Asset> assets = new NameIndex<>(Asset::id, Asset::symbol);
    final NameIndex<Tradable> instruments = new NameIndex<>(Tradable::id, Tradable::symbol);
    private final Map<String, Integer> accounts = new LinkedHashMap<>();

    Catalogue(String venue, boolean isShard) {
        this.venue = venue;
        suffix = venue.isEmpty() || isShard ? "" : "." + venue;
    }

    void addAccount(String name, int accountId) {
        accounts.put(name + suffix, accountId);
    }

    Tradable instrument(int instrumentId) {
        return instruments.get(instrumentId);
    }

    Tradable instrument(String symbol) {
        Tradable found = instruments.get(symbol);
        if (found == null) {
            throw unknown(instruments.names(), "symbol", symbol);
        }
        return found;
    }

    String symbol(int instrumentId) {
        Tradable instrument = instruments.get(instrumentId);
        return instrument == null ? "#" + instrumentId + suffix : instrument.symbol();
    }

    boolean hasAccount(String name) {
        return accounts.containsKey(name);
    }

    int accountId(String name) {
        if (!hasAccount(name)) {
            throw unknown(accounts.keySet(), "account", name);
        }
        return accounts.get(name);
    }

    /** The one that was listed first, 0 without any. */
    int firstAccountId() {
        return accounts.isEmpty() ? 0 : accounts.values().iterator().next();
    }

    private static IllegalArgumentException unknown(Set<String> all, String what, String name) {
        return new IllegalArgumentException("unknown " + what + " '" + name + "'; known: "
                + all.stream().limit(NAMES_IN_ERROR).toList()
                + (all.size() > NAMES_IN_ERROR ? " and more" : "")
                + ". If it was defined after connecting, call refresh().join()");
    }
}
