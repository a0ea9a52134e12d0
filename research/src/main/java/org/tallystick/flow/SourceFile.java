package org.tallystick.flow;

import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.agrona.CloseHelper;
import org.tallystick.node.storage.TextInput;

/** Reads a file from its beginning to its end, plain or compressed, which its content shows and not its name. */
public final class SourceFile implements AutoCloseable {
    static final int BUFFER_LENGTH = 64 * 1024;

    private final String name;
    private final FileChannel channel;
    private final long length;
    private String compression = Compression.NONE;
    private InputStream in;
    private TextInput text;
    private long unpacked;
    private boolean isAtEnd;
    private IOException failure;

    private SourceFile(Path path) throws IOException {
        this.name = path.toString();
        this.channel = FileChannel.open(path);
        this.length = path.toFile().length();
    }

    /** A channel's stream asks for its position to tell how much is at hand, which fails on a pipe. */
    private static final class Unseekable extends FilterInputStream {
        Unseekable(InputStream in) {
            super(in);
        }

        @Override
        public int available() {
            return 0;
        }
    }

    /** Opens a file in front of its first byte. */
    public static SourceFile open(Path path) throws FlowFormatException {
        if (Files.isDirectory(path)) {
            throw unreadable(path.toString(), "is a directory, not a file; name a file in it", null);
        }
        SourceFile file;
        try {
            file = new SourceFile(path);
        } catch (IOException e) {
            String problem = e instanceof NoSuchFileException
                    ? "no such file"
                    : e instanceof AccessDeniedException
                            ? "may not be read (permission denied)"
                            : Compression.problem(Compression.NONE, e);
            throw unreadable(path.toString(), problem, e);
        }
        try {
            BufferedInputStream raw =
                    new BufferedInputStream(new Unseekable(Channels.newInputStream(file.channel)), BUFFER_LENGTH);
            file.compression = Compression.of(raw);
            file.in = new BufferedInputStream(Compression.unpacked(file.compression, raw, path), BUFFER_LENGTH);
            return file;
        } catch (IOException e) {
            throw file.failedAtStart(e);
        }
    }

    /** Opens a text, which is read as UTF-8 whatever its encoding; files that are no text are refused by their kind. */
    public static SourceFile openText(Path path) throws FlowFormatException {
        SourceFile file = open(path);
        try {
            UnsuitableFileException.check(file.in);
            file.text = new TextInput(file.in);
            file.in = file.text;
            return file;
        } catch (IOException e) {
            throw file.failedAtStart(e);
        }
    }

    /** Reads so many bytes to the beginning of a buffer, and returns how many there were before the end of the file. */
    public int read(byte[] buffer, int count) throws FlowFormatException {
        int done = readOn(buffer, 0, count);
        if (done < count && failure != null) {
            throw ended("");
        }
        return done;
    }

    /**
     * Reads up to so many bytes. Fewer come only at the end of the file, which {@link #isAtEnd} tells, or where it can be read
     * no further, which {@link #ended} tells.
     */
    int readOn(byte[] buffer, int from, int count) {
        int done = 0;
        try {
            while (done < count && !isAtEnd && failure == null) {
                int read = in.read(buffer, from + done, count - done);
                isAtEnd = read < 0;
                done += Math.max(read, 0);
            }
        } catch (IOException e) {
            failure = e;
        }
        unpacked += done;
        return done;
    }

    boolean isAtEnd() {
        return isAtEnd;
    }

    /** Why the file can be read no further, and where that is; null if it can. */
    FlowFormatException ended(String lastWhole) {
        if (failure == null) {
            return null;
        }
        String place = unpacked == 0 ? "" : String.format("; %,d bytes could be read%s", unpacked, lastWhole);
        return unreadable(name, Compression.problem(compression, failure) + place, failure);
    }

    public String name() {
        return name;
    }

    /** How a text is compressed and encoded, for people. */
    String form() {
        return Compression.text(compression) + text.encoding();
    }

    /** Bytes read so far of the file as it is on disk; 0 for a pipe. */
    public long bytesRead() {
        try {
            return channel.position();
        } catch (IOException e) {
            return 0;
        }
    }

    public long length() {
        return length;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }

    /** No row can be named yet, so the length tells where a file ends. */
    private FlowFormatException failedAtStart(IOException e) {
        CloseHelper.quietCloseAll(in, channel);
        boolean hasEnd = length > 0 && !(e instanceof UnsuitableFileException);
        String end = hasEnd ? String.format("; the file ends after %,d bytes", length) : "";
        return unreadable(name, Compression.problem(compression, e) + end, e);
    }

    private static FlowFormatException unreadable(String file, String problem, IOException cause) {
        return new FlowFormatException(file, FlowFormatException.NO_ROW, problem, cause);
    }
}
