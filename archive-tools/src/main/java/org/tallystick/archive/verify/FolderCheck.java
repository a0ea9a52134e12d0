package org.tallystick.archive.verify;

import io.aeron.Aeron;
import io.aeron.cluster.NodeStateFile;
import io.aeron.cluster.codecs.mark.MarkFileHeaderDecoder;
import io.aeron.cluster.codecs.node.CandidateTermDecoder;
import io.aeron.cluster.codecs.node.NodeStateFooterDecoder;
import io.aeron.cluster.codecs.node.NodeStateHeaderDecoder;
import io.aeron.cluster.service.ClusterMarkFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.archive.verify.Finding.Place;
import org.tallystick.codecs.HighWaterMark;
import org.tallystick.node.RunningFile;
import org.tallystick.node.storage.ArchiveCatalog;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.LogEntries.Entry;
import org.tallystick.node.storage.ReseedNote;
import org.tallystick.node.storage.StorageException;

/** The small files of a folder: catalog, recording.log, high-water mark and the node's vote. */
final class FolderCheck {
    private static final int NODE_STATE_ALIGNMENT = 8;
    private static final long NO_TERM = -2;

    private final NodeView node;
    private final CheckRun catalog;
    private final CheckRun recordingLog;
    private final CheckRun mark;
    private final CheckRun vote;

    FolderCheck(NodeView node) {
        this.node = node;
        this.catalog = new CheckRun(node.name(), "catalog");
        this.recordingLog = new CheckRun(node.name(), "recording log");
        this.mark = new CheckRun(node.name(), "mark file");
        this.vote = new CheckRun(node.name(), "vote");
    }

    List<CheckRun> run() {
        checkCatalog();
        checkRecordingLog();
        checkMark();
        checkVote();
        return List.of(catalog, recordingLog, mark, vote);
    }

    private void checkCatalog() {
        Path file = NodeFolder.archive(node.path).resolve(ArchiveCatalog.FILE_NAME);
        String wrong = wrongInCatalog();
        if (!Files.exists(file)) {
            catalog.find(Problem.CATALOG_MISSING, Place.in(Parts.CATALOG, file), "no file", "the archive's catalog");
        } else if (!wrong.isEmpty()) {
            catalog.find(Problem.CATALOG_DAMAGED, Place.in(Parts.CATALOG, file), wrong, "an undamaged catalog");
        }
        catalog.detail("%,d recordings", node.recordings().size());
    }

    private String wrongInCatalog() {
        long logId = LogEntries.logRecordingId(node.logEntries.value());
        if (!node.catalogDamages().isEmpty()) {
            return String.join("; ", node.catalogDamages());
        }
        if (node.noEvents != null) {
            return node.noEvents;
        }
        if (logId != Aeron.NULL_VALUE && node.log() == null) {
            return "there is no recording " + logId + ", which recording.log names as the log";
        }
        boolean hasRecorded = node.mark() != null && node.mark().eventPosition() > 0;
        return node.events() == null && hasRecorded
                ? "there is no recording of the event stream, which the high-water mark refers to"
                : "";
    }

    private void findInLog(Problem problem, String found, String expected) {
        recordingLog.find(problem, Place.in(Parts.RECORDING_LOG, node.list.file()), found, expected);
    }

    private void checkRecordingLog() {
        if (!node.list.exist()) {
            if (node.recordings().isEmpty() && node.mark() == null) {
                recordingLog.notChecked("the node has never run");
            } else {
                findInLog(Problem.RECORDING_LOG_MISSING, "no file", "the list of the log's terms and snapshots");
            }
            return;
        }
        List<Entry> entries = node.logEntries.value();
        for (String damage : node.logEntries.damages()) {
            findInLog(Problem.RECORDING_LOG_DAMAGED, damage, "entries of terms and snapshots");
        }
        if (node.list.file().toFile().length() % LogEntries.ENTRY_LENGTH != 0) {
            findInLog(Problem.RECORDING_LOG_DAMAGED, "half an entry at its end", "whole entries");
        }
        checkTerms(LogEntries.terms(entries));
        entries.stream().filter(entry -> entry.isValid() && !entry.isTerm()).forEach(this::checkPart);
        recordingLog.detail(
                "%,d terms, %,d snapshots",
                LogEntries.terms(entries).size(), node.snapshots().size());
        checkReseed();
    }

    /** Each term is listed once, and all are of one log. */
    private void checkTerms(List<Entry> terms) {
        for (int i = 1; i < terms.size(); i++) {
            Entry before = terms.get(i - 1);
            Entry term = terms.get(i);
            if (before.termId() == term.termId() || before.recordingId() != term.recordingId()) {
                findInLog(
                        Problem.RECORDING_LOG_DAMAGED,
                        "entry " + before.number() + " has term " + before.termId() + " in recording "
                                + before.recordingId() + ", entry " + term.number() + " term " + term.termId()
                                + " in recording " + term.recordingId(),
                        "each term once, all in one recording");
            }
        }
    }

    /** A consensus module lists the exchange's part first: a node that dies then leaves a list that is sound. */
    private void checkPart(Entry part) {
        boolean hasOther = node.logEntries.value().stream()
                .anyMatch(other -> other.isValid()
                        && !other.isTerm()
                        && other.logPosition() == part.logPosition()
                        && other.serviceId() != part.serviceId());
        boolean isExchange = part.serviceId() == 0;
        if (!hasOther) {
            findInLog(
                    isExchange ? Problem.SNAPSHOT_UNLISTED : Problem.RECORDING_LOG_DAMAGED,
                    "only the " + (isExchange ? "exchange's" : "consensus module's") + " part of a snapshot at "
                            + part.logPosition(),
                    "both parts");
        }
    }

    private void checkReseed() {
        String found = null;
        try {
            ReseedNote note = ReseedNote.read(node.path);
            found = note.exists() ? "the node had the log up to " + note.logPosition() + " before" : null;
        } catch (StorageException e) {
            found = e.getMessage();
        }
        if (found != null) {
            recordingLog.find(Problem.RESEED_UNFINISHED, Place.in("", null), found, "");
        }
    }

    private void checkMark() {
        HighWaterMark noted = node.mark();
        int damaged = node.markFile().damagedSlots();
        if (damaged > 0) {
            Problem problem = noted == null ? Problem.MARK_DAMAGED : Problem.MARK_SLOT_DAMAGED;
            findMark(problem, damaged + " slots have wrong checksums", "right checksums");
        } else if (noted == null && !node.recordings().isEmpty()) {
            findMark(Problem.MARK_MISSING, "no file", "the node's high-water mark");
        } else if (noted == null) {
            mark.notChecked("the node has never run");
        }
        if (noted != null) {
            int member = RunningFile.read(node.path).map(RunningFile::memberId).orElseGet(this::lastMember);
            if (member != Aeron.NULL_VALUE && member != noted.memberId()) {
                findMark(Problem.MARK_FOREIGN, "it is that of member " + noted.memberId(), "that of member " + member);
            }
            mark.detail("member %d, log %,d, event %,d", noted.memberId(), noted.logPosition(), noted.eventSeq());
        }
    }

    private void findMark(Problem problem, String found, String expected) {
        mark.find(problem, Place.in(Parts.MARK, node.markFile().path()), found, expected);
    }

    /** Member that ran on the folder last, as its consensus module left it; -1 where that is not known. */
    private int lastMember() {
        try {
            Path file = NodeFolder.cluster(node.path).resolve(ClusterMarkFile.FILENAME);
            UnsafeBuffer buffer = new UnsafeBuffer(Files.readAllBytes(file));
            return new MarkFileHeaderDecoder()
                    .wrapAndApplyHeader(buffer, 0, new io.aeron.cluster.codecs.mark.MessageHeaderDecoder())
                    .memberId();
        } catch (IOException | IndexOutOfBoundsException | IllegalStateException e) {
            return Aeron.NULL_VALUE;
        }
    }

    private void checkVote() {
        Path file = NodeFolder.cluster(node.path).resolve(NodeStateFile.FILENAME);
        long noted = node.mark() == null ? Aeron.NULL_VALUE : node.mark().candidateTermId();
        boolean hasVoted = noted != Aeron.NULL_VALUE
                || !LogEntries.terms(node.logEntries.value()).isEmpty();
        if (!Files.exists(file)) {
            if (hasVoted) {
                findVote(Problem.VOTE_MISSING, file, "no file", "the node's vote");
            } else {
                vote.notChecked("the node has never voted");
            }
            return;
        }
        long term = node.read(damages -> candidateTerm(file, damages)).value();
        if (term == NO_TERM) {
            findVote(Problem.VOTE_DAMAGED, file, "nothing that a consensus module writes", "the node's vote");
        } else if (term < noted) {
            findVote(Problem.VOTE_OLD, file, "the vote of term " + term, "that of term " + noted + " or a later one");
        }
        vote.detail("term %,d", term);
    }

    private void findVote(Problem problem, Path file, String found, String expected) {
        vote.find(problem, Place.in(Parts.VOTE, file), found, expected);
    }

    /** Last term that the node has voted in; read by hand, because {@link NodeStateFile} opens its file for writing. */
    private static long candidateTerm(Path file, Consumer<String> damages) {
        long term = NO_TERM;
        try {
            UnsafeBuffer buffer = new UnsafeBuffer(Files.readAllBytes(file));
            var header = new io.aeron.cluster.codecs.node.MessageHeaderDecoder();
            int at = NodeStateHeaderDecoder.BLOCK_LENGTH;
            while (header.wrap(buffer, at).schemaId() == CandidateTermDecoder.SCHEMA_ID && header.frameLength() > 0) {
                if (header.templateId() == CandidateTermDecoder.TEMPLATE_ID) {
                    term = new CandidateTermDecoder()
                            .wrapAndApplyHeader(buffer, at, header)
                            .candidateTermId();
                } else if (header.templateId() == NodeStateFooterDecoder.TEMPLATE_ID) {
                    return Math.max(NO_TERM, term);
                }
                at += BitUtil.align(header.frameLength(), NODE_STATE_ALIGNMENT);
            }
        } catch (IOException | IndexOutOfBoundsException | IllegalStateException e) {
            // It ends before its footer.
        }
        damages.accept("no vote");
        return NO_TERM;
    }
}
