package org.tallystick.gateway.door;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.tallystick.client.access.TokenTable;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.common.TokenSync;

/** {@link TokenSync}, for programs that embed a gateway. */
public final class TokenMover implements AutoCloseable {
    private final TokenSync sync;

    public TokenMover(
            Path gatewayFolder,
            TokenTable logged,
            Predicate<String> canRegister,
            Function<TokenTable.Entry, CompletableFuture<RejectReason>> sender,
            Consumer<String> log) {
        sync = new TokenSync(gatewayFolder, logged, canRegister, sender, log);
    }

    public TokenMover start() {
        sync.start();
        return this;
    }

    @Override
    public void close() {
        sync.close();
    }
}
