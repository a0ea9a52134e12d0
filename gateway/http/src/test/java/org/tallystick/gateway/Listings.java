package org.tallystick.gateway;

import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Parts of {@code POST /admin/asset} for tests that are not about protection. */
public final class Listings {
    /** The fields of an instrument that moves no money, and has no collar and no bands. */
    public static final String UNCLEARED = "'clearing':null,'protection':null";

    private Listings() {}

    /** Returns the fields {@code protection} and {@code clearing}, with every protection off that the terms leave out. */
    public static String cleared(String terms) {
        String lower = terms.toLowerCase(Locale.ROOT);
        Stream<String> safeguards = lower.contains("'perpetual'")
                ? Stream.of("maxJump", "maxPriceAgeMs", "fundingIntervalMs")
                : lower.contains("'future'") ? Stream.of("maxJump", "maxPriceAgeMs") : Stream.empty();
        return safeguards
                .filter(key -> !terms.contains(key))
                .map(key -> ",'" + key + "':null")
                .collect(Collectors.joining("", "'protection':null,'clearing':{" + terms, "}"));
    }
}
