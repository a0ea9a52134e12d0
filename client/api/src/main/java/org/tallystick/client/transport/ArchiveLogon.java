package org.tallystick.client.transport;

import io.aeron.archive.client.AeronArchive;
import org.agrona.CloseHelper;
import org.agrona.concurrent.NoOpLock;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.codecs.InternalApi;

/** A reader's connection to one node's archive, which is made without waiting. */
@InternalApi
public final class ArchiveLogon implements AutoCloseable {
    private final DriverClient client;
    private final ClientCredentials credentials;
    private final AeronArchive.AsyncConnect connect;
    private AeronArchive archive;

    /** {@code node} is an index into the configuration's archives. The client must be connected to its driver. */
    public ArchiveLogon(DriverClient client, EventStreamConfig config, int node) {
        this.client = client;
        credentials = ClientCredentials.ofReader(config.key());
        connect = AeronArchive.asyncConnect(new AeronArchive.Context()
                .aeron(client.aeron())
                .ownsAeronClient(false)
                .lock(NoOpLock.INSTANCE)
                .errorHandler(client::onError)
                .controlRequestChannel(config.archives().get(node))
                .controlRequestStreamId(config.requestStreamId())
                .credentialsSupplier(credentials)
                .controlResponseChannel(config.responseChannel())
                .controlResponseStreamId(config.responseStreamId())
                .messageTimeoutNs(config.timeout().toNanos())
                .idleStrategy(config.idle()));
    }

    /** Returns the archive once it is connected, and until then null. Throws if the node refuses or stays silent. */
    public AeronArchive poll() {
        if (archive == null) {
            archive = connect.poll();
            client.wakeDriver();
        }
        return archive;
    }

    /** A number that changes whenever the logon advances. */
    public int step() {
        return connect.step();
    }

    /** The cluster that the node's challenge has named; 0 without a challenge. */
    public long clusterId() {
        return credentials.clusterId();
    }

    @Override
    public void close() {
        CloseHelper.quietClose(archive == null ? connect : archive);
    }
}
