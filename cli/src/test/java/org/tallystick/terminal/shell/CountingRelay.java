package org.tallystick.terminal.shell;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicLong;
import org.tallystick.base.Daemons;

/** Passes TCP connections on to a server on this machine, and counts the bytes that the server sends. */
final class CountingRelay implements AutoCloseable {
    final AtomicLong answeredBytes = new AtomicLong();

    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());

    CountingRelay(String serverAddress) throws IOException {
        int port = Integer.parseInt(serverAddress.substring(serverAddress.lastIndexOf(':') + 1));
        inBackground(() -> {
            while (!listener.isClosed()) {
                Socket client = listener.accept();
                Socket server = new Socket(listener.getInetAddress(), port);
                inBackground(() -> copy(client, server, new AtomicLong()));
                inBackground(() -> copy(server, client, answeredBytes));
            }
        });
    }

    String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    private static void copy(Socket from, Socket to, AtomicLong count) throws IOException {
        try (from;
                to) {
            byte[] bytes = new byte[1 << 16];
            int length;
            while ((length = from.getInputStream().read(bytes)) > 0) {
                count.addAndGet(length);
                to.getOutputStream().write(bytes, 0, length);
            }
        }
    }

    private static void inBackground(Job job) {
        Daemons.named("relay")
                .newThread(() -> {
                    try {
                        job.run();
                    } catch (IOException e) {
                        // One side has closed.
                    }
                })
                .start();
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }

    @FunctionalInterface
    private interface Job {
        void run() throws IOException;
    }
}
