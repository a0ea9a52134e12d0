package org.tallystick.archive.diff;

import io.aeron.logbuffer.FrameDescriptor;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.base.InheritedCollector;
import org.tallystick.codecs.EventStreamFormat;
import org.tallystick.node.storage.Frames;
import org.tallystick.node.storage.StorageException;

/** A process with other classes in front of this one's: {@link EngineMain} there runs a log, and its frames are read here. */
final class EngineProcess extends Frames {
    private static final long PATIENCE_S = 10;
    private static final int MAX_ERROR_LINES = 3;

    /** Where the classes of the engine came from. */
    final String engine;
    /** Position of the log at which the engine began: 0, or that of a snapshot. */
    final long logPosition;

    private final Process process;
    private final Path errors;
    private final DataInputStream in;
    private final byte[] bytes = new byte[EngineMain.MAX_FRAME_LENGTH];
    private boolean hasEnded;

    /**
     * Starts it on a node's folder, to end at a position of the log. The class path is that of {@link EngineDiff#compare}. A
     * {@link StorageException} says why it does not begin.
     */
    EngineProcess(String classPath, Path folder, long limit) throws IOException {
        buffer = new UnsafeBuffer(bytes);
        flags = FrameDescriptor.UNFRAGMENTED;
        errors = Files.createTempFile("tallystick-engine-", ".log");
        process = InheritedCollector.removeFrom(new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "--add-opens",
                        "java.base/jdk.internal.misc=ALL-UNNAMED",
                        "--add-opens",
                        "java.base/java.util.zip=ALL-UNNAMED",
                        "-XX:+UseSerialGC",
                        "-XX:FreqInlineSize=80",
                        "-cp",
                        expand(classPath) + File.pathSeparator + System.getProperty("java.class.path"),
                        EngineMain.class.getName(),
                        folder.toAbsolutePath().toString(),
                        Long.toString(limit)))
                .redirectError(errors.toFile())
                .start();
        in = new DataInputStream(new BufferedInputStream(process.getInputStream(), EngineMain.BUFFER_LENGTH));
        try {
            if (in.readInt() != EngineMain.FORMAT) {
                throw new StorageException("the other build writes its events in an unknown form");
            }
            engine = in.readUTF();
            if (in.readInt() != EngineMain.BEGIN) {
                throw new StorageException("the other engine could not begin: " + in.readUTF());
            }
            logPosition = in.readLong();
            end = in.readLong();
        } catch (IOException e) {
            String said = errorLines();
            close();
            throw new StorageException("the other engine's process ended before it began" + said);
        } catch (StorageException e) {
            close();
            throw e;
        }
    }

    @Override
    public boolean next() {
        if (hasEnded) {
            return false;
        }
        try {
            int length = in.readInt();
            if (length > 0 && length <= bytes.length) {
                in.readFully(bytes, 0, length);
                dataLength = length;
                position = EventStreamFormat.beginOf(end, length);
                end = position + EventStreamFormat.alignedLength(length);
                return true;
            }
            if (length != EngineMain.END) {
                damage = length == EngineMain.FAILURE
                        ? "the other engine failed: " + in.readUTF()
                        : "the other engine's process wrote a frame of " + length + " bytes";
            }
        } catch (EOFException e) {
            damage = "the other engine's process ended before the log did" + errorLines();
        } catch (IOException e) {
            damage = "the other engine's process cannot be read: " + e.getMessage();
        }
        hasEnded = true;
        return false;
    }

    /** The end of what the process wrote to standard error, behind a colon; empty where it wrote nothing. */
    private String errorLines() {
        try {
            process.waitFor(PATIENCE_S, TimeUnit.SECONDS);
            List<String> lines = Files.readAllLines(errors);
            int from = Math.max(0, lines.size() - MAX_ERROR_LINES);
            return lines.isEmpty() ? "" : ": " + String.join(" | ", lines.subList(from, lines.size()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "";
        } catch (IOException e) {
            return "";
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
        try {
            Files.deleteIfExists(errors);
        } catch (IOException e) {
            // It is in the folder for temporary files.
        }
    }

    /** A folder with jars stands for them, and for those in its folder {@code lib}. */
    static String expand(String classPath) {
        List<String> parts = new ArrayList<>();
        for (String part : classPath.split(File.pathSeparator)) {
            File file = new File(part).getAbsoluteFile();
            if (!file.exists()) {
                throw new StorageException(part + ": no such file or folder; expected classes of another build");
            }
            String[] jars = file.list((folder, name) -> name.endsWith(".jar"));
            boolean hasJars = jars != null && jars.length > 0;
            parts.addAll(hasJars ? List.of(file + "/*", file + "/lib/*") : List.of(file.toString()));
        }
        return String.join(File.pathSeparator, parts);
    }
}
