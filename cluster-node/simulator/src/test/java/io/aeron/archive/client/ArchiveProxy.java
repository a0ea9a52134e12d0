package io.aeron.archive.client;

import io.aeron.Publication;

/** Stand-in: requests to the archive whose answer nobody awaits. */
public abstract class ArchiveProxy {
    public abstract Publication publication();

    public abstract boolean stopReplay(long replaySessionId, long correlationId, long controlSessionId);
}
