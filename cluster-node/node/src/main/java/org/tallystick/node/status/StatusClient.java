package org.tallystick.node.status;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.tallystick.base.SourceAddress;
import org.tallystick.codecs.keys.SigningKey;
import org.tallystick.node.Member;
import org.tallystick.node.NodeConfig;

/** Asks one member. The key may be null. */
record StatusClient(Member member, SigningKey key, Duration timeout) {
    /** Throws if no member responds within the timeout. */
    MemberAnswer ask(String verb) throws IOException {
        return send(greeting -> StatusRequest.of(verb, greeting, key).line());
    }

    /** The same with any line, which may depend on the member's greeting. */
    MemberAnswer send(UnaryOperator<String> request) throws IOException {
        long endNs = System.nanoTime() + timeout.toNanos();
        InetSocketAddress address = new InetSocketAddress(member.host(), member.basePort());
        if (address.isUnresolved()) {
            throw new UnknownHostException("the host is not known");
        }
        try (Socket socket = new Socket()) {
            SourceAddress.connect(socket, address, leftMs(endNs));
            String greeting = read(socket, "\n", endNs).strip();
            if (!greeting.matches(StatusRequest.GREETING + "[0-9a-f]{64}")) {
                throw new ProtocolException("what listens there is no member");
            }
            String line = request.apply(greeting) + "\n";
            socket.getOutputStream().write(line.getBytes(StandardCharsets.US_ASCII));
            return checked(MemberAnswer.parse(read(socket, "\n\n", endNs)));
        } catch (IllegalArgumentException e) {
            throw new IOException("its answer cannot be read", e);
        }
    }

    private static MemberAnswer checked(MemberAnswer answer) throws IOException {
        long members = answer.number(MemberAnswer.MEMBERS);
        int id = answer.status().id();
        if (id < 0 || id >= members || members > NodeConfig.MAX_MEMBERS) {
            throw new ProtocolException("it calls itself member " + id + " of " + members);
        }
        return answer;
    }

    /** The member sends nothing behind the end, until it is asked. */
    private static String read(Socket socket, String end, long endNs) throws IOException {
        InputStream in = socket.getInputStream();
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        byte[] part = new byte[MemberAnswer.MAX_LENGTH];
        int count = 0;
        while (count >= 0
                && all.size() < part.length
                && !all.toString(StandardCharsets.UTF_8).endsWith(end)) {
            socket.setSoTimeout(leftMs(endNs));
            count = in.read(part);
            all.write(part, 0, Math.max(0, count));
        }
        return all.toString(StandardCharsets.UTF_8);
    }

    private static int leftMs(long endNs) throws SocketTimeoutException {
        long left = TimeUnit.NANOSECONDS.toMillis(endNs - System.nanoTime());
        if (left <= 0) {
            throw new SocketTimeoutException("timed out");
        }
        return (int) left;
    }
}
