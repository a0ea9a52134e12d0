package org.tallystick.gateway.polling;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.CloseHelper;
import org.tallystick.node.local.TestPorts;

/** A loopback HTTP proxy in front of one gateway. It treats a share of the requests badly. */
final class UnrulyProxy implements AutoCloseable {
    /** What goes wrong, and in how many of 10,000 requests. */
    enum Mischief {
        DELAY(200),
        /** The gateway gets the request twice. */
        REPEAT(200),
        /** The gateway gets a much earlier command once more. */
        REPEAT_LATE(100),
        /** The answer is one that an equal request got earlier. */
        STALE(2500),
        DROP_REQUEST(100),
        DROP_ANSWER(200),
        CUT_ANSWER(100),
        /** No answer, on a connection that stays open. */
        SILENCE(5),
        ERROR_BEFORE(100),
        ERROR_AFTER(100),
        THROTTLE(100),
        NONE(10_000);

        private final int share;

        Mischief(int share) {
            this.share = share;
        }
    }

    private static final int REMEMBERED = 4096;

    final Map<Mischief, Integer> done;
    volatile boolean isUnruly;

    /** If set, the answer to everything. */
    volatile String fixedAnswer;

    private final int gatewayPort;
    private final Random random;
    private final ServerSocket server = new ServerSocket(TestPorts.free(), 256, InetAddress.getLoopbackAddress());
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<String, String> answers = new ConcurrentHashMap<>();
    private volatile String oldCommand;

    UnrulyProxy(URI gateway, long seed, Map<Mischief, Integer> done) throws IOException {
        this.done = done;
        gatewayPort = gateway.getPort();
        random = new Random(seed);
        threads.submit(() -> {
            while (true) {
                Socket client = server.accept();
                sockets.add(client);
                threads.execute(() -> serve(client));
            }
        });
    }

    URI address() {
        return URI.create("http://127.0.0.1:" + server.getLocalPort());
    }

    private void serve(Socket socket) {
        try (socket;
                Socket upstream = new Socket(InetAddress.getLoopbackAddress(), gatewayPort)) {
            Wire client = new Wire(socket);
            Wire gateway = new Wire(upstream);
            while (!socket.isClosed()) {
                String request = client.read();
                client.write(fixedAnswer == null ? answer(request, client, gateway) : fixedAnswer);
            }
        } catch (IOException e) {
            // Either side has left, or was made to.
        } finally {
            sockets.remove(socket);
        }
    }

    private String answer(String request, Wire client, Wire gateway) throws IOException {
        String stale = answers.get(request);
        Mischief mischief = choose();
        mischief = mischief == Mischief.STALE && stale == null ? Mischief.NONE : mischief;
        done.merge(mischief, 1, Integer::sum);
        return switch (mischief) {
            case STALE -> stale;
            case DROP_REQUEST -> throw new IOException("dropped");
            case ERROR_BEFORE -> response("503 Unavailable", "{\"code\":\"UNAVAILABLE\"}");
            case THROTTLE -> response("429 Too Many Requests\r\nRetry-After: 0", "{\"code\":\"RATE_LIMITED\"}");
            default -> forward(mischief, request, client, gateway);
        };
    }

    private String forward(Mischief mischief, String request, Wire client, Wire gateway) throws IOException {
        String answer = gateway.ask(request);
        if (answers.size() > REMEMBERED) {
            answers.clear();
        }
        answers.putIfAbsent(request, answer);
        switch (mischief) {
            case DELAY -> LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(random.nextInt(200)));
            case REPEAT -> answer = gateway.ask(request);
            case REPEAT_LATE -> {
                gateway.ask(oldCommand == null ? request : oldCommand);
                oldCommand = request.startsWith("POST") ? request : oldCommand;
            }
            case DROP_ANSWER, CUT_ANSWER -> {
                client.write(
                        answer.substring(0, mischief == Mischief.CUT_ANSWER ? random.nextInt(answer.length()) : 0));
                throw new IOException("dropped");
            }
            case SILENCE -> answer = "";
            case ERROR_AFTER ->
                answer = response(
                        List.of("200 OK", "404 Not Found", "502 Bad Gateway", "504 Timeout")
                                .get(random.nextInt(4)),
                        "<html>");
            default -> {
                // As the gateway gave it.
            }
        }
        return answer;
    }

    private Mischief choose() {
        if (isUnruly && !done.containsKey(Mischief.SILENCE)) {
            // Too rare to be left to chance in a short campaign.
            return Mischief.SILENCE;
        }
        int draw = isUnruly ? random.nextInt(10_000) : 9_999;
        int index = 0;
        while (draw >= Mischief.values()[index].share) {
            draw -= Mischief.values()[index++].share;
        }
        return Mischief.values()[index];
    }

    static String response(String status, String body) {
        return "HTTP/1.1 " + status + "\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
    }

    @Override
    public void close() throws IOException {
        server.close();
        threads.shutdownNow();
        CloseHelper.quietCloseAll(sockets);
    }

    /** Whole HTTP messages over a socket. Both sides state the length of every body. */
    private record Wire(DataInputStream in, OutputStream out) {
        private static final Pattern LENGTH = Pattern.compile("(?i)\r\ncontent-length: (\\d+)");

        Wire(Socket socket) throws IOException {
            this(new DataInputStream(new BufferedInputStream(socket.getInputStream())), socket.getOutputStream());
            socket.setTcpNoDelay(true);
        }

        String ask(String request) throws IOException {
            write(request);
            return read();
        }

        void write(String message) throws IOException {
            out.write(message.getBytes(StandardCharsets.ISO_8859_1));
        }

        String read() throws IOException {
            StringBuilder head = new StringBuilder();
            for (int lastFour = 0; lastFour != 0x0D0A0D0A; head.append((char) (lastFour & 0xFF))) {
                lastFour = lastFour << 8 | in.readUnsignedByte();
            }
            Matcher length = LENGTH.matcher(head);
            byte[] body = new byte[length.find() ? Integer.parseInt(length.group(1)) : 0];
            in.readFully(body);
            return head + new String(body, StandardCharsets.ISO_8859_1);
        }
    }
}
