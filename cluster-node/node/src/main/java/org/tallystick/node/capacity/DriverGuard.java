package org.tallystick.node.capacity;

import io.aeron.CommonContext;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.driver.Configuration;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.NetworkPublication;
import io.aeron.driver.PublicationImage;
import io.aeron.driver.buffer.FileStoreLogFactory;
import io.aeron.driver.buffer.LogFactory;
import io.aeron.driver.buffer.RawLog;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.logbuffer.LogBufferDescriptor;
import io.aeron.protocol.SetupFlyweight;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import org.agrona.BitUtil;
import org.agrona.IoUtil;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongHashSet;
import org.tallystick.codecs.internal.ClientTerms;
import org.tallystick.node.driver.CrowdedSockets;
import org.tallystick.node.driver.KnownSenders;
import org.tallystick.node.internal.BufferInternals;

/**
 * Keeps a node's media driver within its {@link ClientCapacity}: creates its buffers, and limits the streams that clients begin.
 *
 * <p>All that a factory learns of a buffer's channel is whether it is sparse. So the node marks the channels of clients
 * with {@link #OF_CLIENT}, and this class decides which files are really sparse.
 */
public final class DriverGuard implements LogFactory {
    /** The parameter of a channel whose buffers count as a client's. */
    public static final String OF_CLIENT = CommonContext.SPARSE_PARAM_NAME + "=true";

    /** Of a client's stream, in either direction. */
    public static final int MAX_TERM_LENGTH = 64 << 20;

    private static final int IMAGE_CLAIM_S = 2;

    private final BufferInternals aeron;
    private final int ingressStreamId = AeronCluster.Configuration.ingressStreamId();
    private final int archiveStreamId = AeronArchive.Configuration.controlStreamId();
    private final ClientCapacity capacity;
    private final MediaDriver.Context driver;
    private final Path overflowFolder;
    private final boolean mayBeSparse;
    private final SourceQuota streams;

    /** By stream id and session id. The receiver adds, and the conductor renews. */
    private final Long2ObjectHashMap<SourceQuota.Claim> claims = new Long2ObjectHashMap<>();

    /** The clients' publications that were draining at the last check. */
    private final LongHashSet wereDraining = new LongHashSet();

    private final LongHashSet areDraining = new LongHashSet();
    private LogFactory memory;
    private LogFactory disk;
    private List<PublicationImage> images = List.of();
    private long seconds;

    private DriverGuard(ClientCapacity capacity, MediaDriver.Context driver, Path overflowFolder) {
        this.capacity = capacity;
        this.driver = driver;
        this.aeron = new BufferInternals(driver);
        this.overflowFolder = overflowFolder;
        this.mayBeSparse = driver.termBufferSparseFile();
        this.streams = new SourceQuota(capacity.budget.commonClaims());
    }

    /** Guards a driver that has not started. The folder is created when a buffer first overflows, and goes with the driver. */
    public static void install(ClientCapacity capacity, MediaDriver.Context driver, Path overflowFolder) {
        IoUtil.delete(overflowFolder.toFile(), true);
        DriverGuard guard = new DriverGuard(capacity, driver, overflowFolder);
        guard.aeron.setLogFactory(guard);
        driver.termBufferSparseFile(false).counterValuesBufferLength(capacity.budget.countersLength());

        driver.unicastFeedbackDelayGenerator(CrowdedSockets.nakDelays(driver, guard::imageCount));
        KnownSenders.install(driver, guard::mayBegin);
    }

    @Override
    public RawLog newPublication(long id, int termLength, boolean isOfClient) {
        BufferFiles.Place place = placeFor(termLength, isOfClient);
        return capacity.files.count(
                factoryOf(place).newPublication(id, termLength, place != BufferFiles.Place.ALLOCATED),
                place,
                isOfClient);
    }

    @Override
    public RawLog newImage(long id, int termLength, boolean isOfClient) {
        BufferFiles.Place place = placeFor(termLength, isOfClient);
        return capacity.files.count(
                factoryOf(place).newImage(id, termLength, place != BufferFiles.Place.ALLOCATED), place, isOfClient);
    }

    @Override
    public void close() {
        IoUtil.delete(overflowFolder.toFile(), true);
    }

    private BufferFiles.Place placeFor(int termLength, boolean isOfClient) {
        BufferFiles.Place place = capacity.files.placeFor(termLength, isOfClient);
        return place == BufferFiles.Place.SPARSE && !mayBeSparse ? BufferFiles.Place.ALLOCATED : place;
    }

    private LogFactory factoryOf(BufferFiles.Place place) {
        if (memory == null) {
            memory = factoryIn(driver.aeronDirectoryName());
            watchConductor();
        }
        if (disk == null && place == BufferFiles.Place.DISK) {
            disk = factoryIn(overflowFolder.toString());
        }
        return place == BufferFiles.Place.DISK ? disk : memory;
    }

    private LogFactory factoryIn(String folder) {
        return new FileStoreLogFactory(
                folder,
                driver.filePageSize(),
                false,
                0,
                driver.errorHandler(),
                driver.systemCounters().get(SystemCounterDescriptor.BYTES_CURRENTLY_MAPPED));
    }

    /** The first buffer is the first chance to act on the conductor's thread. */
    private void watchConductor() {
        images = aeron.images();
        List<NetworkPublication> publications = aeron.publications();
        EverySecond.install(aeron.tracker(), () -> {
            renewClaims();
            capacity.responses.onSecond();
            seconds++;
            if (seconds % (ClientCapacity.LINGER_S / 2) == 0) {
                endUndelivered(publications);
            }
        });
    }

    private synchronized boolean mayBegin(SetupFlyweight setup, InetSocketAddress sender) {
        if (setup.streamId() != ingressStreamId && setup.streamId() != archiveStreamId) {
            return true;
        }
        String source = Configuration.sourceIdentity(sender);
        int termLength = setup.termLength();
        if (termLength < LogBufferDescriptor.TERM_MIN_LENGTH
                || termLength > MAX_TERM_LENGTH
                || !BitUtil.isPowerOfTwo(termLength)) {
            capacity.onDropped(source, "its term length " + termLength + " is not a power of two from 64k to 64m");
            return false;
        }
        long key = keyOf(setup.streamId(), setup.sessionId());
        if (claims.containsKey(key)) {
            return true;
        }
        // Shared memory has a limit of its own; the disk is limited by these weights.
        boolean overflows = capacity.files.placeFor(termLength, true) == BufferFiles.Place.DISK;
        int weight = overflows ? Math.max(1, termLength / ClientTerms.INGRESS_LENGTH) : 1;
        SourceQuota.Claim claim = capacity.files.fits(termLength) ? streams.claim(source, weight, IMAGE_CLAIM_S) : null;
        if (claim == null) {
            capacity.onDropped(source, "there is no room for another stream of it");
            return false;
        }
        claims.put(key, claim);
        return true;
    }

    private synchronized void renewClaims() {
        for (int i = images.size() - 1; i >= 0; i--) {
            SourceQuota.Claim claim =
                    claims.get(keyOf(images.get(i).streamId(), images.get(i).sessionId()));
            if (claim != null) {
                claim.renew();
            }
        }
        streams.onSecond();
        claims.values().removeIf(SourceQuota.Claim::isExpired);
    }

    /** Aeron would keep the reports of a closed connection for as long as its client stays and does not read. */
    private void endUndelivered(List<NetworkPublication> publications) {
        int replays = 0;
        for (int i = publications.size() - 1; i >= 0; i--) {
            NetworkPublication publication = publications.get(i);
            if (!aeron.isDraining(publication) || !publication.channel().contains(OF_CLIENT)) {
                continue;
            }
            areDraining.add(publication.subscribableRegistrationId());
            if (!wereDraining.contains(publication.subscribableRegistrationId())) {
                continue;
            }
            if (aeron.isExclusive(publication)) {
                replays++;
            } else {
                aeron.stopDraining(publication);
            }
        }
        capacity.drainingReplays = replays;
        wereDraining.clear();
        wereDraining.addAll(areDraining);
        areDraining.clear();
    }

    private static long keyOf(int streamId, int sessionId) {
        return (long) streamId << Integer.SIZE | Integer.toUnsignedLong(sessionId);
    }

    private int imageCount() {
        return images.size();
    }
}
