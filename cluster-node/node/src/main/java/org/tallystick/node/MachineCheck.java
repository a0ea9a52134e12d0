package org.tallystick.node;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.DatagramChannel;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.tallystick.node.capacity.ClientCapacity;
import org.tallystick.node.capacity.SharedMemoryBudget;
import org.tallystick.node.driver.Sockets;

/** Looks at the machine before any part of a node starts: what would fail later, and half done, is refused at once. */
final class MachineCheck {
    /** Room that a node needs on its disk to start: a few segments of log, event stream and snapshot. */
    private static final long LEAST_DISK_BYTES = 512L << 20;

    /** So that it does not stop for its disk as soon as it has started. */
    private static final long LEAST_BEYOND_RESERVE_BYTES = 256L << 20;

    /** Room that a node's media driver takes in shared memory, and some to spare. */
    private static final long LEAST_SHARED_MEMORY_BYTES = 192L << 20;

    private MachineCheck() {}

    /**
     * Throws an {@link IllegalStateException} that says what is wrong, and what to do. Returns the address of the node's
     * host, null where it binds no port; {@code known} is that address, or null to look it up.
     */
    static InetAddress check(NodeConfig config, Path aeronFolder, InetAddress known) {
        checkRoom(
                config.diskReserve() > LEAST_BEYOND_RESERVE_BYTES
                        ? "with this diskReserve, the data folder"
                        : "the data folder",
                config.folder(),
                Math.max(LEAST_DISK_BYTES, config.diskReserve() + LEAST_BEYOND_RESERVE_BYTES));
        return checkWithoutDisk(config, aeronFolder, known);
    }

    static void checkSharedMemory(Path aeronFolder) {
        checkRoom("shared memory", aeronFolder.toAbsolutePath().getParent(), LEAST_SHARED_MEMORY_BYTES);
    }

    static InetAddress checkWithoutDisk(NodeConfig config, Path aeronFolder, InetAddress known) {
        checkSharedMemory(aeronFolder);
        if (config.isSharedMemoryAlone()) {
            config.access().check(null);
            return null;
        }
        InetAddress own = known == null ? resolve(config.self().host()) : known;
        checkAddresses(config, own);
        checkPorts(config.self(), own);
        return own;
    }

    /** Throws an {@link IllegalStateException} where shared memory cannot hold the node's own buffers and a few clients. */
    static ClientCapacity measureRoom(NodeConfig config, Path aeronFolder, Consumer<String> warnings) {
        File memory = nearestExisting(aeronFolder.toAbsolutePath().getParent()).toFile();
        File disk = config.folder().toFile();
        NodeConfig.Buffers buffers = config.buffers();
        boolean isSet = buffers.sharedMemory() > 0 && buffers.sharedMemory() < memory.getTotalSpace();
        SharedMemoryBudget plan = new SharedMemoryBudget(
                isSet ? buffers.sharedMemory() : memory.getTotalSpace(),
                config.members().size(),
                buffers.logTermLength(),
                buffers.termLength(),
                config.maxConnections());
        if (plan.capacity() < plan.least()) {
            throw new IllegalStateException(
                    (isSet ? "the setting sharedMemory allows " : "shared memory " + memory + " has ")
                            + (plan.capacity() >> 20) + " MiB, and this node needs at least "
                            + ((plan.least() >> 20) + 1)
                            + ": enlarge it, or lower logTermLength, termLength or maxConnections");
        }
        return new ClientCapacity(
                plan, memory::getUsableSpace, () -> disk.getUsableSpace() - config.diskReserve(), warnings);
    }

    private static Path nearestExisting(Path folder) {
        Path existing = folder.toAbsolutePath();
        while (!Files.exists(existing)) {
            existing = existing.getParent();
        }
        return existing;
    }

    private static void checkRoom(String what, Path folder, long leastBytes) {
        try {
            FileStore store = Files.getFileStore(nearestExisting(folder));
            if (store.getUsableSpace() < leastBytes) {
                throw new IllegalStateException(what + " " + folder + " has free space for "
                        + (store.getUsableSpace() >> 20) + " MiB, a node needs at least " + (leastBytes >> 20));
            }
        } catch (IOException e) {
            throw new IllegalStateException(what + " " + folder + " cannot be used: " + e.getMessage(), e);
        }
    }

    static void checkAddresses(NodeConfig config, InetAddress own) {
        Set<String> seen = new HashSet<>();
        List<Member> members = config.members();
        for (int id = 0; id < members.size(); id++) {
            Member member = members.get(id);
            for (int port = member.basePort(); port < member.basePort() + Member.PORTS; port++) {
                if (!seen.add(member.host() + ":" + port)) {
                    throw new IllegalStateException("member " + id + " at " + member + " shares port " + port
                            + " with another: each takes " + Member.PORTS + " in a row");
                }
            }
        }
        if (!config.isOpenNetwork() && !own.isLoopbackAddress()) {
            throw new IllegalStateException(
                    "this node would bind " + config.self().host() + ", which is not a loopback"
                            + " address: its traffic is not encrypted. On a private network, set openNetwork=true");
        }
        config.access().check(config.self());
    }

    private static InetAddress resolve(String host) {
        try {
            return InetAddress.getByName(host);
        } catch (UnknownHostException e) {
            throw new IllegalStateException("host '" + host + "' of this member is not known", e);
        }
    }

    private static void checkPorts(Member self, InetAddress own) {
        int last = self.basePort() + Member.PORTS - 1;
        long firstEphemeral = Sockets.kernelSetting("net/ipv4/ip_local_port_range", 1 << 16);
        if (last >= firstEphemeral) {
            throw new IllegalStateException("ports " + self.basePort() + " to " + last + " overlap the"
                    + " system's ephemeral ports, from " + firstEphemeral + " on: choose lower ones");
        }
        for (int port = self.basePort(); port <= last; port++) {
            try (DatagramChannel channel = DatagramChannel.open()) {
                channel.bind(new InetSocketAddress(own, port));
            } catch (IOException e) {
                throw new IllegalStateException(
                        "UDP port " + port + " on " + self.host() + " cannot be bound (" + e.getMessage()
                                + "): another process has it, or the host is not this machine",
                        e);
            }
        }
    }
}
