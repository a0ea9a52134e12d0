package org.tallystick.gateway.feed;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.tallystick.gateway.common.Turns;

/**
 * Accepts connections, and holds them until they have proved a key. One thread serves them all. Connection slots and
 * signature checks are shared by address, and within an address by the participant whose key is claimed. So a flood
 * exhausts only its own quota.
 */
final class Logins implements Runnable {
    static final int MOST = 2048;

    private static final int ACCEPTS_A_ROUND = 64;
    private static final long LOOK_MS = 20;

    private final ServerSocketChannel listener;
    private final Readers readers;
    private final int most;
    private final Selector selector;

    /** With the groups that each is counted in. */
    private final Map<Login, List<?>> groups = new HashMap<>();

    private final Turns<Login> all = new Turns<>();
    private final Queue<Login> checked = new ConcurrentLinkedQueue<>();
    private long lookDueNs = System.nanoTime();

    Logins(ServerSocketChannel listener, Readers readers, int most) throws IOException {
        this.listener = listener;
        this.readers = readers;
        this.most = most;
        selector = Selector.open();
        listener.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
    }

    @Override
    public void run() {
        try (selector) {
            while (listener.isOpen()) {
                selector.select(this::onReady, groups.isEmpty() ? 0 : LOOK_MS);
                long nowNs = System.nanoTime();
                while (!checked.isEmpty()) {
                    advance(checked.remove());
                }
                if (nowNs - lookDueNs >= 0) {
                    lookDueNs = nowNs + TimeUnit.MILLISECONDS.toNanos(LOOK_MS);
                    groups.keySet().stream()
                            .filter(login -> login.isDue(nowNs))
                            .toList()
                            .forEach(this::advance);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot accept readers: " + e.getMessage(), e);
        } finally {
            groups.keySet().forEach(Login::close);
        }
    }

    /** Lets the thread notice that the listener is closed. */
    void wake() {
        selector.wakeup();
    }

    private void onChecked(Login login) {
        checked.add(login);
        wake();
    }

    private void onReady(SelectionKey key) {
        if (key.attachment() instanceof Login login) {
            advance(login);
            return;
        }
        int accepted = 0;
        while (accepted < ACCEPTS_A_ROUND && accept()) {
            accepted++;
        }
    }

    private boolean accept() {
        SocketChannel socket = null;
        try {
            socket = listener.accept();
            if (socket == null) {
                return false;
            }
            advance(new Login(socket, selector, readers, this::onChecked));
            if (all.count() > most) {
                dropOne();
            }
            return true;
        } catch (IOException e) {
            CloseHelper.quietClose(socket);
            if (socket == null) {
                // The process has no file descriptor left, or the listener was closed.
                dropOne();
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
            }
            return false;
        }
    }

    private void dropOne() {
        Login login = all.oldestOfLargestGroup();
        if (login != null) {
            login.close();
            place(login);
        }
    }

    private void advance(Login login) {
        login.advance();
        place(login);
    }

    /** Counts a login where it now belongs. */
    private void place(Login login) {
        List<?> before = groups.get(login);
        List<?> now = login.groups();
        if (before != null && !before.equals(now)) {
            all.remove(groups.remove(login), login);
        }
        if (!now.isEmpty() && !now.equals(before)) {
            groups.put(login, now);
            all.add(now, login);
        }
    }
}
