package org.tallystick.archive.diff;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.agrona.DirectBuffer;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.replay.LogReplay;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.engine.ExchangeEngine;

/**
 * A process of its own that runs a log through the engine on its class path, and writes the frames that it gives to standard
 * output for {@link EngineProcess}. Another release may read or write them: the form must not change. Arguments: the node's
 * folder, and the position of the log at which to end.
 */
public final class EngineMain {
    /** Form of what is written. */
    static final int FORMAT = 0x54465231;
    /** The engine begins: position of the log and of the event stream follow. */
    static final int BEGIN = 1;
    /** Stands for a length: nothing more comes. */
    static final int END = 0;
    /** Stands for a length: a text follows that says what went wrong. */
    static final int FAILURE = -1;

    static final int MAX_FRAME_LENGTH = 1 << 16;
    static final int BUFFER_LENGTH = 1 << 18;

    private final byte[] bytes = new byte[MAX_FRAME_LENGTH];
    private final DataOutputStream out;

    private EngineMain(DataOutputStream out) {
        this.out = out;
    }

    public static void main(String[] args) throws IOException {
        try (DataOutputStream out = new DataOutputStream(
                new BufferedOutputStream(new FileOutputStream(FileDescriptor.out), BUFFER_LENGTH))) {
            // Nothing else may get among the frames.
            System.setOut(System.err);
            out.writeInt(FORMAT);
            out.writeUTF(String.valueOf(
                    ExchangeEngine.class.getProtectionDomain().getCodeSource().getLocation()));
            try {
                new EngineMain(out).run(Path.of(args[0]), Long.parseLong(args[1]));
            } catch (UncheckedIOException e) {
                throw e.getCause();
            } catch (RuntimeException | LinkageError e) {
                out.writeInt(FAILURE);
                out.writeUTF(String.valueOf(e.getMessage() == null ? e : e.getMessage()));
            }
        }
    }

    private void run(Path folder, long limit) throws IOException {
        try (NodeSource node = Backup.orNode(folder);
                LogReplay replay = LogReplay.fromOldest(node, limit, this::onFrame)) {
            out.writeInt(BEGIN);
            out.writeLong(replay.logPosition());
            out.writeLong(replay.eventPosition());
            while (replay.next()) {
                // The frames are written as they come.
            }
            out.writeInt(END);
        }
    }

    private void onFrame(long begin, long end, DirectBuffer buffer, int offset, int length) {
        try {
            buffer.getBytes(offset, bytes, 0, length);
            out.writeInt(length);
            out.write(bytes, 0, length);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
