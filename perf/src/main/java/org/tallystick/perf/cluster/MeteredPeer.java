package org.tallystick.perf.cluster;

import java.util.List;
import org.tallystick.perf.rig.Peer;
import org.tallystick.perf.rig.ThisMachine;

/** The client of one round, which counts its messages and reads the CPU time of nodes and client. */
public final class MeteredPeer implements Peer {
    private final Peer peer;
    private final List<Long> processes;
    private long sent;
    private long processorAtBeginNs;
    private long steadyProcessorNs;

    public MeteredPeer(Peer peer, List<Long> nodes) {
        this.peer = peer;
        processes = nodes;
        // The first reading loads classes, which would delay messages within the round.
        processorAtBeginNs = processorNs();
    }

    /** Messages of the whole round, its warm-up included. */
    long sent() {
        return sent;
    }

    /** CPU time of the measured part for each of its messages; null where the round did not get so far. */
    public Double processorNsEach(long messages) {
        return messages == 0 || steadyProcessorNs == 0 ? null : Double.valueOf((double) steadyProcessorNs / messages);
    }

    @Override
    public void begin(Answers answers, long count) {
        peer.begin(answers, count);
    }

    @Override
    public boolean send(long number, long dueNs) {
        boolean isTaken = peer.send(number, dueNs);
        sent += isTaken ? 1 : 0;
        return isTaken;
    }

    @Override
    public int poll() {
        return peer.poll();
    }

    @Override
    public void onSteadyBegin() {
        processorAtBeginNs = processorNs();
    }

    @Override
    public void onSteadyEnd() {
        steadyProcessorNs = processorNs() - processorAtBeginNs;
    }

    private long processorNs() {
        return ThisMachine.processorNs(processes) + ThisMachine.ownProcessorNs();
    }

    @Override
    public void close() {
        peer.close();
    }
}
