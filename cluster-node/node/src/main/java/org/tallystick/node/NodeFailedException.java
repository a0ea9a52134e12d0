package org.tallystick.node;

/** A node stopped because of something that must not happen; the message says where, the cause what. */
public final class NodeFailedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The advice ends the message. */
    NodeFailedException(String part, Throwable cause, String advice) {
        super("the node stopped, " + part + " failed: " + describe(cause) + advice, cause);
    }

    public NodeFailedException(NodeFailedException failure) {
        super(failure.getMessage(), failure);
    }

    /** What happened, and its root. Of a mapped file without room the JVM says only that an access failed. */
    private static String describe(Throwable cause) {
        if (cause instanceof InternalError) {
            return "a file that is mapped into memory could not be used, most likely because there is no space left on its"
                    + " disk: " + cause;
        }
        Throwable root = cause;
        while (root != null && root.getCause() != null) {
            root = root.getCause();
        }
        return root == cause ? String.valueOf(cause) : cause + ", because of " + root;
    }
}
