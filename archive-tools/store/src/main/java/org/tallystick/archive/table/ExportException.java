package org.tallystick.archive.table;

/** An export that cannot go on; the message says what was found and what was expected. */
public final class ExportException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** See {@link #isOfDivergedHistory}. */
    private boolean isDiverged;

    private boolean isOfOtherCluster;

    public ExportException(String message) {
        super(message);
    }

    public ExportException(String message, Throwable cause) {
        super(message, cause);
    }

    /** A failure because the store has events that the stream does not have. The cause may be null. */
    public static ExportException ofDivergedHistory(String message, Throwable cause) {
        ExportException failure = new ExportException(message, cause);
        failure.isDiverged = true;
        return failure;
    }

    /** Whether the store has events that the stream does not have. */
    public boolean isOfDivergedHistory() {
        return isDiverged;
    }

    static ExportException ofOtherCluster(String message) {
        ExportException failure = new ExportException(message);
        failure.isOfOtherCluster = true;
        return failure;
    }

    /** Whether the store was fed from a diverged history, or from another cluster. */
    public boolean isOfOtherStream() {
        return isDiverged || isOfOtherCluster;
    }
}
