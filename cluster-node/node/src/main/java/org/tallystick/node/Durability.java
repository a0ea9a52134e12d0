package org.tallystick.node;

/** What an acknowledged command survives on one node. Always named beside a latency. */
public enum Durability {
    /** Every write to the log is forced to the disk, and the events soon after: survives the loss of power. */
    DISK,

    /** Writes are left to the operating system's page cache: survives the death of the process, not the loss of power. */
    MEMORY;

    int fileSyncLevel() {
        return this == DISK ? 1 : 0;
    }
}
