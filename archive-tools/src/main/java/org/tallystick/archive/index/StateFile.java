package org.tallystick.archive.index;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.base.AtomicFile;
import org.tallystick.base.Daemons;
import org.tallystick.base.OwnerOnly;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.engine.SnapshotSink;
import org.tallystick.engine.snapshot.SnapshotException;
import org.tallystick.node.storage.StorageException;

/** The file of a state: the messages of an engine's snapshot, each behind its length in 32 bits, deflated. */
final class StateFile {
    static final String PREFIX = "state-";

    private static final int BUFFER_BYTES = 1 << 16;

    private StateFile() {}

    /** Gives a state to a new engine. Checks length and checksum of the file, its messages, and that it is this place's. */
    static void load(Path file, Checkpoint of, ExchangeEngine engine) {
        try {
            if (!isGood(file, of)) {
                throw damaged(file, "it has " + Files.size(file) + " bytes, which do not match its checksum");
            }
            read(file, engine);
        } catch (NoSuchFileException e) {
            throw damaged(file, "it does not exist");
        } catch (IOException | SnapshotException e) {
            throw damaged(file, e.getMessage() == null ? "it ends too early" : e.getMessage());
        }
        if (engine.eventSeq() != of.eventSeq()
                || engine.runningHash() != of.runningHash()
                || engine.engineTimeNs() != of.engineTimeNs()) {
            throw damaged(file, "it is the state after event " + engine.eventSeq() + ", not " + of.eventSeq());
        }
    }

    static boolean isGood(Path file, Checkpoint of) {
        CRC32C checksum = new CRC32C();
        try (InputStream in = new CheckedInputStream(Files.newInputStream(file), checksum)) {
            in.transferTo(OutputStream.nullOutputStream());
            return Files.size(file) == of.storedBytes() && checksum.getValue() == of.checksum();
        } catch (IOException e) {
            return false;
        }
    }

    private static void read(Path file, ExchangeEngine engine) throws IOException {
        byte[] bytes = new byte[SnapshotSink.MAX_MESSAGE_LENGTH];
        UnsafeBuffer message = new UnsafeBuffer(bytes);
        try (DataInputStream in = new DataInputStream(
                new InflaterInputStream(new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES)))) {
            boolean isComplete = false;
            while (!isComplete) {
                int length = in.readInt();
                if (length < 0 || length > bytes.length) {
                    throw damaged(file, "a message of " + length + " bytes");
                }
                in.readFully(bytes, 0, length);
                isComplete = engine.loadSnapshotMessage(message, 0, length);
            }
        }
    }

    private static StorageException damaged(Path file, String what) {
        return new StorageException("the saved snapshot " + file + " is damaged: " + what);
    }

    /** Compresses and writes states on another thread, while the engine continues with the log. */
    static final class Writer implements AutoCloseable {
        private static final int PIPE_BYTES = 8 << 20;

        private final byte[] bytes = new byte[SnapshotSink.MAX_MESSAGE_LENGTH];
        private final ExecutorService thread = Executors.newSingleThreadExecutor(Daemons.named("state-writer"));

        /** Takes an engine's state, after which the engine may continue; gives the place with the sizes of its file. */
        Future<Checkpoint> write(ExchangeEngine engine, Checkpoint place, Path folder) {
            PipedInputStream state = new PipedInputStream(PIPE_BYTES);
            Future<Checkpoint> written = null;
            try (DataOutputStream out = new DataOutputStream(new PipedOutputStream(state))) {
                written = thread.submit(() -> store(state, place, folder));
                engine.writeSnapshot((message, offset, length) -> {
                    try {
                        message.getBytes(offset, bytes, 0, length);
                        out.writeInt(length);
                        out.write(bytes, 0, length);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                });
            } catch (IOException | UncheckedIOException e) {
                // The other thread has closed the pipe, and gives the reason.
                await(written);
            }
            return written;
        }

        static Checkpoint await(Future<Checkpoint> written) {
            try {
                return written.get();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new StorageException("interrupted while a snapshot was written");
            } catch (ExecutionException e) {
                throw new StorageException(
                        "cannot write the index: " + e.getCause().getMessage());
            }
        }

        @Override
        public void close() {
            thread.shutdownNow();
            try {
                // The next builder removes unfinished files: none may still be written then.
                thread.awaitTermination(1, TimeUnit.MINUTES);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        /** The file gets its name when it is complete. */
        private static Checkpoint store(InputStream state, Checkpoint place, Path folder) throws IOException {
            Path file = folder.resolve(place.fileName());
            AtomicFile next = AtomicFile.of(file, ".tmp");
            CRC32C checksum = new CRC32C();
            Deflater deflater = new Deflater(Deflater.BEST_SPEED);
            byte[] buffer = new byte[BUFFER_BYTES];
            long stateBytes = 0;
            try (state;
                    OutputStream raw = new CheckedOutputStream(
                            Files.newOutputStream(OwnerOnly.claimFile(next.draft())), checksum);
                    OutputStream out = new DeflaterOutputStream(raw, deflater, BUFFER_BYTES)) {
                int read;
                while ((read = state.readNBytes(buffer, 0, BUFFER_BYTES)) > 0) {
                    out.write(buffer, 0, read);
                    stateBytes += read;
                }
            } finally {
                deflater.end();
            }
            next.commit();
            return place.stored(stateBytes, Files.size(file), checksum.getValue());
        }
    }
}
