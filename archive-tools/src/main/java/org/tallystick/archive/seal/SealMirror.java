package org.tallystick.archive.seal;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.tallystick.archive.proof.GrowingTree;
import org.tallystick.archive.proof.NoProofException;
import org.tallystick.archive.proof.SealFolder;
import org.tallystick.archive.proof.SealGenerations;
import org.tallystick.archive.proof.SealOrigin;
import org.tallystick.archive.proof.SealState;
import org.tallystick.base.AtomicFile;
import org.tallystick.base.Daemons;
import org.tallystick.base.SourceAddress;
import org.tallystick.client.seal.SealKey;

/**
 * Keeps a copy of a seal for a gateway that has no sealer beside it. The copy follows one {@link SealServer}, and the next if that
 * one fails. It never goes back, and serves proofs while no sealer answers.
 */
public final class SealMirror implements AutoCloseable {
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long WARNING_NS = TimeUnit.SECONDS.toNanos(15);
    private static final long STALLED_MS = 70_000;
    private static final int CONNECT_TIMEOUT_MS = 2000;
    private static final int MAX_GENERATIONS = 10_000;

    private final Path home;
    private final List<InetSocketAddress> sealers;
    private final UnaryOperator<String> prover;
    private final Consumer<String> log;
    private final FileChannel lock;
    private final Thread thread;

    /** The failure that was last logged for each sealer, until that sealer serves again. */
    private final Map<InetSocketAddress, String> told = new HashMap<>();

    private boolean hasLock;
    private long heardNs = System.nanoTime();
    private DataInputStream in;
    private DataOutputStream out;
    private volatile Socket connection;
    private volatile String warning;
    private volatile boolean isClosed;

    /**
     * Starts to follow. Of several gateways with one directory, one writes the copy.
     *
     * @param sealers unresolved
     * @param prover answers a sealer's challenge
     */
    public SealMirror(Path home, List<InetSocketAddress> sealers, UnaryOperator<String> prover, Consumer<String> log)
            throws IOException {
        this.home = Files.createDirectories(home);
        this.sealers = List.copyOf(sealers);
        this.prover = prover;
        this.log = log;
        lock = FileChannel.open(home.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        thread = Daemons.named("seal-mirror").newThread(this::run);
        thread.start();
    }

    /** The seal's directory, which exists from the first complete copy on. */
    public Path folder() {
        return home.resolve("current");
    }

    /** Why the copy has not been renewed for a while; else null. */
    public String warning() {
        return warning;
    }

    static void pause() {
        LockSupport.parkNanos(POLL_NS);
    }

    private void run() {
        for (int next = 0; !isClosed; pause()) {
            InetSocketAddress sealer = sealers.get(next);
            long before = heardNs;
            try {
                hasLock = hasLock || lock.tryLock() != null;
                if (hasLock) {
                    follow(sealer);
                }
            } catch (IOException | UncheckedIOException | IllegalStateException | IllegalArgumentException e) {
                // A sealer ends each connection after a minute.
                if (heardNs == before) {
                    next = (next + 1) % sealers.size();
                    onFailure(sealer, Objects.requireNonNullElse(e.getMessage(), "it has closed the connection"));
                }
            }
        }
    }

    private void onFailure(InetSocketAddress sealer, String reason) {
        String why = sealer.getHostString() + ":" + sealer.getPort() + ": " + reason;
        if (!why.equals(told.put(sealer, why)) && !isClosed) {
            log.accept("nothing is copied from the sealer at " + why);
        }
        if (System.nanoTime() - heardNs > WARNING_NS && !isClosed) {
            String text = "no sealer gives new checkpoints, so new fills get no proofs. The last was " + why;
            if (warning == null) {
                log.accept(text);
            }
            warning = text;
        }
    }

    private void follow(InetSocketAddress sealer) throws IOException {
        try (Socket socket = new Socket()) {
            connection = socket;
            SourceAddress.connect(
                    socket, new InetSocketAddress(sealer.getHostString(), sealer.getPort()), CONNECT_TIMEOUT_MS);
            socket.setSoTimeout(SealServer.TIMEOUT_MS);
            socket.setTcpNoDelay(true);
            in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
            out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
            logOn();
            while (!isClosed) {
                renew();
                heardNs = System.nanoTime();
                warning = null;
                told.remove(sealer);
                pause();
            }
        }
    }

    private void logOn() throws IOException {
        if (!SealServer.GREETING.equals(in.readUTF())) {
            throw new ProtocolException("what listens there is no sealer");
        }
        for (String challenge = in.readUTF(); !challenge.isEmpty(); challenge = in.readUTF()) {
            out.writeUTF(prover.apply(challenge));
            out.flush();
        }
        String refusal = in.readUTF();
        if (!refusal.isEmpty()) {
            throw new IOException(refusal);
        }
    }

    private void renew() throws IOException {
        List<String> origins = origins();
        SealFolder own = usable(folder());
        if (own != null && own.checkpoint().origin().equals(origins.get(0))) {
            copy(origins.get(0), folder());
            return;
        }
        if (own != null && !origins.contains(own.checkpoint().origin())) {
            requireSuccessor(own, origins);
        }
        replace(origins);
    }

    /** A sealer that has lost its directory lacks the copy's generation, and must still be a later one of the same seal. */
    private void requireSuccessor(SealFolder own, List<String> origins) throws IOException {
        SealGenerations kept = new SealGenerations(own);
        SealOrigin ours = own.state().origin();
        SealOrigin theirs = SealOrigin.parse(origins.get(0));
        boolean hasSameId = ours.id() != null && ours.id().equals(theirs.id());
        if (!hasSameId && origins.stream().noneMatch(origin -> kept.find(origin) != null)) {
            throw new IOException("it signs another seal, " + theirs + ", and this gateway's copy is of " + ours
                    + ". If that sealer is right, delete " + folder());
        }
        if (theirs.generation() <= ours.generation() || kept.find(origins.get(0)) != null) {
            throw new IOException("it has not followed the last restore");
        }
    }

    private List<String> origins() throws IOException {
        out.writeUTF("");
        out.flush();
        int count = in.readInt();
        if (count < 1 || count > MAX_GENERATIONS) {
            throw new IOException("it has signed no checkpoint yet");
        }
        List<String> origins = new ArrayList<>();
        while (origins.size() < count) {
            origins.add(in.readUTF());
        }
        return origins.stream().distinct().toList();
    }

    /** Null if the directory has no checkpoint, or a power cut has damaged it. */
    private static SealFolder usable(Path folder) {
        try {
            SealFolder seal = SealFolder.exists(folder) ? SealFolder.open(folder) : null;
            return seal != null
                            && Files.size(folder.resolve(SealFolder.HASHES)) >= hashesLength(seal.state())
                            && Files.size(folder.resolve(SealFolder.PATHS))
                                    >= seal.state().paths() * SealFolder.PATH_LENGTH
                    ? seal
                    : null;
        } catch (IOException | IllegalStateException e) {
            return null;
        }
    }

    private static long hashesLength(SealState state) {
        return SealFolder.hashesLength(state.size() / GrowingTree.TILE);
    }

    /** Copies all generations into a second directory, and then points the link at that one. Readers never see a mixture. */
    private void replace(List<String> origins) throws IOException {
        boolean isFirstInUse = Files.isSymbolicLink(folder())
                && Files.readSymbolicLink(folder()).endsWith("a");
        Path next = home.resolve(isFirstInUse ? "b" : "a");
        IoUtil.delete(next.toFile(), false);
        for (int i = origins.size() - 1; i >= 0; i--) {
            copy(origins.get(i), Files.createDirectories(i == 0 ? next : next.resolve(SealGenerations.PREFIX + i)));
        }
        Path link = home.resolve("next");
        Files.deleteIfExists(link);
        AtomicFile.rename(Files.createSymbolicLink(link, next.getFileName()), folder());
        IoUtil.delete(home.resolve(isFirstInUse ? "a" : "b").toFile(), false);
    }

    /** Sealers share the tree, but not all sizes of their checkpoints. So the copy counts the records of its own paths. */
    private void copy(String origin, Path target) throws IOException {
        SealState before = SealFolder.exists(target) ? SealFolder.open(target).state() : null;
        long hashesEnd = before == null ? 0 : hashesLength(before);
        long pathsEnd = before == null ? 0 : before.paths() * SealFolder.PATH_LENGTH;
        long lastSize = before == null ? 0 : before.size() / GrowingTree.TILE * GrowingTree.TILE;
        try (FileChannel hashes = open(target, SealFolder.HASHES);
                FileChannel paths = open(target, SealFolder.PATHS)) {
            Response response;
            do {
                response = request(origin, hashesEnd, lastSize);
                if (before != null && response.state.size() < before.size()) {
                    throw new IOException("its checkpoint is older than this gateway's");
                }
                if (before != null && response.state.size() == before.size()) {
                    if (!Arrays.equals(
                            response.state.checkpoint().root(),
                            before.checkpoint().root())) {
                        throw otherTree(target);
                    }
                    requireProgress(before, target);
                    return;
                }
                hashesEnd = append(hashes, hashesEnd, response.hashes);
                pathsEnd = append(paths, pathsEnd, response.paths);
                if (response.paths.length > 0) {
                    lastSize = ByteBuffer.wrap(response.paths).getLong(response.paths.length - SealFolder.PATH_LENGTH);
                }
            } while (!response.isComplete);
            hashes.force(false);
            paths.force(false);
            publish(target, response, pathsEnd / SealFolder.PATH_LENGTH, before);
        }
    }

    /** A sealer that answers but has stalled must not keep the copy from the others. An idle one signs once a minute. */
    private void requireProgress(SealState own, Path target) throws IOException {
        long ageMs = System.currentTimeMillis()
                - Files.getLastModifiedTime(target.resolve(SealFolder.STATE)).toMillis();
        if (sealers.size() > 1 && ageMs > STALLED_MS) {
            throw new IOException("it has signed nothing after event " + own.size());
        }
    }

    private static void publish(Path target, Response response, long paths, SealState before) throws IOException {
        SealState state = response.state;
        if (before == null) {
            AtomicFile.ownerOnly(target.resolve(SealFolder.PUBLIC_KEY)).forced().write(response.publicKey);
            AtomicFile.ownerOnly(target.resolve(SealFolder.SALT)).forced().write(response.salt);
        }
        SealFolder copy = SealFolder.asOf(target, state.withPaths(paths));
        SealKey key = copy.key();
        key.verify(state.checkpoint());
        if (SealState.checkOf(copy.salt()) != state.saltCheck()
                || !Arrays.equals(
                        new GrowingTree(state.size(), copy::stored, state.openHashes()).root(),
                        state.checkpoint().root())
                || before != null && !continues(copy, before)) {
            throw otherTree(target);
        }
        AtomicFile.ownerOnly(target.resolve(SealFolder.STATE))
                .write(copy.state().bytes());
        AtomicFile.ownerOnly(target.resolve(SealFolder.CHECKPOINT))
                .write(state.checkpoint().text().getBytes(StandardCharsets.UTF_8));
    }

    /** Of a tile that has become full, only the part up to a size that the sealer has noted can be compared without events. */
    private static boolean continues(SealFolder copy, SealState before) {
        long tileBegin = before.size() / GrowingTree.TILE * GrowingTree.TILE;
        long size = copy.state().size() < tileBegin + GrowingTree.TILE
                ? before.size()
                : tileBegin + Math.max(0, copy.signedSizesAt(before.size()).length() - 1);
        try {
            return size == 0
                    || copy.consistency(size, null)
                            .leadsFrom(new GrowingTree(size, copy::stored, before.openHashes()).root());
        } catch (NoProofException e) {
            return false;
        }
    }

    private static IOException otherTree(Path target) {
        return new IOException("its tree does not continue this gateway's copy in " + target);
    }

    private record Response(
            SealState state, byte[] publicKey, byte[] salt, byte[] hashes, byte[] paths, boolean isComplete) {}

    private Response request(String origin, long hashesFrom, long afterSize) throws IOException {
        out.writeUTF(origin);
        out.writeLong(hashesFrom);
        out.writeLong(afterSize);
        out.flush();
        Response response = new Response(SealState.parse(read()), read(), read(), read(), read(), in.readBoolean());
        if (response.paths.length % SealFolder.PATH_LENGTH != 0
                || !response.isComplete && response.paths.length + response.hashes.length == 0) {
            throw new ProtocolException("its response is malformed");
        }
        return response;
    }

    private byte[] read() throws IOException {
        int length = in.readInt();
        if (length < 0 || length > SealServer.CHUNK) {
            throw new ProtocolException("its response is malformed");
        }
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        return bytes;
    }

    private static FileChannel open(Path folder, String name) throws IOException {
        return FileChannel.open(folder.resolve(name), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    private static long append(FileChannel file, long end, byte[] bytes) throws IOException {
        ByteBuffer left = ByteBuffer.wrap(bytes);
        while (left.hasRemaining()) {
            file.write(left, end + left.position());
        }
        return end + bytes.length;
    }

    /** Keeps the lock until the last write has ended, because another gateway may then write the copy. */
    @Override
    public void close() {
        isClosed = true;
        CloseHelper.quietClose(connection);
        LockSupport.unpark(thread);
        try {
            thread.join(SealServer.TIMEOUT_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        CloseHelper.quietClose(lock);
    }
}
