package org.tallystick.archive.verify;

/** An event breaks the books. */
final class Imbalance extends RuntimeException {
    private static final long serialVersionUID = 1L;

    final String expected;

    Imbalance(String found, String expected) {
        this(found, expected, null);
    }

    Imbalance(String found, String expected, Throwable cause) {
        super(found, cause);
        this.expected = expected;
    }
}
