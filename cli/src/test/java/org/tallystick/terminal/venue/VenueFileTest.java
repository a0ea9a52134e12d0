package org.tallystick.terminal.venue;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.node.local.LocalShards;
import org.tallystick.node.local.TestPorts;
import org.tallystick.terminal.Tally;
import org.tallystick.terminal.log.PurgedEventsOption;
import org.tallystick.terminal.shell.Typed;
import org.tallystick.venue.ConfFile;
import org.tallystick.venue.Part;
import org.tallystick.venue.PartKind;
import org.tallystick.venue.Venue;
import org.tallystick.venue.VenueFile;

/** What {@code init}, {@code units} and the checks of {@code up} make of a venue file. No process starts. */
final class VenueFileTest {
    @TempDir
    private Path dir;

    private Typed venue(String command) {
        return Typed.alone("venue " + command + " --dir " + dir);
    }

    private void assertRefused(String text, String... message) throws IOException {
        Files.writeString(dir.resolve("venue.conf"), text);
        venue("up").fails(2, message);
        assertArrayEquals(new String[] {"venue.conf"}, dir.toFile().list());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            htpp = off                          | line 2: htpp: unknown key. Did you mean http?
            warmUp = off                        | Did you mean node.warmUp?
            nodes = 3                           | line 2: duplicate key 'nodes', which line 1
            [gateway]                           | line 2: expected KEY = VALUE
            backup =                            | line 2: backup: has no value
            heap = 4                            | line 2: heap: expected a size
            shards = 0                          | line 2: shards: expected a number from 1 to 100
            feeds = 2                           | line 2: feeds: at most one for each node
            seal = maybe                        | line 2: seal: expected on, or off
            http = 127.0.0.1:70000              | line 2: http: expected HOST:PORT
            http = 8080;fix = 8080              | line 3: fix: port 8080 is used twice, by http-0 and fix-0; see also line 2
            shards = 2;fix = 9878, 9879         | line 3: fix: port 9879 is used twice
            ports = 21000;http = 21004          | line 3: http: port 21004 is used twice, by node-0 and http-0
            http = 0.0.0.0:8080                 | Options go into http.options
            fix = 9878;fix.options = --fast     | line 3: fix.options: Unknown option: '--fast'
            fix = 9878;fix.options = --key=a    | line 3: fix.options: --key=a cannot be set
            binary = 0.0.0.0:9880               | Options go into binary.options
            binary = 1,2,3,4,5,6                | line 2: binary: expected at most 5 addresses
            shards = 3;fix = 9878;binary = 9880 | line 4: binary: port 9880 is used twice, by shard-2-fix-0 and binary-0
            binary = on;binary.options = --max-clients 0 | line 3: binary.options: --max-clients 0: expected 1 to
            http = 8080;http.options = --url x  | line 3: http.options: --url:
            instruments.options = --fast        | line 2: instruments.options: Unknown option: '--fast'
            feed.options = --keep "1d           | line 2: feed.options: a quote is not closed
            node.mtu = 8k;node.warmUp = soon    | line 3: node.warmUp:
            node.memberId = 1                   | line 2: node.memberId: a venue sets this itself
            retention = 30d                     | line 2: retention: needs a backup
            backup = node-0/copy                | line 2: backup: the venue uses
            backup = venue.conf/copy            | is not a writable directory
            export = postgres://a:b@localhost/c | line 2: export: other users can see a password
            instruments = A B                   | line 2: instruments: 'A B' is not a symbol
            """)
    void shouldNameCauseAndLineAndChangeNothing(String lines, String message) throws IOException {
        assertRefused("nodes = 1\n" + lines.replace(';', '\n'), message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            backup = s3://venue-backups/prod          | a URL or a remote address
            backup = 'gs://bucket'                    | a URL or a remote address
            backup = sftp://ann:hunter2@nas/b         | a URL or a remote address
            backup = b2:bucket/prod                   | a URL or a remote address
            backup = :s3:bucket                       | a URL or a remote address
            backup = ann@nas:backups                  | a URL or a remote address
            backup = //nas/share                      | the name of a host
            backup = file:///mnt/b                    | Leave out file://
            backup = D:\\backups                      | a Windows path
            backup = ..\\backups                      | a backslash
            backup = ~/b                              | without ~ or $
            backup = /mnt/$USER/b                     | not expanded
            backup = b-${SITE}                        | not expanded
            backup = %APPDATA%/b                      | not expanded
            backup = b/%Y-%m                          | not expanded
            backup = disabled                         | reads as a switch
            backup = True                             | reads as a switch
            backup = 0                                | reads as a switch
            backup = off;                             | Remove the last character
            backup = /mnt/b ; nightly                 | a comment begins with
            backup = /mnt/b // nightly                | a comment begins with
            backup = /mnt/b# nightly                  | a comment begins with
            backup = ann's # it's new                 | a comment begins with
            backup = /mnt/a, /mnt/b                   | expected one path
            backup = /mnt/a /mnt/b                    | expected one path
            backup = [b]                              | without brackets
            backup = "b                               | straight quotes
            backup == b                               | write KEY = VALUE
            export = duckdb:s3://bucket/x.db          | a URL or a remote address
            export = duckdb::memory:                  | expected a local path
            export = duckdb://x.db                    | the name of a host
            export = duckdb:///x.db                   | without ///
            export = duckdb:x.db?threads=2            | expected one path
            export = mysql://localhost/x              | expected duckdb:FILE
            export = postgres://$USER@localhost/x     | not expanded
            export = postgres://localhost/x;          | Remove the last character
            export: postgres://a:hunter2@h/x?schema=s | expected KEY = VALUE
            instruments = [ABC, XYZ]                  | without brackets
            instruments = "ABC", "XYZ"                | straight quotes
            instruments = ABC;XYZ                     | commas separate
            instruments = ABC,                        | commas only between
            instruments = $SYMBOLS                    | not expanded
            instruments = disabled                    | expected symbols, or off
            binary = 1                                | not a switch
            http = 80:8080                            | ports are not mapped
            metrics = 0.0.0.0:9100                    | a host without a port
            metrics = on                              | a host without a port
            node.metrics = 0.0.0.0:9100               | Use the key metrics
            feed.options = --backup ~/b               | not expanded
            feed.options = --backup remote:b          | a URL or a remote address
            feed.options = --data=other               | sets it already
            fix.options = --message-log off           | reads as a switch
            fix.options = --data node-0               | holds the record
            fix.options = settings A --schedule 00:00 | another command cannot be set
            seal.options = --name ${HOST}             | not expanded
            """)
    void shouldRefuseTheHabitsOfOtherTools(String line, String remedy) throws IOException {
        Files.writeString(dir.resolve("venue.conf"), "nodes = 1\n" + line + "\nfix = 9878\nseal = on");
        assertFalse(venue("units").fails(2, "line 2: ", remedy).err().contains("hunter2"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "backup = False",
                "backup = ./disabled",
                "backup = ann's copy (2)#1",
                "backup = 2027-01-01T09:30",
                "backup = ./a, $b/copy",
                "export = postgres://ann%40b@[::1]:5432/x?schema=s&sslmode=require",
                "instruments = ON, ALL, BRK.B, BTC/USD, ES:H4, ^SPX, C#",
                "fix = 9878\nfix.options = --message-log none --schedule 'ANN=08:00-17:30 Europe/London'"
            })
    void shouldAcceptUnusualValuesThatMeanWhatTheySay(String line) throws IOException {
        Files.createDirectory(dir.resolve("a, $b"));
        Files.writeString(dir.resolve("venue.conf"), "nodes = 1\n" + line);
        venue("units").says("[Service]");
    }

    @Test
    void shouldRefuseARemotePlaceOnTheCommandLine() {
        for (String command : List.of(
                "venue init --dir " + dir + " --set backup=s3://b/x",
                "venue restore --from s3://b/x",
                "backup create --to remote:x",
                "backup verify --from ann@nas:x",
                "log export --format csv --to gs://b/x")) {
            Typed.alone(command).fails(2, "expected a local path");
        }
        assertThrows(IllegalArgumentException.class, () -> new ConfFile(dir, "").with("backup", "disk #2"));
    }

    @Test
    void shouldOpenOnlyTheMetricsAndListThemForPrometheus() throws IOException {
        Files.writeString(dir.resolve("venue.conf"), "nodes = 1\nshards = 2\nmetrics = 0.0.0.0");
        venue("units").says("--listen=127.0.0.1:20009", "--metrics=0.0.0.0:20008 --open-network");
        assertEquals(
                "{'targets':['h:20105'],'labels':{'exchange':'tallystick','part':'shard-1-node-0','shard':'1'}}",
                venue("targets --host h").json().get(1).toString().replace('"', '\''));
        assertRefused("nodes = 1\nmetrics = 0.0.0.0\nnode.openNetwork = false", "contradicts metrics in line 2");
    }

    @Test
    void shouldNameTheLineOfATakenPort() throws IOException {
        int first = TestPorts.next();
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (DatagramSocket taken = new DatagramSocket(first + 2, loopback)) {
            assertRefused(
                    "nodes = 1\nports = " + first,
                    "line 2: ports: port " + taken.getLocalPort() + ", which node-0 needs, is taken");
        }
        int free = LocalShards.freePorts(dir, VenueFile.PORTS_PER_SHARD);
        try (ServerSocket taken = new ServerSocket(0, 1, loopback)) {
            assertRefused(
                    "nodes = 1\nports = " + free + "\nfix = " + taken.getLocalPort(),
                    "line 3: fix: port " + taken.getLocalPort());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --max-clients 9                    | tls | gateway/development-tls.pem
            --data=tls                         | tls | tls/development-tls.pem
            --allow-plain                      | tcp |
            --allow-plain --tls-keystore a.p12 | tls |
            """)
    void shouldTellBinaryClientsWhatToTrust(String options, String scheme, String certificate) {
        Venue venue = new Venue(dir, new ConfFile(dir, "nodes = 1\nbinary = on\nbinary.options = " + options));

        assertEquals(
                scheme + "://127.0.0.1:20054",
                Venue.url(venue.parts(PartKind.BINARY).get(0)));
        assertEquals(Optional.ofNullable(certificate).map(dir::resolve), venue.developmentCertificate());
    }

    @Test
    void shouldRunABinaryGatewayOnlyIfAskedAndClearOfTheFixPorts() throws IOException {
        assertEquals(List.of(), new Venue(dir, new ConfFile(dir, "nodes = 1\nfix = 9878")).parts(PartKind.BINARY));

        venue("init --set nodes=5 --set shards=3").done();

        List<Part> gateways = new Venue(dir, ConfFile.read(dir.resolve("venue.conf"))).parts(PartKind.BINARY);
        assertEquals(List.of("binary-0"), gateways.stream().map(Part::name).toList());
        assertFalse(gateways.get(0).hasOption("--key"));
    }

    @Test
    void shouldReadWhatEditorsWrite() {
        VenueFile file = new VenueFile(new ConfFile(
                dir, "\uFEFFnodes=3\r\n\r\n\tbackup = \"a #1\" # it's here\r\nseal.options = --name='x y' -f"));
        assertEquals(3, file.nodes);
        assertEquals("a #1", file.backup);
        assertEquals(List.of("--name=x y", "-f"), file.conf.words("seal.options"));
    }

    @Test
    void shouldWriteOneFileWhosePartsAreAllValidCommands() throws IOException {
        venue("init --set nodes=2").fails(2, "nodes: expected 1, 3 or 5");
        venue("init --set nodes=3 --set shards=2 --set retention=30d").done();
        venue("init").fails(1, "exists already");
        venue("status").fails(3);
        venue("down").done();
        assertArrayEquals(new String[] {"venue.conf"}, dir.toFile().list());
        List<Part> parts = new Venue(dir, ConfFile.read(dir.resolve("venue.conf"))).parts;
        assertEquals(19, parts.size());
        for (Part part : parts) {
            List<String> words = new ArrayList<>(part.arguments());
            assertDoesNotThrow(() -> Tally.COMMANDS.take(words).parseArgs(words.toArray(String[]::new)), part.name());
        }
    }

    @Test
    void shouldPrintUnitsThatStopGatewaysFirstAndKeepPathsLiteral() throws IOException {
        Files.writeString(dir.resolve("venue.conf"), "nodes = 1\nhttp = 8080\nbackup = 100% of $HOME");
        venue("units --name x")
                .says(
                        "/100%% of $$HOME\"",
                        "time-sync.target x-node-0.service x-feed-0.service x-backup.service\n",
                        "Wants=x-node-0.service x-feed-0.service x-http-0.service x-backup.service\n",
                        "RestartPreventExitStatus=2 3 5");
    }

    @Test
    void shouldGiveItsBackupToThoseWhoReadPurgedEvents(@TempDir Path home) throws IOException {
        PurgedEventsOption unnamed = new PurgedEventsOption();
        Files.writeString(home.resolve("venue.conf"), "nodes = 1\nbackup = copy");
        assertEquals(home.resolve("copy"), unnamed.folder(home, -1));

        Files.writeString(home.resolve("venue.conf"), "nodes = 1\nshards = 2\nbackup = copy");
        assertEquals(home.resolve("copy/shard-1"), unnamed.folder(home, 1));
        assertEquals(home.resolve("copy/shard-1"), unnamed.folder(home.resolve("shard-1"), -1));
    }
}
