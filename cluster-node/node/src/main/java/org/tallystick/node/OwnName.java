package org.tallystick.node;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.DatagramChannel;
import org.tallystick.node.driver.HostNames;

/**
 * Looks up a node's own name until it has an address of this machine. A name server learns of a new pod late, and
 * names the old one until then.
 */
final class OwnName implements StartWait.Condition {
    private final NodeConfig config;
    private volatile InetAddress address;

    OwnName(NodeConfig config) {
        this.config = config;
    }

    /** Returns false if the node is asked to stop first. */
    boolean await(StartWait wait) {
        // No wait changes an address that is written as a number.
        return config.isSharedMemoryAlone()
                || HostNames.isAddress(config.self().host())
                || wait.await(waits("the name server has not answered"), this);
    }

    /** The address that the wait found; null if there was no wait. Another lookup could return the old address again. */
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
            // The node's own check rejects a non-loopback address.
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
