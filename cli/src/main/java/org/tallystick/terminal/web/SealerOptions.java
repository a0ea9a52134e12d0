package org.tallystick.terminal.web;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import org.tallystick.archive.seal.SealMirror;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.node.status.RemoteCluster;
import org.tallystick.terminal.console.ServerOptions;
import org.tallystick.terminal.console.SharedOptions;
import picocli.CommandLine.Option;

/** The sealers on other machines from which an HTTP gateway copies the seal; a mixin. */
final class SealerOptions extends SharedOptions implements AutoCloseable {
    @Option(
            names = "--sealer",
            paramLabel = "[SHARD=]HOST:PORT",
            split = ",",
            description = "Instead of --seal: the --listen addresses of sealers, from which it keeps a copy of the seal"
                    + " in --data. The default shard is 0.")
    private List<String> sealers = List.of();

    private final Map<Integer, SealMirror> mirrors = new ConcurrentHashMap<>();

    void checkOptions(boolean isLiveWithoutSeal) {
        check(isLiveWithoutSeal || sealers.isEmpty(), "--sealer takes the place of --seal, and is for a live exchange");
        sealers.forEach(this::addressOf);
    }

    /** Rejects a sealer of a shard that the gateway does not serve. */
    void checkShards(IntPredicate isServed) {
        sealers.forEach(sealer -> check(
                isServed.test(shardOf(sealer)),
                "--sealer " + sealer + ": this gateway serves no shard " + shardOf(sealer)));
    }

    private InetSocketAddress addressOf(String sealer) {
        return checked("--sealer ", () -> ServerOptions.address(sealer.replaceFirst("^\\d{1,4}=", "")));
    }

    private static int shardOf(String sealer) {
        return sealer.matches("\\d{1,4}=.*") ? Integer.parseInt(sealer.split("=", 2)[0]) : 0;
    }

    /** Starts the copy of one shard's seal, and returns its directory; null if no sealer is named for that shard. */
    Path mirror(ExchangeEndpoint exchange, Path data, Consumer<String> log) {
        int shard = Math.max(0, exchange.shard());
        List<InetSocketAddress> addresses = sealers.stream()
                .filter(sealer -> shardOf(sealer) == shard)
                .map(this::addressOf)
                .toList();
        return addresses.isEmpty()
                ? null
                : mirrors.computeIfAbsent(shard, any -> start(exchange, data.resolve("seal-" + shard), addresses, log))
                        .folder();
    }

    private static SealMirror start(
            ExchangeEndpoint exchange, Path home, List<InetSocketAddress> addresses, Consumer<String> log) {
        try {
            return new SealMirror(
                    home,
                    addresses,
                    challenge -> RemoteCluster.prove(
                            challenge, exchange.connectionConfig("").key()),
                    log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Why a copy is not renewed; else null. */
    String warning() {
        return mirrors.values().stream()
                .map(SealMirror::warning)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    @Override
    public void close() {
        mirrors.values().forEach(SealMirror::close);
    }
}
