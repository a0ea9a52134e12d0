package org.tallystick.archive.replay;

import org.agrona.DirectBuffer;
import org.tallystick.archive.source.LogEntry;
import org.tallystick.archive.source.LogReader;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.codecs.CommandValidator;
import org.tallystick.codecs.schema.CommandView;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.node.storage.Recording;

/** An entry of the log as a line of text. */
public final class EntryText {
    private EntryText() {}

    public static String at(NodeSource node, long position, Names names) {
        Recording log = node.log();

        LogEntry entry = new LogEntry();
        try (LogReader reader = new LogReader(
                        node.frames(log, LogReader.beginBefore(log, position), Long.MAX_VALUE), position)
                .underRulesOf(node)) {
            while (reader.next(entry)) {
                if (entry.position() == position) {
                    return text(entry, names);
                }
            }
        }
        return "there is no entry of the log that ends at " + position;
    }

    private static String text(LogEntry entry, Names names) {
        return switch (entry.kind()) {
            case CONNECTION_OPENED ->
                "connection " + entry.connectionId() + " was opened by " + quoted(entry.principalName());
            case CONNECTION_CLOSED -> "connection " + entry.connectionId() + " was closed";
            case MESSAGE -> message(entry, names);
            case TIMER -> "the timer fired";
            case RESTORE ->
                "the log was restored from a backup"
                        + (entry.takeoverText() == null ? "" : ": " + entry.takeoverText());
            case NEW_TERM -> "member " + entry.leaderId() + " became the leader, of term " + entry.termId();
            case ACTION -> "the cluster was asked to " + entry.action();
        };
    }

    private static String message(LogEntry entry, Names names) {
        CommandView command = new CommandView(names).wrap(entry.bytes());
        CommandValidator sender = command.sender();
        String connection = "connection " + entry.connectionId();
        if (!command.isMessage()) {
            return connection + ": " + entry.bytes().capacity() + " bytes that are not a message (" + command.refused()
                    + ")";
        }
        boolean isRefused = command.refused() != RejectReason.NONE;
        return (sender.isSequenced() ? names.sessionName(sender.sessionId()) + " #" + sender.clientSeq() : connection)
                + " "
                + (isRefused ? command.message().name() + " with " + command.refused() : command);
    }

    /** A principal may be any bytes. */
    private static String quoted(DirectBuffer bytes) {
        return '"' + bytes.getStringWithoutLengthAscii(0, bytes.capacity()).replaceAll("[^ -~]", "?") + '"';
    }
}
