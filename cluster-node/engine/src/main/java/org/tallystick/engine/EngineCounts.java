package org.tallystick.engine;

import org.tallystick.codecs.types.RejectReason;

/** What an engine has done since it was made, and holds now, for operators. No part of the replicated state. */
public final class EngineCounts {
    private final long[] rejects = new long[RejectReason.values().length];
    long commands;
    long timerFirings;
    long duplicates;

    private final ExchangeEngine engine;

    EngineCounts(ExchangeEngine engine) {
        this.engine = engine;
    }

    void onReject(RejectReason reason) {
        rejects[reason.ordinal()]++;
    }

    /** Messages of clients, and of nodes. */
    public long commands() {
        return commands;
    }

    public long timerFirings() {
        return timerFirings;
    }

    /** Messages that had been applied, or given up, before. */
    public long duplicates() {
        return duplicates;
    }

    public long rejects(RejectReason reason) {
        return rejects[reason.ordinal()];
    }

    public long ringBytes() {
        return engine.venue().sessions().budget().bytes();
    }

    public long ringBytesBound() {
        return engine.hasGenesis() ? engine.venue().genesis().ringBytesTotal() : 0;
    }

    public int instruments() {
        return engine.venue().exchange().instruments().count();
    }

    public int openOrders() {
        return engine.venue().exchange().openOrders();
    }

    public int pendingWork() {
        return engine.venue().exchange().pendingWork();
    }

    public int sessions() {
        return engine.venue().sessions().count();
    }
}
