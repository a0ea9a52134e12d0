package org.tallystick.node;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.DatagramChannel;
import org.tallystick.node.driver.HostNames;

/**
 * Resolves a node's own host name until the result is an address of this machine. A name server learns of a new pod
 * late, and returns the old pod's address until then.
 */
final class OwnName implements StartWait.Condition {
    private final NodeConfig config;
    private volatile InetAddress address;

    OwnName(NodeConfig config) {
        this.config = config;
    }

    /** Waits until the name resolves to this machine. Returns false if the node is asked to stop first. */
    boolean await(StartWait wait) {
        // A literal IP address cannot change, so there is nothing to wait for.
        return config.isSharedMemoryAlone()
                || HostNames.isAddress(config.self().host())
                || wait.await(waits("the name server has not answered"), this);
    }

    /** The address that the wait found, or null without a wait. A new lookup could return the old address again. */
    InetAddress address() {
        return address;
    }

    @Override
    public String obstacle() {
        InetAddress[] all;
        try {
            all = InetAddress.getAllByName(config.self().host());
        } catch (UnknownHostException e) {
            return waits("it does not resolve");
        }
        for (InetAddress each : all) {
            // On a closed network, accept a non-loopback address too: MachineCheck then fails the start with a reason.
            if (isOfThisMachine(each) || !config.isOpenNetwork() && !each.isLoopbackAddress()) {
                address = each;
                return null;
            }
        }
        return waits("it resolves to " + all[0].getHostAddress() + ", which is not an address of this machine");
    }

    private String waits(String why) {
        return "waits for its name " + config.self().host() + ": " + why;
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
