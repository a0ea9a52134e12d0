package org.tallystick.flow.imports;

/** A recording that cannot become a flow, as it turns out when a row is written. The import adds the file's name. */
final class MismatchException extends RuntimeException {
    private static final long serialVersionUID = 1;

    MismatchException(String problem) {
        super(problem);
    }
}
