package org.tallystick.node.metrics;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.base.SourceAddress;

/** Reads the pages of a {@link PageServer} at {@code HOST:PORT}. */
public record PageClient(String address) {
    private static final int CONNECT_TIMEOUT_MS = 3000;
    private static final int READ_TIMEOUT_MS = 5000;
    private static final int MAX_BYTES = 16 << 20;
    private static final Pattern HEAD = Pattern.compile("(?s)HTTP/1\\.\\d (\\d{3}).*?\r\n\r\n");
    private static final Pattern LENGTH = Pattern.compile("(?im)^Content-Length: *(\\d{1,9})");

    /** Throws the first line of any response but 200, and otherwise what the network throws. */
    public String read(String path) throws IOException {
        int colon = address.lastIndexOf(':');
        InetSocketAddress target =
                new InetSocketAddress(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
        // Java's own HTTP clients cannot choose their source address.
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            SourceAddress.connect(socket, target, CONNECT_TIMEOUT_MS);
            socket.setSoTimeout(READ_TIMEOUT_MS);
            socket.getOutputStream()
                    .write(("GET " + path + " HTTP/1.0\r\nHost: " + address + "\r\n\r\n")
                            .getBytes(StandardCharsets.UTF_8));
            return bodyOf(socket.getInputStream().readNBytes(MAX_BYTES));
        }
    }

    private static String bodyOf(byte[] response) throws IOException {
        Matcher head = HEAD.matcher(new String(response, StandardCharsets.ISO_8859_1));
        if (!head.lookingAt()) {
            throw new SocketException("the connection has ended without a response");
        }
        Matcher stated = LENGTH.matcher(head.group());
        int length = response.length - head.end();
        if (stated.find() && Integer.parseInt(stated.group(1)) != length) {
            throw new SocketException("the response is incomplete");
        }
        String text = new String(response, head.end(), length, StandardCharsets.UTF_8);
        if (Integer.parseInt(head.group(1)) != PageServer.OK) {
            throw new IOException(text.lines().findFirst().orElse("it is not ready"));
        }
        return text;
    }
}
