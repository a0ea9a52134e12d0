package org.tallystick.perf.cluster;

import io.aeron.CommonContext;
import java.nio.file.Path;
import java.util.List;
import org.agrona.IoUtil;
import org.tallystick.node.Durability;
import org.tallystick.node.ExchangeNode;
import org.tallystick.node.NodeConfig;
import org.tallystick.node.ServiceFactory;
import org.tallystick.node.counters.CounterValues;
import org.tallystick.node.counters.CountersFile;
import org.tallystick.perf.rig.Access;
import org.tallystick.perf.rig.Pause;

/** A node in this process, driven by the client's thread, and a new one in each turn. */
final class EmbeddedDeployment implements Deployment {
    private static final int EGRESS_STREAM_ID = 100_000;

    /** As embedded exchanges have it. */
    private static final String EGRESS_CHANNEL = "aeron:ipc?term-length=8m|alias=egress";

    private final Path folder;
    private final Durability durability;
    private final ServiceFactory service;
    private final boolean isKept;
    private ExchangeNode node;

    /** A null service stands for the exchange; {@code isKept} leaves the folder behind. */
    EmbeddedDeployment(Path folder, Durability durability, ServiceFactory service, boolean isKept) {
        this.isKept = isKept;
        this.folder = folder;
        this.durability = durability;
        this.service = service;
    }

    @Override
    public Access enter() {
        node = new ExchangeNode(
                NodeConfig.builder(folder).durability(durability).build(), service);
        node.startAndLead();
        ExchangeNode driven = node;
        // Whoever waits drives the node.
        Pause driving = work -> driven.doWork();
        return new Access(
                node.aeronFolder(), CommonContext.IPC_CHANNEL, null, EGRESS_CHANNEL, EGRESS_STREAM_ID, driving, null);
    }

    @Override
    public boolean isNew() {
        return true;
    }

    @Override
    public void leave() {
        if (node != null) {
            node.onClose();
            node = null;
            if (!isKept) {
                IoUtil.delete(folder.toFile(), true);
            }
        }
    }

    @Override
    public List<Long> processes() {
        return List.of();
    }

    @Override
    public List<CounterValues> counters() {
        return List.of(CounterValues.read(CountersFile.open(Path.of(node.aeronFolder())), 0));
    }

    @Override
    public void close() {
        leave();
    }
}
