package org.tallystick.archive.dump;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.tallystick.base.OwnerOnly;
import org.tallystick.codecs.schema.ByteText;

/** Where rows go: a file or the standard output. A reader that closes its end of a pipe ends the output, which is no failure. */
public final class RowOutput implements AutoCloseable {
    private static final int CHUNK_BYTES = 1 << 16;
    private static final int ROW_BYTES = 8192;

    private final String name;
    private final OutputStream out;
    private final ByteText text = new ByteText(CHUNK_BYTES + ROW_BYTES);
    private long rows;
    private long bytes;

    private RowOutput(String name, OutputStream out) {
        this.name = name;
        this.out = out;
    }

    /** Writes to a file, which is made anew, also its folder. */
    public static RowOutput to(Path file) {
        try {
            Path folder = file.toAbsolutePath().getParent();
            if (folder != null) {
                OwnerOnly.createDirectory(folder);
            }
            return new RowOutput(file.toString(), Files.newOutputStream(OwnerOnly.claimFile(file)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes to the standard output or the like, which stays open. */
    public static RowOutput to(PrintStream standard) {
        return new RowOutput("the standard output", standard);
    }

    /** Takes the bytes of rows; after each of them {@link #rowEnd} is called. */
    ByteText text() {
        return text;
    }

    /** Ends a row; false if nobody reads any more. */
    boolean rowEnd() {
        rows++;
        return text.length() < CHUNK_BYTES || flush();
    }

    /** Writes the rows so far; false if nobody reads any more. */
    boolean flush() {
        try {
            out.write(text.array(), 0, text.length());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + name + ": " + e.getMessage(), e);
        }
        bytes += text.length();
        text.clear();
        return !(out instanceof PrintStream standard) || !standard.checkError();
    }

    long rows() {
        return rows;
    }

    public long bytes() {
        return bytes;
    }

    @Override
    public void close() {
        OutputStream file = out instanceof PrintStream ? null : out;
        try (file) {
            flush();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + name + ": " + e.getMessage(), e);
        }
    }
}
