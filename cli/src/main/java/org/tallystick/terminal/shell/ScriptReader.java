package org.tallystick.terminal.shell;

import java.io.FilterReader;
import java.io.IOException;
import java.io.Reader;

/** Reads a script, and fails at a line that is too long to be a command before that line fills the heap. */
final class ScriptReader extends FilterReader {
    private static final int MAX_LINE_LENGTH = 65_536;

    private int lineLength;

    ScriptReader(Reader in) {
        super(in);
    }

    @Override
    public int read(char[] text, int offset, int length) throws IOException {
        int count = super.read(text, offset, length);
        for (int i = offset; i < offset + count; i++) {
            lineLength = text[i] == '\n' || text[i] == '\r' ? 0 : lineLength + 1;
            if (lineLength > MAX_LINE_LENGTH) {
                throw new IOException("a line has more than " + MAX_LINE_LENGTH + " characters; the script ends here");
            }
        }
        return count;
    }
}
