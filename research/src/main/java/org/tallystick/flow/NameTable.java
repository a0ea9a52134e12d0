package org.tallystick.flow;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.tallystick.codecs.entry.InstrumentDefinitionEncoder;

/** Names numbered from 0 in the order of their first appearance, and found by a range of bytes. */
public final class NameTable {
    /** Greatest length of an account's name or a symbol, in bytes. */
    public static final int MAX_LENGTH = InstrumentDefinitionEncoder.symbolLength();

    /** The rule of {@link #isName}, for messages. */
    static final String RULE = "1 to " + MAX_LENGTH + " printable ASCII characters without spaces";

    private final List<String> names = new ArrayList<>();
    private final Map<ByteBuffer, Integer> indexes = new HashMap<>();

    NameTable() {}

    /** The accounts of a flow, of which the first is the anonymous one with an empty name. */
    public static NameTable ofAccounts(String... named) {
        NameTable names = new NameTable();
        names.add(new byte[0], 0, 0);
        for (String name : named) {
            names.add(name.getBytes(StandardCharsets.US_ASCII), 0, name.length());
        }
        return names;
    }

    public int count() {
        return names.size();
    }

    public String name(int index) {
        return names.get(index);
    }

    /** Index of a name, or -1. */
    public int find(String name) {
        byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
        return find(bytes, 0, bytes.length);
    }

    int find(byte[] text, int start, int end) {
        return indexes.getOrDefault(ByteBuffer.wrap(text, start, end - start), -1);
    }

    /** Adds a name that is not there yet and returns its index. */
    int add(byte[] text, int start, int end) {
        byte[] name = Arrays.copyOfRange(text, start, end);
        indexes.put(ByteBuffer.wrap(name), names.size());
        names.add(new String(name, StandardCharsets.US_ASCII));
        return names.size() - 1;
    }

    /** Whether a message can carry the text as a name: 1 to {@link #MAX_LENGTH} printable ASCII characters, no space. */
    static boolean isName(byte[] text, int start, int end) {
        for (int i = start; i < end; i++) {
            if (text[i] <= ' ' || text[i] > '~') {
                return false;
            }
        }
        return end > start && end - start <= MAX_LENGTH;
    }
}
