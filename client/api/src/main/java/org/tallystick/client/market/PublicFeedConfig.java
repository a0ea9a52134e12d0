package org.tallystick.client.market;

import java.util.List;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.transport.PublisherLine;

/**
 * Where the public feed is read. It needs no key.
 *
 * @param aeronFolder folder of the media driver that the reader uses
 * @param channels    an Aeron channel for each publisher; the reader takes each packet from whichever brings it first
 * @param idle        called while the reader waits
 */
// PMD does not see that Javadoc belongs to a compact constructor, and the compiler requires it there.
@SuppressWarnings("PMD.DanglingJavadoc")
public record PublicFeedConfig(String aeronFolder, List<String> channels, IdleStrategy idle) {
    /** The Aeron stream of the updates. */
    public static final int UPDATE_STREAM_ID = PublisherLine.UPDATE_STREAM_ID;

    /** The Aeron stream of the snapshots. */
    public static final int SNAPSHOT_STREAM_ID = PublisherLine.SNAPSHOT_STREAM_ID;

    /**
     * Keeps a copy of the channels.
     *
     * @param aeronFolder folder of the media driver that the reader uses
     * @param channels    one or more
     * @param idle        called while the reader waits
     */
    public PublicFeedConfig {
        channels = List.copyOf(channels);
        if (channels.isEmpty()) {
            throw new IllegalArgumentException("there is no publisher of the public feed to read from");
        }
    }

    /**
     * The channels on which feed processes publish by default.
     *
     * @param events names the feed processes, the media driver and this machine's address
     * @return the configuration of one reader
     */
    public static PublicFeedConfig of(EventStreamConfig events) {
        if (events.isThroughGateway()) {
            return new PublicFeedConfig(events.aeronFolder(), events.archives(), events.idle());
        }
        return new PublicFeedConfig(
                events.aeronFolder(),
                events.feeds().stream()
                        .map(address -> events.replayChannel() + "|control=" + address + "|control-mode=dynamic")
                        .toList(),
                events.idle());
    }
}
