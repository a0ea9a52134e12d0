package org.tallystick.perf.floor;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.tallystick.base.Sleeper;

/**
 * A process of the floor. It passes each batch on to its followers, writes it, and confirms it to its source once it and
 * half of them have it. The leader's source is the client. A follower is a node without followers.
 */
public final class FloorNode {
    private static final int PAGE_BYTES = 4096;

    /** The log wraps around. It is zeroed in advance, so a sync has no metadata to write. */
    private static final int LOG_BYTES = 8 << 20;

    private static final int MAX_DATAGRAMS_A_READ = 256;

    private final ByteBuffer zeros = ByteBuffer.allocateDirect(1 << 20);
    private final Consumer<SelectionKey> reader = key -> read((FloorLink) key.attachment());
    private final FileChannel log;
    private final boolean isSynced;
    private final FloorLink source;
    private final FloorLink[] followers;
    private long written;
    private long confirmed;
    private long nextBatchNs = System.nanoTime();

    FloorNode(FileChannel log, boolean isSynced, FloorLink source, FloorLink... followers) {
        this.log = log;
        this.isSynced = isSynced;
        this.source = source;
        this.followers = followers.clone();
    }

    /**
     * Runs until standard input closes. For each follower and then for its source, it reads the other end's port there,
     * after writing its own to standard output.
     *
     * @param args the log file, whether to sync it, and the number of followers
     */
    public static void main(String[] args) throws IOException {
        // On Unix this unlinks the file at once, so it does not outlive a killed process.
        try (FileChannel log = FileChannel.open(
                        Path.of(args[0]),
                        StandardOpenOption.CREATE_NEW,
                        StandardOpenOption.WRITE,
                        StandardOpenOption.DELETE_ON_CLOSE);
                Selector selector = Selector.open()) {
            // Larger writes would give the page cache larger units, and each sync would write a whole one.
            ByteBuffer page = ByteBuffer.allocateDirect(PAGE_BYTES);
            for (int offset = 0; offset < LOG_BYTES; offset += PAGE_BYTES) {
                log.write(page.clear(), offset);
            }
            log.force(true);
            FloorLink[] followers = new FloorLink[Integer.parseInt(args[2])];
            for (int i = 0; i < followers.length; i++) {
                followers[i] = link(selector);
            }
            FloorNode node = new FloorNode(log, Boolean.parseBoolean(args[1]), link(selector), followers);
            Thread watcher = new Thread(FloorNode::endWithParent, "parent-watcher");
            watcher.setDaemon(true);
            watcher.start();
            Sleeper.sharpenTimers();
            System.out.write(0);
            System.out.flush();
            while (true) {
                node.step(selector);
            }
        }
    }

    private static FloorLink link(Selector selector) throws IOException {
        FloorLink link = new FloorLink();
        new DataOutputStream(System.out).writeInt(link.port());
        System.out.flush();
        link.connect(new DataInputStream(System.in).readInt());
        link.register(selector);
        return link;
    }

    private static void endWithParent() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            // A broken pipe means the same as its end.
        }
        Runtime.getRuntime().halt(0);
    }

    /** Waits for a datagram or for the time of the next batch, and does what is due. */
    void step(Selector selector) throws IOException {
        // A selector has no timeout below a millisecond, and none is needed: while an acknowledgement is missing, the
        // followers could not start on the next batch, and after that no datagram is urgent.
        if (source.position() > written && confirmed == written) {
            LockSupport.parkNanos(nextBatchNs - System.nanoTime());
            selector.selectNow(reader);
        } else {
            selector.select(reader);
        }
        confirm();
        long nowNs = System.nanoTime();
        if (source.position() > written && nowNs - nextBatchNs >= 0) {
            nextBatchNs = nowNs + source.batchIntervalNs();
            replicate(source.position());
            write(source.position());
            confirm();
        }
    }

    private void read(FloorLink link) {
        try {
            long before = link.position();
            int count = 0;
            while (count < MAX_DATAGRAMS_A_READ && link.receive()) {
                count++;
                if (!link.equals(source) && link.position() == written) {
                    return;
                }
            }
            // The source repeats its position if it misses an answer.
            if (link.equals(source) && link.position() == before) {
                replicate(written);
                source.send(confirmed, 0);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void replicate(long position) throws IOException {
        for (FloorLink follower : followers) {
            follower.send(position, 0);
        }
    }

    private void write(long position) throws IOException {
        long offset = written * FloorLink.MESSAGE_BYTES;
        long end = position * FloorLink.MESSAGE_BYTES;
        while (offset < end) {
            long length = Math.min(end - offset, zeros.capacity() - offset % zeros.capacity());
            offset += log.write(zeros.clear().limit((int) length), offset % LOG_BYTES);
        }
        if (isSynced) {
            log.force(false);
        }
        written = position;
    }

    private void confirm() throws IOException {
        long majority = followers.length == 0 ? written : confirmed;
        for (FloorLink follower : followers) {
            if (follower.position() > majority && 2 * followersAt(follower.position()) >= followers.length) {
                majority = follower.position();
            }
        }
        if (majority > confirmed) {
            confirmed = majority;
            source.send(confirmed, 0);
        }
    }

    private int followersAt(long position) {
        int count = 0;
        for (FloorLink follower : followers) {
            count += follower.position() >= position ? 1 : 0;
        }
        return count;
    }
}
