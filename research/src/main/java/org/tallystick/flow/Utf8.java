package org.tallystick.flow;

import java.nio.charset.StandardCharsets;

/** Ranges of the UTF-8 that a {@link SourceFile} delivers. */
final class Utf8 {
    private Utf8() {}

    static String text(byte[] bytes, int start, int end) {
        return new String(bytes, start, end - start, StandardCharsets.UTF_8);
    }
}
