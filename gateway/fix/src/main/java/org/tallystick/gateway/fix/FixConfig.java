package org.tallystick.gateway.fix;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.gateway.common.ServerCertificate;
import org.tallystick.gateway.common.Tls;
import org.tallystick.gateway.fix.session.ScheduleOptions;

/**
 * How a FIX gateway runs.
 *
 * @param principal the participant of its connection, which represents those of its clients
 * @param tokenFolder has API tokens and revocations beside those of the log; null for none
 * @param tls each new connection gets its present certificate; null for plain TCP
 * @param allowsPlain whether it listens beyond loopback without TLS
 * @param messageLog null for none
 * @param log takes what an operator should know
 */
public record FixConfig(
        ExchangeEndpoint exchange,
        String principal,
        Path tokenFolder,
        InetSocketAddress address,
        ServerCertificate tls,
        boolean allowsPlain,
        int maxSessions,
        Path messageLog,
        Consumer<String> log,
        ScheduleOptions schedules) {
    public static final int PORT = 9878;
    public static final int MAX_SESSIONS = 2048;

    /** The files of the message log take this much together. */
    static final long MESSAGE_LOG_BYTES = 512 << 20;

    public FixConfig {
        checked(address, tls != null || allowsPlain, maxSessions);
    }

    /** Returns the address, or reports what is wrong before an exchange is reached. */
    public static InetSocketAddress checked(InetSocketAddress address, boolean mayLeaveLoopback, int maxSessions) {
        if (address.isUnresolved()) {
            throw new IllegalArgumentException("the host '" + address.getHostString() + "' is not known");
        }
        Tls.requireBeyondLoopback(
                address.getHostString(),
                address.getAddress().isLoopbackAddress(),
                mayLeaveLoopback,
                "--allow-plain",
                "API tokens");
        if (maxSessions < 1) {
            throw new IllegalArgumentException("--max-sessions " + maxSessions + ": expected 1 or more");
        }
        return address;
    }

    /** On loopback, without TLS; port 0 is any free one. */
    public static FixConfig of(
            ExchangeEndpoint exchange,
            String principal,
            Path tokenFolder,
            int port,
            Path messageLog,
            Consumer<String> log) {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        return new FixConfig(
                exchange,
                principal,
                tokenFolder,
                address,
                null,
                false,
                MAX_SESSIONS,
                messageLog,
                log,
                ScheduleOptions.UNSET);
    }

    /** The same with these values of {@code --schedule}. */
    public FixConfig withSchedules(String... options) {
        return new FixConfig(
                exchange,
                principal,
                tokenFolder,
                address,
                tls,
                allowsPlain,
                maxSessions,
                messageLog,
                log,
                ScheduleOptions.parse(List.of(options)));
    }
}
