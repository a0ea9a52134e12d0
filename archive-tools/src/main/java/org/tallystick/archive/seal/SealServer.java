package org.tallystick.archive.seal;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.agrona.CloseHelper;
import org.tallystick.archive.proof.GrowingTree;
import org.tallystick.archive.proof.SealFolder;
import org.tallystick.archive.proof.SealGenerations;
import org.tallystick.base.Daemons;

/**
 * Serves a seal's directory, without the signing key, to the {@link SealMirror}s of gateways. The salt is secret, so a client
 * must first prove a key with the role view. {@code docs/operating/seal.md} describes the protocol.
 */
public final class SealServer implements AutoCloseable {
    static final String GREETING = "tallystick-seal-1";
    static final int TIMEOUT_MS = 10_000;

    /** The most bytes of each of the two growing files in one response. */
    static final int CHUNK = 1 << 20;

    /** Of connections that have not proved a key, and again of those that have. Beyond it, the oldest is closed. */
    static final int MAX_CONNECTIONS = 64;

    /** A client proves its key again after this time, so that a revocation takes effect. */
    private static final long LIFETIME_NS = TimeUnit.MINUTES.toNanos(1);

    private final Path folder;
    private final Doorman doorman;
    private final ServerSocket listener = new ServerSocket();
    private final Deque<Socket> strangers = new ConcurrentLinkedDeque<>();
    private final Deque<Socket> admitted = new ConcurrentLinkedDeque<>();

    /** Checks the key of a client. */
    @FunctionalInterface
    public interface Doorman {
        /** Returns why the client is rejected, or null. The client answers one challenge. */
        String refusal(UnaryOperator<String> client);
    }

    public SealServer(Path folder, InetSocketAddress address, Doorman doorman) throws IOException {
        this.folder = folder;
        this.doorman = doorman;
        try {
            listener.setReuseAddress(true);
            listener.bind(address);
        } catch (IOException e) {
            listener.close();
            throw e;
        }
        Daemons.named("seal-server").newThread(this::accept).start();
    }

    public int port() {
        return listener.getLocalPort();
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket socket = listener.accept();
                add(socket, strangers);
                Daemons.named("seal-client").newThread(() -> serve(socket)).start();
            } catch (IOException e) {
                SealMirror.pause();
            }
        }
    }

    private void add(Socket socket, Deque<Socket> connections) {
        connections.add(socket);
        if (connections.size() > MAX_CONNECTIONS || listener.isClosed()) {
            CloseHelper.quietClose(listener.isClosed() ? socket : connections.poll());
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            socket.setSoTimeout(TIMEOUT_MS);
            socket.setTcpNoDelay(true);
            DataInputStream in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
            DataOutputStream out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
            out.writeUTF(GREETING);
            String refusal = doorman.refusal(challenge -> ask(challenge, in, out));
            if (refusal == null && strangers.remove(socket)) {
                add(socket, admitted);
            }
            // An empty challenge ends the logon, and an empty refusal admits the client.
            out.writeUTF("");
            out.writeUTF(refusal == null ? "" : refusal);
            out.flush();
            long beganNs = System.nanoTime();
            while (refusal == null && System.nanoTime() - beganNs < LIFETIME_NS) {
                answer(in, out);
                out.flush();
            }
        } catch (IOException | UncheckedIOException | IllegalStateException ignored) {
            // The client has gone, or the sealer is changing generations. A mirror connects again.
        } finally {
            strangers.remove(socket);
            admitted.remove(socket);
        }
    }

    private static String ask(String challenge, DataInputStream in, DataOutputStream out) {
        try {
            out.writeUTF(challenge);
            out.flush();
            return in.readUTF();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void answer(DataInputStream in, DataOutputStream out) throws IOException {
        String origin = in.readUTF();
        if (origin.isEmpty()) {
            List<SealFolder> all = generations();
            out.writeInt(all.size());
            for (SealFolder each : all) {
                out.writeUTF(each.checkpoint().origin());
            }
            return;
        }
        long hashesFrom = Math.max(0, in.readLong());
        long afterSize = in.readLong();
        SealFolder seal = new SealGenerations(SealFolder.open(folder)).find(origin);
        if (seal == null) {
            throw new IOException("no generation has that origin");
        }
        write(out, seal.state().bytes());
        write(out, Files.readAllBytes(seal.path().resolve(SealFolder.PUBLIC_KEY)));
        write(out, Files.readAllBytes(seal.path().resolve(SealFolder.SALT)));
        long hashesEnd = SealFolder.hashesLength(seal.state().size() / GrowingTree.TILE);
        write(out, read(seal, SealFolder.HASHES, hashesFrom, Math.min(CHUNK, hashesEnd - hashesFrom)));
        long first = seal.pathsBefore(afterSize + 1);
        long count = Math.min(CHUNK / SealFolder.PATH_LENGTH, seal.state().paths() - first);
        write(out, read(seal, SealFolder.PATHS, first * SealFolder.PATH_LENGTH, count * SealFolder.PATH_LENGTH));
        out.writeBoolean(
                hashesFrom + CHUNK >= hashesEnd && first + count == seal.state().paths());
    }

    /** The current generation first; none before the first checkpoint. */
    private List<SealFolder> generations() {
        List<SealFolder> all = new ArrayList<>();
        if (SealFolder.exists(folder)) {
            all.add(SealFolder.open(folder));
            all.addAll(new SealGenerations(all.get(0)).earlier());
        }
        return all;
    }

    private static byte[] read(SealFolder seal, String name, long from, long length) throws IOException {
        byte[] bytes = new byte[(int) Math.max(0, length)];
        try (RandomAccessFile file =
                new RandomAccessFile(seal.path().resolve(name).toFile(), "r")) {
            file.seek(from);
            file.readFully(bytes);
        }
        return bytes;
    }

    private static void write(DataOutputStream out, byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    @Override
    public void close() {
        CloseHelper.quietClose(listener);
        strangers.forEach(CloseHelper::quietClose);
        admitted.forEach(CloseHelper::quietClose);
    }
}
