package org.tallystick.node.storage;

/** The data of a node is not what it must be; the message says what was found, what was expected and what to do. */
public final class StorageException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    public StorageException(String message) {
        super(message);
    }

    public StorageException(String message, Throwable cause) {
        super(message, cause);
    }
}
