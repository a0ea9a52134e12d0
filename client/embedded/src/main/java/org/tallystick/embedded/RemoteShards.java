package org.tallystick.embedded;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.tallystick.client.access.Shard;

/**
 * All shards of a file, reached over one media driver. Nothing is connected yet, so a shard may be down. Close it after its
 * connections and readers.
 */
public final class RemoteShards implements AutoCloseable {
    private final ShardFile file;
    private final List<RemoteExchange> exchanges = new ArrayList<>();

    private RemoteShards(ShardFile file) {
        this.file = file;
    }

    /**
     * {@return the shards of a file}
     *
     * @param file   that names them
     * @param refine sets key, timeout or threading for each shard, as in {@code way -> way.key(key)}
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

    /** {@return the file that names them} */
    public ShardFile file() {
        return file;
    }

    /** {@return the shards, by rising number} */
    public List<Shard> all() {
        return exchanges.stream()
                .map(exchange -> new Shard(exchange.shard(), exchange))
                .toList();
    }

    /**
     * {@return one shard; it is closed with the others}
     *
     * @param number its number
     * @throws IllegalArgumentException if the file does not name it
     */
    public RemoteExchange get(int number) {
        return exchanges.get(file.entries().indexOf(file.entry(number)));
    }

    @Override
    public void close() {
        exchanges.forEach(RemoteExchange::close);
    }
}
