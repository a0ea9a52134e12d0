package org.tallystick.gateway.fix.message;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.client.ExchangeSession;
import org.tallystick.codecs.MessageLimits;

/** Carries a text of one kind through a session's ring, in notes that take no number, and joins the parts again. */
public final class NoteParts {
    private static final int PART_LENGTH = MessageLimits.MAX_NOTE_LENGTH - 32;

    /** Behind the kind: the request's number, the part's index, and the part. */
    private static final Pattern PART = Pattern.compile("(?s)(\\d{1,10}) (\\d\\d?) (.*)");

    private final String prefix;
    private final List<String> parts = new ArrayList<>();
    private long requestNumber;

    public NoteParts(String kind) {
        prefix = kind + FixBody.SOH;
    }

    /** The notes of a text, for {@link #send}. */
    public static Deque<byte[]> split(String kind, long requestNumber, String text) {
        // A zero byte would count as padding.
        String whole = text.replace('\0', '?');
        Deque<byte[]> notes = new ArrayDeque<>();
        for (int at = 0; at < whole.length(); at += PART_LENGTH) {
            String part = whole.substring(at, Math.min(whole.length(), at + PART_LENGTH));
            notes.add((kind + FixBody.SOH + requestNumber + " " + notes.size() + " " + part)
                    .getBytes(StandardCharsets.ISO_8859_1));
        }
        return notes;
    }

    /** Sends and removes the notes. Returns the session's negative result if some are left, and else 1. */
    public static long send(ExchangeSession session, Deque<byte[]> notes) {
        while (!notes.isEmpty()) {
            long result = session.note(0, false, ExchangeSession.ABSENT, notes.peek());
            if (result < 0) {
                return result;
            }
            notes.remove();
        }
        return 1;
    }

    /** Takes the text of each note of the session. */
    public void onNote(String note) {
        Matcher part = PART.matcher(note);
        if (!note.startsWith(prefix)
                || !part.region(prefix.length(), note.length()).matches()) {
            return;
        }
        int index = Integer.parseInt(part.group(2));
        if (index == 0) {
            parts.clear();
            requestNumber = Long.parseLong(part.group(1));
        }
        if (index == parts.size()) {
            parts.add(part.group(3));
        }
    }

    /** The newest text; empty if the ring has dropped its beginning. */
    public String text() {
        if (parts.size() > 1) {
            String whole = String.join("", parts);
            parts.clear();
            parts.add(whole);
        }
        return parts.isEmpty() ? "" : parts.get(0);
    }

    /** The MsgSeqNum(34) of the request that the newest text was sent for. */
    long requestNumber() {
        return requestNumber;
    }

    /** Forgets the text, because the ring has dropped reports that may have continued or replaced it. */
    public void clear() {
        parts.clear();
    }
}
