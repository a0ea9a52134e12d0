package org.tallystick.client.access;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import org.agrona.CloseHelper;

/**
 * A session's name that one client has for a while. An exchange keeps a session until somebody removes it, so short-lived programs must use
 * names again; and two that use one name at once supersede each other. A lease locks the first free file of its prefix in
 * the temporary folder, or in that of the system property {@code tally.sessions}.
 * The file keeps a random tag, so other machines and users have other names.
 */
public final class SessionLease implements AutoCloseable {
    private static final int MAX_SLOTS = 1_000;
    private static final int TAG_BYTES = 5;

    /** To open and close a file that this process has locked would end the lock. */
    private static final Map<Path, SessionLease> HELD = new HashMap<>();

    private final Path file;
    private final FileChannel channel;
    private final String name;

    private SessionLease(Path file, FileChannel channel, String name) {
        this.file = file;
        this.channel = channel;
        this.name = name;
    }

    /**
     * {@return a lease, which ends with {@link #close} or with the process}
     *
     * @param prefix 1 to 12 letters, digits or dashes
     */
    public static SessionLease take(String prefix) {
        return take(folder(), "", prefix);
    }

    static Path folder() {
        return Path.of(
                System.getProperty("tally.sessions", System.getProperty("java.io.tmpdir")),
                "tally-sessions-" + System.getProperty("user.name"));
    }

    static SessionLease take(Path folder, String holder, String prefix) {
        if (!prefix.matches("[\\w-]{1,12}")) {
            throw new IllegalArgumentException("prefix '" + prefix + "': expected 1 to 12 letters, digits or dashes");
        }
        synchronized (HELD) {
            try {
                Files.createDirectories(folder);
                for (int slot = 0; slot < MAX_SLOTS; slot++) {
                    Path file = folder.resolve(prefix + "." + holder + "." + slot);
                    if (!HELD.containsKey(file) && tryLock(file, prefix)) {
                        return HELD.get(file);
                    }
                }
            } catch (IOException e) {
                throw new UncheckedIOException("cannot lease a session's name in " + folder, e);
            }
        }
        throw new IllegalStateException(MAX_SLOTS + " sessions '" + prefix + "' are in use on this machine");
    }

    private static boolean tryLock(Path file, String prefix) throws IOException {
        FileChannel channel = FileChannel.open(
                file,
                StandardOpenOption.CREATE,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                LinkOption.NOFOLLOW_LINKS);
        try {
            if (channel.tryLock() == null) {
                return false;
            }
            byte[] tag = new byte[TAG_BYTES];
            if (channel.read(ByteBuffer.wrap(tag), 0) < TAG_BYTES) {
                new SecureRandom().nextBytes(tag);
                channel.write(ByteBuffer.wrap(tag), 0);
            }
            HELD.put(
                    file,
                    new SessionLease(
                            file, channel, prefix + "-" + HexFormat.of().formatHex(tag)));
            return true;
        } finally {
            if (!HELD.containsKey(file)) {
                channel.close();
            }
        }
    }

    /** {@return the session's name, such as {@code tally-3fa9c01b7e}} */
    public String name() {
        return name;
    }

    /** Frees the name for the next client. */
    @Override
    public void close() {
        synchronized (HELD) {
            CloseHelper.quietClose(channel);
            HELD.remove(file, this);
        }
    }
}
