package org.tallystick.node;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.tallystick.base.Addresses;
import org.tallystick.base.SourceAddress;
import org.tallystick.node.driver.HostNames;

/**
 * Waits until this machine has the addresses that a node binds. A tunnel may come up after the node. A name server learns
 * of a new pod late, and returns the old pod's address until then.
 */
final class OwnName implements StartWait.Condition {
    private final NodeConfig config;
    private final boolean isPrivateNetwork;
    private volatile InetAddress address;
    private volatile boolean hasMetricsAddress;

    OwnName(NodeConfig config, boolean isPrivateNetwork) {
        this.config = config;
        this.isPrivateNetwork = isPrivateNetwork;
    }

    /** Returns false if the node is asked to stop first. Throws an {@link IllegalStateException} for a public member. */
    boolean await(StartWait wait) {
        if (config.isSharedMemoryAlone()) {
            return true;
        }
        // The names of the others may not resolve yet. Each member checks its own.
        config.members().stream()
                .map(Member::host)
                .filter(HostNames::isAddress)
                .forEach(host -> Addresses.of(host).forEach(each -> requirePrivate(host, each)));
        if (!wait.await(waits(config.self().host(), "the name server has not answered"), this)) {
            return false;
        }
        requirePrivate(config.self().host(), address);
        SourceAddress.use(address.getHostAddress());
        return true;
    }

    private void requirePrivate(String host, InetAddress resolved) {
        if (config.isOpenNetwork() && !isPrivateNetwork && Addresses.isPublic(resolved)) {
            throw new IllegalStateException("the member " + host + " has a public address, and members neither encrypt"
                    + " nor authenticate the log. Use a private network or a tunnel. If no stranger can reach or read"
                    + " this network, set privateNetwork=true");
        }
    }

    /** The address that the wait found, or null without a wait. A new lookup could return the old address again. */
    InetAddress address() {
        return address;
    }

    @Override
    public boolean canServeMetrics() {
        return hasMetricsAddress;
    }

    @Override
    public String obstacle() {
        String metrics = Objects.toString(config.metricsAddress(), "");
        String noMetrics = config.isOpenNetwork() && metrics.matches("([^:]+|\\[.+]):\\d+")
                ? find(metrics.substring(0, metrics.lastIndexOf(':')), any -> {})
                : null;
        hasMetricsAddress = noMetrics == null;
        String noMember = find(config.self().host(), found -> {
            address = found;
        });
        return noMember == null ? noMetrics : noMember;
    }

    /** Reports the host's address on this machine, or else returns what is missing. */
    private String find(String host, Consumer<InetAddress> onFound) {
        List<InetAddress> all = Addresses.of(host);
        for (InetAddress each : all) {
            // On a closed network, accept a non-loopback address too: MachineCheck then fails the start with a reason.
            if (isOfThisMachine(each) || !config.isOpenNetwork() && !each.isLoopbackAddress()) {
                onFound.accept(each);
                return null;
            }
        }
        if (all.isEmpty()) {
            return waits(host, "it does not resolve");
        }
        return HostNames.isAddress(host)
                ? "waits for its address " + host + ": no interface of this machine has it"
                : waits(
                        host,
                        "it resolves to " + all.get(0).getHostAddress() + ", which is not an address of this machine");
    }

    private static String waits(String host, String why) {
        return "waits for its name " + host + ": " + why;
    }

    private static boolean isOfThisMachine(InetAddress address) {
        try (DatagramChannel channel = DatagramChannel.open()) {
            channel.bind(new InetSocketAddress(address, 0));
            return true;
        } catch (IOException | IllegalArgumentException e) {
            return false;
        }
    }
}
