package io.aeron.cluster.service;

/** Stand-in: the file in which a consensus module shows that it is alive. Nobody reads it here. */
public final class ClusterMarkFile {
    /** {@code NodeStateFile} writes it into its header, and checks only that the major version is 0. */
    public static final int SEMANTIC_VERSION = 0;

    public void updateActivityTimestamp(long nowMs) {}
}
