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

    /** False where the node is told to stop before. */
    boolean await(StartWait wait) {
        // No wait changes an address that is written as a number.
        return config.isSharedMemoryAlone()
                || HostNames.isAddress(config.self().host())
                || wait.await(waits("the name server has not answered"), this);
    }

    /** What the wait found; null where there was none. Asking again could give the old address once more. */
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
            // The node's own check refuses an address beyond loopback.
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
