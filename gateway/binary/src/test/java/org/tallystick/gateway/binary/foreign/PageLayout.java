package org.tallystick.gateway.binary.foreign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/** Reads a snapshot by interpreting the manual's description of it. */
final class PageLayout {
    private static final Pattern FIELDS = Pattern.compile(" +([\\w ]+): (.+?)(?: if (\\w+) ([=>]) (\\d))?");

    private final Map<String, List<String>> parts = new HashMap<>();
    private final Map<String, List<Long>> numbers = new HashMap<>();
    private final Set<String> unused = new HashSet<>();
    private final ByteBuffer in;

    PageLayout(String root, byte[] bytes) throws IOException {
        String part = root;
        for (String line :
                ProtocolPage.block(root + "\n").replaceAll(" *#.*", "").split("\n")) {
            if (line.startsWith(" ")) {
                parts.computeIfAbsent(part, name -> new ArrayList<>()).add(line);
                unused.add(part + line);
            } else {
                part = line;
            }
        }
        in = ByteBuffer.wrap(bytes);
        readPart(root);
        assertEquals(0, in.remaining(), "bytes after the layout");
        assertEquals(Set.of(), unused, "lines that these bytes do not test");
    }

    /** All values of {@code part.field}, in order. */
    List<Long> all(String field) {
        return numbers.computeIfAbsent(field, name -> new ArrayList<>());
    }

    private long last(String part, String field) {
        List<Long> values = all(part + "." + field);
        return values.get(values.size() - 1);
    }

    private void readPart(String part) {
        for (String line : parts.get(part)) {
            Matcher fields = FIELDS.matcher(line);
            assertTrue(fields.matches(), line);
            if (fields.group(3) == null
                    || Long.signum(last(part, fields.group(3)) - Long.parseLong(fields.group(5)))
                            == "=>".indexOf(fields.group(4))) {
                unused.remove(part + line);
                for (String name : fields.group(1).split(" ")) {
                    readField(part, fields.group(2), all(part + "." + name));
                }
            }
        }
    }

    private void readField(String part, String type, List<Long> into) {
        String[] words = type.split(" ");
        if (type.startsWith("list of ")) {
            LongStream.range(0, in.getInt()).forEach(i -> read(words[2], into));
        } else if (type.contains(" times ")) {
            LongStream.range(0, last(part, words[2])).forEach(i -> read(words[0], into));
        } else if (type.endsWith(" bytes remain")) {
            while (in.remaining() > Integer.parseInt(words[2])) {
                read(words[0], into);
            }
        } else if (type.endsWith(" until 0")) {
            while (in.getLong(in.position()) != 0) {
                read(words[0], into);
            }
            in.getLong();
        } else if (type.endsWith(" bytes")) {
            take(Integer.parseInt(words[0]));
        } else {
            read(type, into);
        }
    }

    private void read(String type, List<Long> into) {
        switch (type) {
            case "int8" -> into.add((long) in.get());
            case "int16" -> into.add((long) in.getShort());
            case "int32" -> into.add((long) in.getInt());
            case "int64" -> into.add(in.getLong());
            case "wide" -> into.add(ByteBuffer.wrap(take(32)).getLong());
            case "big" -> into.add(new BigInteger(take(in.get())).longValueExact());
            case "bytes" -> take(in.getInt());
            default -> readPart(type);
        }
    }

    private byte[] take(int length) {
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }
}
