package org.tallystick.perf.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.agrona.CloseHelper;
import org.tallystick.flow.run.ClusterAccess;
import org.tallystick.flow.run.MarketClient;
import org.tallystick.gateway.common.TokenStore;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.perf.mix.Mix;
import org.tallystick.perf.rig.BenchNotes;

/**
 * A cluster with a defined market and a direct client, for the benchmarks of gateways and feed. Nodes and client sleep when
 * idle, because threads that spin would take the cores from the gateways.
 */
public final class Testbed implements AutoCloseable {
    public final LocalCluster cluster;
    public final ExchangeClient direct;

    /** The gateways' folder. */
    public final Path data;

    private final Deque<AutoCloseable> owned = new ArrayDeque<>();

    /** Starts the cluster, with room for the report rings of so many sessions, and notes its terms. */
    public Testbed(ClusterTerms terms, Path folder, Mix mix, int sessions, BenchNotes notes) throws IOException {
        data = folder.resolve("gateway");
        cluster = own(LocalCluster.start(terms.config(folder.resolve("cluster")).build()));
        try {
            direct = own(ExchangeClient.open(ClusterAccess.quiet(cluster), own(mix), sessions));
            terms.describe(notes, cluster);
            direct.begin(null, 0);
        } catch (IOException | RuntimeException e) {
            CloseHelper.quietCloseAll(owned);
            throw e;
        }
    }

    /** Takes over a process or a client, which is closed before all that came earlier. */
    public <T extends AutoCloseable> T own(T part) {
        owned.push(part);
        return part;
    }

    /** Creates an API token for the gateways that start afterwards. */
    public String token(String... scopes) throws IOException {
        return new TokenStore(data).create(MarketClient.PARTICIPANT, List.of(scopes), "benchmark");
    }

    @Override
    public void close() {
        CloseHelper.closeAll(owned);
    }
}
