package org.tallystick.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** Copies and damages files, without checked exceptions. */
public final class TestFiles {
    private static final int COPY_LENGTH = 64 * 1024;

    private TestFiles() {}

    public static void writeFile(Path file, long offset, byte[] bytes) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.write(ByteBuffer.wrap(bytes), offset);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static void flipFile(Path file, long offset, int bit) {
        io(() -> {
            byte[] bytes = Files.readAllBytes(file);
            writeFile(file, offset, new byte[] {(byte) (bytes[(int) offset] ^ 1 << bit)});
        });
    }

    public static void swap(Path one, Path other) {
        io(() -> {
            Path aside = one.resolveSibling("aside");
            Files.move(one, aside);
            Files.move(other, one);
            Files.move(aside, other);
        });
    }

    public static void setLength(Path file, long length) {
        io(() -> {
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                channel.truncate(length);
            }
        });
    }

    public static void replace(Path file, Path with) {
        io(() -> Files.copy(with, file, StandardCopyOption.REPLACE_EXISTING));
    }

    public static void delete(Path file) {
        io(() -> Files.delete(file));
    }

    /** What may fail of files. */
    @FunctionalInterface
    public interface FileAction {
        void run() throws IOException;
    }

    public static void io(FileAction action) {
        try {
            action.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Copies a file, which stays sparse. */
    public static void copyFile(Path from, Path to) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(COPY_LENGTH);
        byte[] zeros = new byte[COPY_LENGTH];
        try (FileChannel in = FileChannel.open(from, StandardOpenOption.READ);
                FileChannel out = FileChannel.open(to, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            long offset = 0;
            int read;
            while ((read = in.read(bytes.clear(), offset)) > 0) {
                if (bytes.flip().mismatch(ByteBuffer.wrap(zeros, 0, read)) >= 0 || offset + read == in.size()) {
                    out.write(bytes, offset);
                }
                offset += read;
            }
        }
    }
}
