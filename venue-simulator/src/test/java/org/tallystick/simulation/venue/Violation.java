package org.tallystick.simulation.venue;

import java.util.function.Supplier;

/** A property of the venue does not hold. */
@SuppressWarnings("PMD.DoNotExtendJavaLangError")
public final class Violation extends AssertionError {
    private static final long serialVersionUID = 1;

    private final String property;

    /** The property is a fixed text: a shorter sequence counts only if it breaks the same one. */
    public Violation(String property, String detail) {
        super(property + ": " + detail);
        this.property = property;
    }

    public static void require(boolean holds, String property, Supplier<String> detail) {
        if (!holds) {
            throw new Violation(property, detail.get());
        }
    }

    public String property() {
        return property;
    }
}
