package org.tallystick.client.market;

import java.util.List;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.transport.PublisherLine;

/**
 * The settings with which {@link MarketFeed#connect(PublicFeedConfig)} reads the public market data feed. Reading that
 * feed needs no key.
 *
 * @param aeronFolder the directory of the Aeron media driver that the reader uses
 * @param channels    an Aeron channel for each publisher, of which the reader uses the first to deliver a packet; or
 *                    the addresses of binary gateways, which the reader uses one at a time
 * @param idle        the idle strategy for the reader's waits
 */
// PMD does not see that Javadoc belongs to a compact constructor, and the compiler requires it there.
@SuppressWarnings("PMD.DanglingJavadoc")
public record PublicFeedConfig(String aeronFolder, List<String> channels, IdleStrategy idle) {
    /** The id of the Aeron stream that carries the public feed's incremental updates. */
    public static final int UPDATE_STREAM_ID = PublisherLine.UPDATE_STREAM_ID;

    /** The id of the Aeron stream that carries the public feed's snapshots. */
    public static final int SNAPSHOT_STREAM_ID = PublisherLine.SNAPSHOT_STREAM_ID;

    /**
     * Creates a configuration with a copy of the list of channels.
     *
     * @param aeronFolder the directory of the Aeron media driver that the reader uses
     * @param channels    the publishers' Aeron channels, or the addresses of binary gateways
     * @param idle        the idle strategy for the reader's waits
     * @throws IllegalArgumentException if {@code channels} is empty
     */
    public PublicFeedConfig {
        channels = List.copyOf(channels);
        if (channels.isEmpty()) {
            throw new IllegalArgumentException("there is no publisher of the public feed to read from");
        }
    }

    /**
     * {@return a configuration for the default channels of the feed processes that {@code events} names} If
     * {@code events} connects through binary gateways, the result uses those gateways.
     *
     * @param events supplies the publishers' addresses, the media driver, the local endpoint and the idle strategy
     * @throws IllegalArgumentException if {@code events} names neither a feed process nor a gateway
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
