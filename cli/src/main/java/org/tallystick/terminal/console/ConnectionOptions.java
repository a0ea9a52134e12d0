package org.tallystick.terminal.console;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.tallystick.client.BlockingClient;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.market.PublicFeedConfig;
import org.tallystick.client.transport.GatewayAddress;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.keys.Handshake;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.embedded.RemoteShards;
import org.tallystick.embedded.ShardFile;
import org.tallystick.node.Member;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.venue.VenueFolder;
import picocli.CommandLine.Option;

/** Which exchange a command speaks to, and as whom. */
public final class ConnectionOptions extends SharedOptions {
    /** Operator of an exchange whose genesis the terminal sends. */
    public static final String OPERATOR = "OPERATOR";

    @Option(
            names = {"--cluster", "--dir"},
            paramLabel = "DIR",
            description = "Folder of a cluster on this machine; default: TALLY_CLUSTER.")
    private Path folder;

    @Option(
            names = "--members",
            paramLabel = "HOST:PORT,...",
            description = "Or the nodes of any cluster, as in their setting 'members'.")
    private String members;

    @Option(
            names = "--gateway",
            paramLabel = "tls://HOST:PORT,...",
            description = "Or binary gateways, for trading and administration; default: TALLY_GATEWAY.")
    private String gateways;

    @Option(
            names = "--tls-ca",
            paramLabel = "FILE",
            description = "The certificates to trust there, as PEM; default: TALLY_TLS_CA, else the system's.")
    private Path trust;

    @Option(
            names = "--shard-file",
            paramLabel = "FILE",
            description = "Or the file that names several clusters as shards; default: TALLY_SHARD_FILE.")
    private Path shardFile;

    @Option(names = "--shard", paramLabel = "N", description = "One of those shards; default: TALLY_SHARD.")
    private Integer shard;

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

    private boolean isDirect;

    /** For a command that needs the nodes themselves. It refuses {@code --gateway}, and ignores TALLY_GATEWAY. */
    public static ConnectionOptions direct() {
        ConnectionOptions options = new ConnectionOptions();
        options.isDirect = true;
        return options;
    }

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
        checkOptions();
        if (gateways() != null) {
            check(keyFile() != null, "A binary gateway needs your key: give --key FILE, or set TALLY_KEY");
            return withKey(throughGateways());
        }
        ShardFile shards = shardFile();
        check(
                !isSharded(),
                shards == null
                        ? ""
                        : "Which shard? This command works on one: give --shard, one of " + shards.numbers());
        RemoteExchange.Builder way;
        if (shards != null && folder() == null) {
            way = chosen(shards).way();
        } else if (members == null) {
            way = local.apply(folder());
        } else {
            way = RemoteExchange.at(checked("--members: ", () -> Member.parse(members)));
        }
        if (feeds() != null) {
            checked("--feed: ", () -> way.feeds(List.of(feeds().split(",", -1))));
        }
        Integer number =
                shards == null ? shard() : Integer.valueOf(chosen(shards).number());
        return withKey(number == null ? way : way.shard(number));
    }

    private RemoteExchange.Builder throughGateways() {
        String source = gateways == null ? "TALLY_GATEWAY: " : "--gateway: ";
        boolean isTls = checked(source, () -> GatewayAddress.parse(gateways())).isTls();
        RemoteExchange.Builder way = RemoteExchange.at(gateways());
        Path certificates = isTls ? orVariable(trust, "TALLY_TLS_CA", Path::of) : trust;
        if (certificates != null) {
            checked(trust == null ? "TALLY_TLS_CA: " : "--tls-ca: ", () -> way.trust(certificates));
        }
        return shard() == null ? way : way.shard(shard());
    }

    /** Null where the nodes are reached directly. An option beats a variable, and TALLY_GATEWAY beats the other variables. */
    private String gateways() {
        boolean namesCluster = folder != null || members != null || shardFile != null;
        check(
                gateways == null || !isDirect,
                "--gateway: this command needs the nodes themselves; give --cluster DIR or --members");
        check(
                gateways == null || !namesCluster,
                "--gateway takes the place of --cluster, --members and --shard-file: give only one of them");
        return isDirect || namesCluster ? null : orVariable(gateways, "TALLY_GATEWAY", text -> text);
    }

    /** Whether gateways are named, and neither a key nor a participant. That leaves the public feed. */
    public boolean isPublic() {
        return gateways() != null && keyFile() == null && named() == null;
    }

    /** Where it {@link #isPublic}. */
    public PublicFeedConfig publicFeed() {
        checkOptions();
        try (RemoteExchange exchange = throughGateways().open()) {
            return exchange.publicFeedConfig();
        }
    }

    /** Reaches all shards of the file, whether they run or not. The caller closes them. */
    public RemoteShards openShards() {
        return openShards(way -> way);
    }

    /** The same, with a way to each that is refined. */
    public RemoteShards openShards(UnaryOperator<RemoteExchange.Builder> refine) {
        checkOptions();
        ShardFile shards = shardFile();
        check(
                gateways() == null,
                "This command needs all shards, and does not work through a gateway: give --shard-file");
        check(
                shards != null,
                "Which shards? Give --shard-file, or --cluster with a folder of 'tally cluster start --shards'");
        check(feeds() == null, "--feed is for one cluster; the shard file names the feed processes of each shard");
        return RemoteShards.open(shards, way -> refine.apply(withKey(way)));
    }

    private RemoteExchange.Builder withKey(RemoteExchange.Builder way) {
        return (keyFile() == null ? way : way.key(ClientKey.read(keyFile()))).timeout(timeout());
    }

    private void checkOptions() {
        challenge = null;
        check(folder == null || members == null, "--cluster and --members: give only one of them");
        check(
                shardFile == null || folder == null && members == null,
                "--shard-file names the clusters: leave out --cluster and --members");
        check(
                namedFolder() != null || members != null || namedShardFile() != null || gateways() != null,
                "Which cluster? Give --cluster DIR or --members, or set TALLY_CLUSTER"
                        + (isDirect ? "" : ". For a binary gateway, give --gateway"));
        check(trust == null || gateways() != null, "--tls-ca is for --gateway");
        check(feeds == null || gateways() == null, "--feed: a binary gateway knows its feed processes");
        check(
                shard() == null || shard() >= 0 && shard() <= MessageLimits.MAX_SHARD,
                "--shard " + shard() + ": expected 0 to " + MessageLimits.MAX_SHARD);
        check(timeout > 0, "--timeout " + timeout + ": expected 1 or more");
        check(
                named() == null || named().matches("[!-~]{1," + MessageLimits.MAX_NAME_LENGTH + "}"),
                "--as '" + named() + "': no participant can have this name");
    }

    /** Whether several shards are named, and none of them is chosen. */
    public boolean isSharded() {
        ShardFile shards = shardFile();
        return shards != null && shard() == null && shards.entries().size() > 1;
    }

    /** The file of the shards, also that in the cluster's folder; null for an exchange of one cluster. */
    public ShardFile shardFile() {
        return checked(
                "",
                () -> namedShardFile() != null
                        ? ShardFile.read(namedShardFile())
                        : Optional.ofNullable(namedFolder())
                                .flatMap(ShardFile::in)
                                .orElse(null));
    }

    /** The shard that the user chose, or null. */
    public Integer shard() {
        return checked("TALLY_SHARD: ", () -> shardOf(shard));
    }

    private ShardFile.Entry chosen(ShardFile shards) {
        return shard() == null ? shards.entries().get(0) : checked("--shard: ", () -> shards.entry(shard()));
    }

    /** Folder of the cluster, of the chosen shard, or of all shards; null where members are named, or nothing. */
    public Path folder() {
        ShardFile shards = shardFile();
        return shards == null || isSharded() ? namedFolder() : chosen(shards).cluster();
    }

    /** The folder that TALLY_CLUSTER names, else the venue of the working directory, or null. */
    public static Path folderOfVariable() {
        Path named = orVariable(null, "TALLY_CLUSTER", Path::of);
        return named == null ? VenueFolder.nearby() : named;
    }

    /** The shard file that an option names, else that of TALLY_SHARD_FILE; null for none. */
    public static Path shardFileOf(Path option) {
        return orVariable(option, "TALLY_SHARD_FILE", Path::of);
    }

    /** The shard that an option names, else that of TALLY_SHARD; null for none. */
    public static Integer shardOf(Integer option) {
        return orVariable(option, "TALLY_SHARD", Integer::valueOf);
    }

    private Path namedFolder() {
        if (gateways() != null || members != null || namedShardFile() != null) {
            return null;
        }
        return folder == null ? folderOfVariable() : folder;
    }

    private Path namedShardFile() {
        return gateways() == null && members == null && folder == null ? shardFileOf(shardFile) : shardFile;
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
        return folder != null
                || members != null
                || shardFile != null
                || shard != null
                || keyFile != null
                || gateways != null;
    }

    /** The given options with which another command reaches the same exchange as the same participant. */
    public List<String> words() {
        return Stream.of(
                        option("--cluster", folder),
                        option("--members", members),
                        option("--gateway", gateways),
                        option("--tls-ca", trust),
                        option("--shard-file", shardFile),
                        option("--shard", shard),
                        option("--key", keyFile),
                        option("--as", participant))
                .flatMap(List::stream)
                .toList();
    }

    private static List<String> option(String name, Object value) {
        return value == null ? List.of() : List.of(name, value.toString());
    }

    /** Equal for two command lines that mean the same cluster, key and participant. */
    public List<Object> identity() {
        return Arrays.asList(
                namedFolder(), members, namedShardFile(), shard(), feeds(), keyFile(), named(), gateways(), trust);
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
        // Each shard has its own answer, and they may be asked at the same time.
        Handshake.Challenge told = exchange.shard() == ExchangeEndpoint.ANY_SHARD ? challenge : null;
        if (key != null && told == null) {
            try (ExchangeConnection connection = exchange.connect("", new ConnectionListener() {})) {
                told = connection.challenge();
                challenge = told;
            }
        }
        return told == null || told.name().isEmpty() ? OPERATOR : told.name();
    }

    /** Gives an empty exchange its genesis, with the clock of the log; returns whether it was empty. */
    public boolean ensureGenesis(ExchangeEndpoint exchange) {
        if (exchange.shard() == ExchangeEndpoint.ANY_SHARD && hasGenesis(challenge)) {
            return false;
        }
        GenesisParameters genesis =
                GenesisParameters.of(new SecureRandom().nextLong(1, Long.MAX_VALUE), ClockMode.LOG, OPERATOR);
        return sendGenesis(exchange, genesis, timeout(), told -> challenge = told);
    }

    /** The same with any genesis. The consumer receives the connection's challenge. */
    public static boolean sendGenesis(
            ExchangeEndpoint exchange,
            GenesisParameters genesis,
            Duration timeout,
            Consumer<Handshake.Challenge> told) {
        RejectReason answer;
        try (BlockingClient<IllegalStateException> client = new BlockingClient<>(
                exchange.connect("", new ConnectionListener() {}),
                exchange.idleStrategy()::idle,
                timeout,
                why -> new IllegalStateException("no answer to the genesis within " + timeout.toSeconds()
                        + " s; the command is safe to repeat"))) {
            told.accept(client.connection().challenge());
            if (hasGenesis(client.connection().challenge())) {
                return false;
            }
            answer = client.sendGenesis(genesis);
        }
        if (answer != RejectReason.NONE && answer != RejectReason.GENESIS_EXISTS) {
            throw new IllegalStateException("the exchange rejected its genesis: " + answer);
        }
        return answer == RejectReason.NONE;
    }

    private static boolean hasGenesis(Handshake.Challenge told) {
        return told != null && told.clusterId() != 0;
    }
}
