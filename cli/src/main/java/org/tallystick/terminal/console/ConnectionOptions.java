package org.tallystick.terminal.console;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.tallystick.client.BlockingClient;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.keys.Handshake;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.node.Member;
import org.tallystick.node.local.LocalCluster;
import picocli.CommandLine.Option;

/** Which exchange a command speaks to, and as whom. */
public final class ConnectionOptions extends SharedOptions {
    /** Operator of an exchange whose genesis the terminal sends. */
    public static final String OPERATOR = "OPERATOR";

    @Option(
            names = {"--cluster", "--dir"},
            paramLabel = "DIR",
            description = "Folder of a cluster of this machine; default: TALLY_CLUSTER.")
    private Path folder;

    @Option(
            names = "--members",
            paramLabel = "HOST:PORT,...",
            description = "Or the nodes of any cluster, as in their setting 'members'.")
    private String members;

    @Option(
            names = "--feed",
            paramLabel = "HOST:PORT,...",
            description = "The feed processes; default: TALLY_FEED, else each node's first port plus nine.")
    private String feeds;

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description = "Your private key; default: TALLY_KEY, else the development key in the cluster's folder.")
    private Path keyFile;

    @Option(
            names = "--as",
            paramLabel = "PARTICIPANT",
            description = "For whom to act; default: TALLY_AS, else the key's participant.")
    private String participant;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "How long to wait for the exchange; default: 15.")
    private int timeout = 15;

    /** What the exchange last told the key: whether it has a genesis, and whose the key is. */
    private Handshake.Challenge challenge;

    /** Reaches the cluster; fails at once where its folder shows that it does not run. The caller closes it. */
    public RemoteExchange open() {
        return builder().open();
    }

    /** The same, to be refined. */
    public RemoteExchange.Builder builder() {
        return builder(RemoteExchange::at);
    }

    /** The same for a process that waits for a cluster that does not run. */
    public RemoteExchange.Builder patientBuilder() {
        return builder(dir -> RemoteExchange.at(LocalCluster.open(dir)));
    }

    private RemoteExchange.Builder builder(Function<Path, RemoteExchange.Builder> local) {
        challenge = null;
        check(folder == null || members == null, "--cluster and --members: name the cluster in one way");
        check(
                folder() != null || members != null,
                "Which cluster? Give --cluster DIR or --members, or set TALLY_CLUSTER");
        check(timeout > 0, "--timeout " + timeout + ": expected 1 or more");
        check(
                named() == null || named().matches("[!-~]{1," + MessageLimits.MAX_NAME_LENGTH + "}"),
                "--as '" + named() + "': no participant can have this name");
        RemoteExchange.Builder way = members == null
                ? local.apply(folder())
                : RemoteExchange.at(checked("--members: ", () -> Member.parse(members)));
        if (feeds() != null) {
            checked("--feed: ", () -> way.feeds(List.of(feeds().split(",", -1))));
        }
        return (keyFile() == null ? way : way.key(ClientKey.read(keyFile()))).timeout(timeout());
    }

    /** Folder of the cluster; null where it is named by its members, or not at all. */
    public Path folder() {
        return members == null ? orVariable(folder, "TALLY_CLUSTER", Path::of) : null;
    }

    /** The key that the user named, or null. */
    public Path keyFile() {
        return orVariable(keyFile, "TALLY_KEY", Path::of);
    }

    private String feeds() {
        return orVariable(feeds, "TALLY_FEED", text -> text);
    }

    /** The participant that the user named, or null. */
    public String named() {
        return orVariable(participant, "TALLY_AS", name -> name);
    }

    /** Whether the command line itself names a cluster or a key. */
    public boolean isGiven() {
        return folder != null || members != null || keyFile != null;
    }

    /** Equal for two command lines that mean the same cluster, key and participant. */
    public List<Object> identity() {
        return Arrays.asList(folder(), members, feeds(), keyFile(), named());
    }

    public Duration timeout() {
        return Duration.ofSeconds(timeout);
    }

    /** The key that an option names, else that of TALLY_KEY; null for none. */
    public static ClientKey keyOf(Path option) {
        Path file = orVariable(option, "TALLY_KEY", Path::of);
        return file == null ? null : ClientKey.read(file);
    }

    private static <T> T orVariable(T given, String variable, Function<String, T> reader) {
        String value = System.getenv(variable);
        return given != null || value == null || value.isEmpty() ? given : reader.apply(value);
    }

    /** For whom the command acts: the principal of its connection, and the participant of its session. */
    public String participant(ExchangeEndpoint exchange) {
        if (named() != null) {
            return named();
        }
        ClientKey key = exchange.connectionConfig("").key();
        if (key != null && !key.participant().isEmpty()) {
            return key.participant();
        }
        if (key != null && challenge == null) {
            try (ExchangeConnection connection = exchange.connect("", new ConnectionListener() {})) {
                challenge = connection.challenge();
            }
        }
        return challenge == null || challenge.name().isEmpty() ? OPERATOR : challenge.name();
    }

    /** Gives an empty exchange its genesis, with the clock of the log; returns whether it was empty. */
    public boolean ensureGenesis(ExchangeEndpoint exchange) {
        if (hasGenesis()) {
            return false;
        }
        GenesisParameters genesis =
                GenesisParameters.of(new SecureRandom().nextLong(1, Long.MAX_VALUE), ClockMode.LOG, OPERATOR);
        RejectReason answer;
        try (BlockingClient<IllegalStateException> client = new BlockingClient<>(
                exchange.connect("", new ConnectionListener() {}),
                exchange.idleStrategy()::idle,
                timeout(),
                why -> new IllegalStateException(
                        "no answer to the genesis within " + timeout + " s; the command is safe to repeat"))) {
            challenge = client.connection().challenge();
            if (hasGenesis()) {
                return false;
            }
            answer = client.sendGenesis(genesis);
        }
        if (answer != RejectReason.NONE && answer != RejectReason.GENESIS_EXISTS) {
            throw new IllegalStateException("the exchange refused its genesis: " + answer);
        }
        return answer == RejectReason.NONE;
    }

    private boolean hasGenesis() {
        return challenge != null && challenge.clusterId() != 0;
    }
}
