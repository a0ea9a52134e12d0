package org.tallystick.terminal.flow;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.flow.run.FlowGenesis;
import org.tallystick.gateway.Gateway;
import org.tallystick.gateway.GatewayConfig;
import org.tallystick.gateway.common.TokenStore;
import org.tallystick.node.Durability;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;

/** The one-node cluster of a paper market, with its tokens and its gateway. */
final class PaperCluster implements AutoCloseable {
    private static final List<String> TRADER = List.of("trade");

    final Path folder;

    /** By paper account, the first account first. */
    final Map<String, String> tokens = new LinkedHashMap<>();

    private final boolean isTemporary;
    private final Map<String, List<String>> users = new TreeMap<>();
    private LocalCluster cluster;
    private RemoteExchange exchange;
    private Gateway gateway;

    /** Without a directory it takes a temporary one. */
    PaperCluster(Path dir) throws IOException {
        isTemporary = dir == null;
        folder = isTemporary ? Files.createTempDirectory("tally-paper-") : dir;
    }

    RemoteExchange start() throws IOException {
        cluster = LocalCluster.start(LocalClusterConfig.builder(folder)
                .nodes(1)
                .durability(Durability.MEMORY)
                .setting(NodeSettings.Key.WARM_UP.text, "off")
                .build());
        exchange = RemoteExchange.at(cluster).open();
        return exchange;
    }

    void admit(String account) throws IOException {
        users.put(account, TRADER);
        tokens.put(account, new TokenStore(folder.resolve("gateway")).create(account, TRADER, "paper"));
    }

    URI serve(int port, Consumer<String> log) {
        gateway = Gateway.launch(GatewayConfig.of(exchange, FlowGenesis.OPERATOR, folder.resolve("gateway"))
                .port(port)
                .demoUsers(users)
                .log(log)
                .build());
        return gateway.address();
    }

    @Override
    public void close() {
        try {
            CloseHelper.closeAll(gateway, exchange, cluster);
        } finally {
            if (isTemporary) {
                IoUtil.delete(folder.toFile(), true);
            }
        }
    }
}
