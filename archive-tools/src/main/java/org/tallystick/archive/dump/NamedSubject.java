package org.tallystick.archive.dump;

import java.util.stream.Collectors;
import org.agrona.collections.IntArrayList;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.Names;

/** An instrument or a participant of a filter. It is the first that has the name in a row: a rename keeps it, and a successor is not merged with it. */
final class NamedSubject {
    private static final int MOST_LISTED = 20;

    private final FieldKind kind;
    private final String text;
    private final Names names;
    private final IntArrayList holders = new IntArrayList();

    NamedSubject(FieldKind kind, String text, Names names) {
        this.kind = kind;
        this.text = text;
        this.names = names;
        if (kind.idIn(text) != 0) {
            holders.addInt(kind.idIn(text));
        }
    }

    boolean hasId(int id) {
        if (!isFirst(id) && names.isCalled(kind, id, text)) {
            if (names.of(kind, id).text() == null) {
                return true;
            }
            if (holders.size() < MOST_LISTED && !holders.containsInt(id)) {
                holders.addInt(id);
            }
        }
        return isFirst(id);
    }

    private boolean isFirst(int id) {
        return !holders.isEmpty() && holders.getInt(0) == id;
    }

    /** Throws if rows of a successor were left out. */
    void checkUnambiguous() {
        if (holders.size() > 1) {
            throw new IllegalArgumentException(text + " was reused, and names "
                    + holders.intStream().mapToObj(this::describe).collect(Collectors.joining(", "))
                    + (holders.size() == MOST_LISTED ? " and maybe more" : "")
                    + ". Only the rows of the first were written. Give one of these ids in place of " + text
                    + ", or a narrower range");
        }
    }

    private String describe(int id) {
        String name = names.of(kind, id).text();
        if (names.hasEnded(kind, id)) {
            return kind.label() + id + (kind == FieldKind.INSTRUMENT ? " (delisted)" : " (closed)");
        }
        return kind.label() + id + (text.equals(name) ? "" : " (renamed to " + name + ")");
    }
}
