package org.tallystick.simulation.venue;

/** A safeguard that a run can leave out, to show that the simulator finds the fault that it prevents. */
public enum Fix {
    /** A node whose clock disagrees with the majority does not lead. */
    CLOCK_GUARD,
    /** The operator takes engine time back after it ran ahead. */
    CLOCK_RESET,
    /** A restore is in the log, so ids continue beyond the lost ones. */
    RESTORE_EVENT,
    /** A backup holds the settings, so a restored venue still requires keys. */
    BACKUP_SETTINGS,
    /** The seal never signs a second history under one name. */
    SEAL_GENERATION,
    /** A restored shard holds its money until it is reconciled. */
    SHARD_HOLD,
    /** A site that takes over starts closed, unlike one that is only restored. */
    CLOSED_START,
    /** An opening cancels the restored orders. */
    OPENING_CANCELS,
    /** The old site learns of the takeover's mark. */
    RETIREMENT,
    /** The old site keeps commands out of its log until its retirement is applied. */
    FENCE_HOLD,
    /** Members that were restored separately compare their restore points before their first election. */
    RESTORE_CHECK,
    /** A site recognises the mark of a restore of its own members that never ran. */
    UNUSED_MARK,
    /** Each host runs a sealer and a backup. */
    PARTS_ON_EVERY_HOST,
    /** The sealers of all hosts have one key, from which their salt and origin follow. */
    SHARED_SEAL_KEY,
    /** A purge stays within the consent of every host's backup. */
    PURGE_CONSENT,
    /** A derived folder is rebuilt from the backup after a purge. */
    HISTORY_FROM_BACKUP,
    /** The leader keeps the reports that a ring evicts before they are sent. */
    REPORT_BACKLOG,
    /**
     * Ended futures free their place, as they do from version 4 of the rules. Older rules cannot undo a restore or a
     * wrong time, so those are left out.
     */
    FREED_PLACES
}
