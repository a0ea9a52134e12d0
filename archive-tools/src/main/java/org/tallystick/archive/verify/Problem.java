package org.tallystick.archive.verify;

import static org.tallystick.archive.verify.Severity.DAMAGE;
import static org.tallystick.archive.verify.Severity.DIFFERENCE;
import static org.tallystick.archive.verify.Severity.NOTE;
import static org.tallystick.archive.verify.Severity.WARNING;

import org.tallystick.base.Phrases;

/** What can be found, by the names of {@code docs/reference/verification.md}, and what to do about it. */
public enum Problem {
    CATALOG_MISSING(DAMAGE, "the archive's catalog is missing", Advice.RESEED),
    CATALOG_DAMAGED(DAMAGE, "the archive's catalog is damaged", Advice.RESEED),
    STOP_POSITION_WRONG(DAMAGE, "the catalog notes a wrong end", Advice.RESEED),
    FILE_UNKNOWN(NOTE, "a file of no recording", "nothing; it may be removed while the node is stopped"),
    RECORDING_LOG_MISSING(DAMAGE, "recording.log is missing", Advice.RESEED),
    RECORDING_LOG_DAMAGED(DAMAGE, "recording.log is damaged", Advice.RESEED),
    TERMS_DIFFER(
            WARNING,
            "recording.log has a term begin elsewhere than the log",
            "nothing, if all else is clean: the log counts, and a node notes some terms only roughly"),
    SNAPSHOT_UNLISTED(
            WARNING,
            "a snapshot that recording.log does not list",
            "find out why: the node died while taking it, or somebody edited recording.log. It is not used"),
    VOTE_DAMAGED(DAMAGE, "the node's vote is damaged", Advice.VOTE),
    VOTE_MISSING(DAMAGE, "the node's vote is missing", Advice.VOTE),
    VOTE_OLD(DAMAGE, "the node's vote is an old one", Advice.VOTE),
    MARK_DAMAGED(
            DAMAGE,
            "the high-water mark is damaged",
            "reseed the node; if nothing else is found and the other nodes agree, remove high-water-mark.dat instead"),
    MARK_SLOT_DAMAGED(
            WARNING,
            "one slot of the high-water mark is damaged",
            "nothing: the other slot counts. It may be a sign of a failing disk"),
    MARK_MISSING(WARNING, "there is no high-water mark", "nothing: the node writes one when it runs"),
    MARK_FOREIGN(
            DAMAGE,
            "the high-water mark is another node's",
            "put the node's own high-water-mark.dat back, or reseed the node"),
    MARK_DISAGREES(DAMAGE, "the high-water mark contradicts the records", Advice.RESEED),
    CLUSTERS_MIXED(DAMAGE, "the folder holds another cluster's data", Advice.FILES),
    PAYLOAD_CHANGED(DAMAGE, "the data of a frame is changed", Advice.RESEED),
    HEADER_CHANGED(DAMAGE, "the header of a frame is changed", Advice.RESEED),
    FRAMES_OVERWRITTEN(DAMAGE, "frames are overwritten", Advice.RESEED),
    FRAMES_ZEROED(DAMAGE, "frames are zeroed", Advice.RESEED),
    FRAMES_FOREIGN(DAMAGE, "frames of another recording", Advice.FILES),
    FRAMES_MISPLACED(DAMAGE, "frames of another place", Advice.FILES),
    TAIL_LOST(DAMAGE, "the end of a recording is lost", Advice.RESEED),
    TAIL_TORN(WARNING, "a torn tail", "nothing: a write was interrupted, and the node's next start removes it"),
    REMAINS_BEHIND_END(WARNING, "remains after the end", "nothing: the node's next start removes them"),
    SEGMENT_MISSING(DAMAGE, "a file of a recording is missing", Advice.RESEED),
    SEGMENT_LENGTH(DAMAGE, "a file of a recording has the wrong length", Advice.RESEED),
    SEGMENTS_SWAPPED(
            DAMAGE, "files of the archive are swapped", "stop the node, swap the files' names, and verify again"),
    BACKUP_FILE_WRONG(
            DAMAGE,
            "a file of a backup is missing, truncated or changed",
            "fetch the file again from another copy of the backup"),
    ENTRY_UNREADABLE(DAMAGE, "an entry of the log cannot be read", Advice.RESEED),
    LOG_EDITED(DAMAGE, "an entry of the log is edited", Advice.RESEED),
    EVENTS_MISSING(DAMAGE, "events are missing", Advice.RESEED),
    EVENT_EDITED(DAMAGE, "events are edited", Advice.RESEED),
    EVENT_FRAME_BROKEN(DAMAGE, "a frame of the event stream is malformed", Advice.RESEED),
    BLOCK_HASH_WRONG(DAMAGE, "the hash of a block is wrong", Advice.RESEED),
    BOOKS_UNBALANCED(DAMAGE, "the ledger does not balance", Advice.ENGINE_AT_FAULT),
    CLEARING_RULE_BROKEN(DAMAGE, "an event breaks a rule of clearing", Advice.ENGINE_AT_FAULT),
    BLOCK_REPORT_DIFFERS(DIFFERENCE, "a member reported a different hash of a block", Advice.VERIFY_ALL),
    MEMBER_DIVERGED(
            WARNING,
            "the record says that a member differed",
            "check that this member was reseeded since: its events from that block on are not those of the others"),
    REPLAY_DIFFERS(DIFFERENCE, "the log gives different events than were recorded", Advice.VERIFY_ALL),
    REPLAY_FAILED(DAMAGE, "the log cannot be applied", Advice.VERIFY_ALL),
    EVENTS_SHORT(
            DAMAGE,
            "the event stream is shorter than noted",
            "nothing, if the log is right: the node's next start regenerates the missing events, or fetches them from"
                    + " its peers. Find out what the disk lost"),
    LOG_SHORT(DAMAGE, "the log is shorter than noted", Advice.RESEED),
    SNAPSHOT_STALE(DAMAGE, "a snapshot is of another place", Advice.SNAPSHOT),
    SNAPSHOT_MISSING(DAMAGE, "a recording of a snapshot is missing", Advice.SNAPSHOT),
    SNAPSHOT_DAMAGED(DAMAGE, "a snapshot is damaged", Advice.SNAPSHOT),
    SNAPSHOT_DIFFERS(DAMAGE, "a snapshot is not the state that the log gives", Advice.SNAPSHOT),
    FOLDER_FOREIGN(DIFFERENCE, "a folder of another cluster", "name the folders of one cluster, or reseed this node"),
    MEMBER_TWICE(
            DIFFERENCE,
            "two folders of one member",
            "name each member once: a copy proves nothing. If these are two nodes, reseed the wrong one"),
    LOGS_DIFFER(DIFFERENCE, "the logs differ", Advice.MAJORITY),
    EVENTS_DIFFER(DIFFERENCE, "the event streams differ", Advice.MAJORITY),
    SNAPSHOTS_DIFFER(DIFFERENCE, "the snapshots differ", Advice.MAJORITY),
    RECORD_GAP(
            DIFFERENCE,
            "a part of the record is in no backup and on no node",
            "name the backup that holds it; if there is none, begin a new backup now, and keep the old one"),
    SEAL_BROKEN(
            DIFFERENCE,
            "the events are not the sealed ones",
            "make sure that the salt is that of the checkpoint's generation. If it is, the record was changed or restored after it was signed: keep the folder and the checkpoint as evidence"),
    SEALED_EVENTS_MISSING(
            DIFFERENCE,
            "sealed events are missing",
            "if this is a backup or a node that is behind, name a current node as well. Otherwise the"
                    + " record was truncated or restored after it was signed"),
    SEAL_KEY_CHANGED(
            DIFFERENCE,
            "the record was sealed with another key",
            "anybody can alter a record and seal it again: keep the folder as evidence. If the operator has announced"
                    + " a new key, name that one with --public-key"),
    SEALED_EVENTS_LOST(
            WARNING,
            "a restore lost events that had been sealed",
            "make sure that the operator has announced this restore"),
    TAIL_UNCOMMITTED(
            NOTE,
            "log that is not known to be committed",
            "nothing: the cluster decides about it when the node starts"),
    EVENTS_BEHIND(NOTE, "events that are not recorded yet", "nothing: the node's next start records them"),
    RESEED_UNFINISHED(
            NOTE, "a reseed that has not ended", "let the node run until it has caught up; reseed no other before"),
    NOT_CHECKED(NOTE, "not checked", "nothing"),
    TERMS_VIOLATED(DAMAGE, "an event violates the terms of an instrument or an account", Advice.ENGINE_AT_FAULT),
    SITE_NOT_OPEN(DAMAGE, "a closed or retired site does business", Advice.ENGINE_AT_FAULT),
    TRADING_RULE_BROKEN(DAMAGE, "an event breaks a rule for protected orders or stops", Advice.ENGINE_AT_FAULT);

    private final Severity severity;
    private final String title;
    private final String advice;

    Problem(Severity severity, String title, String advice) {
        this.severity = severity;
        this.title = title;
        this.advice = advice;
    }

    public Severity severity() {
        return severity;
    }

    public String title() {
        return title;
    }

    /** What to do where it was found in a part of the folder: a node can do without a damaged snapshot. */
    public String advice(String part) {
        return advice.equals(Advice.RESEED) && part.startsWith(Parts.SNAPSHOT) ? Advice.SNAPSHOT : advice;
    }

    /** Its name in reports and in the documentation, for example {@code payload-changed}. */
    public String id() {
        return Phrases.word(this);
    }

    /** What helps against several. */
    private static final class Advice {
        static final String ENGINE_AT_FAULT =
                "verify the folders of all members together, and reseed one that differs. If all have it, the engine is at fault: halt trading and withdrawals, and keep the folders";
        static final String RESEED =
                "stop the node and reseed it from its peers (tally cluster reseed), or put the folder back from a copy";
        static final String FILES =
                "files were mixed up: put them back as they were; where that is not known, reseed the node";
        static final String VOTE = "put the newest node-state.dat of this node back; without it the node could vote"
                + " twice in a term, and must come back as a new member";
        static final String SNAPSHOT = "do not start from it: the node skips a damaged snapshot if an older one or the"
                + " whole log is there. Otherwise reseed the node. Then take a new snapshot";
        static final String VERIFY_ALL = "verify the folders of all members together, with the release that recorded;"
                + " reseed the one that differs from the majority";
        static final String MAJORITY = "reseed the node that differs from the others (tally cluster reseed); keep its"
                + " folder to find the cause";
    }
}
