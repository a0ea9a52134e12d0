package org.tallystick.flow.imports.crypto;

/** Keeps the books of several exchanges apart, alike in all files of an import. */
final class ExchangeSuffix {
    private String first;

    /** The exchange whose symbols have no suffix. */
    String firstOr(String otherwise) {
        return first == null ? otherwise : first;
    }

    /** What follows the symbols of an exchange: nothing for the first one. */
    String of(String exchange) {
        first = first == null ? exchange : first;
        return exchange.equalsIgnoreCase(first) ? "" : "@" + exchange;
    }
}
