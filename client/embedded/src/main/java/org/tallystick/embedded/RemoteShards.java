package org.tallystick.embedded;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.tallystick.client.access.Shard;

/**
 * Endpoints for all shards of a {@link ShardFile}, sharing one Aeron media driver. Opening the endpoints connects to
 * nothing, so a shard may be down. Close all connections and readers before closing this object.
 */
public final class RemoteShards implements AutoCloseable {
    private final ShardFile file;
    private final List<RemoteExchange> exchanges = new ArrayList<>();

    private RemoteShards(ShardFile file) {
        this.file = file;
    }

    /**
     * Opens an endpoint for each shard of a file, without connecting.
     *
     * @param file   the file that names the shards
     * @param refine sets the key, timeout or threading of each shard's builder, as in {@code builder ->
     *               builder.key(key)}
     */
    public static RemoteShards open(ShardFile file, UnaryOperator<RemoteExchange.Builder> refine) {
        List<RemoteExchange.Builder> ways =
                file.entries().stream().map(ShardFile.Entry::way).map(refine).toList();
        RemoteShards shards = new RemoteShards(file);
        try {
            for (RemoteExchange.Builder way : ways) {
                shards.exchanges.add((shards.exchanges.isEmpty()
                                ? way
                                : way.driver(shards.exchanges.get(0).aeronFolder(), null))
                        .open());
            }
            return shards;
        } catch (RuntimeException e) {
            shards.close();
            throw e;
        }
    }

    /** {@return the file that names the shards} */
    public ShardFile file() {
        return file;
    }

    /** {@return the shards, in ascending order of number} */
    public List<Shard> all() {
        return exchanges.stream()
                .map(exchange -> new Shard(exchange.shard(), exchange))
                .toList();
    }

    /**
     * {@return the endpoint of the shard with this number} {@link #close} closes the endpoint, so the caller need not.
     *
     * @throws IllegalArgumentException if the file has no such shard
     */
    public RemoteExchange get(int number) {
        return exchanges.get(file.entries().indexOf(file.entry(number)));
    }

    @Override
    public void close() {
        exchanges.forEach(RemoteExchange::close);
    }
}
