package org.tallystick.archive.verify;

/** An event breaks the books. */
final class Imbalance extends RuntimeException {
    private static final long serialVersionUID = 1L;

    final String expected;

    Imbalance(String found, String expected) {
        super(found);
        this.expected = expected;
    }
}
