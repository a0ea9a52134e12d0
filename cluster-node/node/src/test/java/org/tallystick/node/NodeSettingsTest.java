package org.tallystick.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.logbuffer.FrameDescriptor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.engine.SnapshotSink;
import org.tallystick.node.throttle.MessageRates;

class NodeSettingsTest {
    @TempDir
    private Path folder;

    private final Properties system = new Properties();

    @Test
    void shouldHaveDefaultsForAllButTheFolder() throws IOException {
        NodeConfig config = read("folder=/data");
        assertEquals(Path.of("/data"), config.folder());
        assertTrue(config.isSharedMemoryAlone());
        assertEquals(Durability.DISK, config.durability());
        assertEquals(Threading.AUTO, config.threading());
        assertEquals(Duration.ofSeconds(1), config.heartbeatTimeout());
        assertEquals(
                Duration.ofMillis(300), read("folder=/data\ndurability=memory").heartbeatTimeout());
        assertEquals(NodeConfig.Buffers.DEFAULT, config.buffers());
        assertEquals(MessageRates.DEFAULT, config.access().rates());
        assertEquals(new NodeConfig.Snapshots(Duration.ZERO, 128L << 20, false, 2, 256 << 20), config.snapshots());
        assertEquals(
                NodeConfig.Snapshots.DEFAULT,
                read("folder=/data\nsnapshotLogLength=0").snapshots());
        assertEquals(10L << 30, config.diskWarning());
        assertEquals(256L << 20, config.diskReserve());
        assertNull(config.metricsAddress());
        assertEquals(Path.of("/data/node.log"), config.logFile());
    }

    @Test
    void shouldApplyAStatedSharedRateToAllMessages() throws IOException {
        for (int rate : new int[] {0, 5_000}) {
            assertEquals(
                    new MessageRates(rate, 0, 0),
                    read("folder=/data\nsharedMessageRate=" + rate).access().rates());
        }
    }

    @Test
    void shouldReadEverySetting() throws IOException {
        NodeConfig config = read("""
                folder=/data
                memberId=1
                members=localhost:20000, localhost:20010 ,10.0.0.3:20000
                openNetwork=true
                durability=memory
                threading=dedicated
                cpus=1-4,7
                heartbeatTimeout=1s
                connectionTimeout=5m
                stallTimeout=1h
                maxConnections=7
                mtu=4096
                logTermLength=1m
                termLength=256k
                segmentLength=2m
                snapshotInterval=1d
                snapshotLogLength=1g
                snapshotOnStop=true
                snapshotsKept=5
                diskWarning=20g
                diskReserve=0
                metrics=localhost:9090
                log=/var/log/tally
                """);
        assertEquals(1, config.memberId());
        assertEquals(new Member("10.0.0.3", 20_000), config.members().get(2));
        assertEquals(new Member("localhost", 20_010), config.self());
        assertTrue(config.isOpenNetwork());
        assertEquals(Durability.MEMORY, config.durability());
        assertEquals(Threading.DEDICATED, config.threading());
        assertEquals(List.of(1, 2, 3, 4, 7), config.cpus());
        assertEquals(Duration.ofSeconds(1), config.heartbeatTimeout());
        assertEquals(Duration.ofMinutes(5), config.connectionTimeout());
        assertEquals(Duration.ofHours(1), config.stallTimeout());
        assertEquals(7, config.maxConnections());
        assertEquals(new NodeConfig.Buffers(4096, 1 << 20, 256 << 10, 2 << 20, 0, 256 << 20), config.buffers());
        assertEquals(new NodeConfig.Snapshots(Duration.ofDays(1), 1L << 30, true, 5, 256 << 20), config.snapshots());
        assertEquals(20L << 30, config.diskWarning());
        assertEquals(0, config.diskReserve());
        assertEquals("localhost:9090", config.metricsAddress());
        assertEquals(Path.of("/var/log/tally"), config.logFile());
    }

    @Test
    void shouldWriteNoLogFileWhereToldSo() throws IOException {
        assertNull(read("folder=/data\nlog=none").logFile());
    }

    @Test
    void shouldLetTheEnvironmentAndPropertiesOfTheJvmOverrideTheFile() throws IOException {
        Path file = file("folder=/data\nmaxConnections=1\nsnapshotsKept=3");
        system.setProperty("tallystick.maxConnections", "3");
        NodeConfig config = NodeSettings.read(
                file, Map.of("TALLYSTICK_MAX_CONNECTIONS", "2", "TALLYSTICK_SNAPSHOTS_KEPT", "4"), system);
        assertEquals(3, config.maxConnections());
        assertEquals(4, config.snapshots().kept());
    }

    @Test
    void shouldHandAeronsOwnSettingsOn() throws IOException {
        read("folder=/data\naeron.socket.so_sndbuf=1m");
        assertEquals("1m", system.getProperty("aeron.socket.so_sndbuf"));
    }

    @Test
    void shouldRefuseAKeyThatIsNotKnownAndNameThoseThatAre() {
        IllegalArgumentException refusal =
                assertThrows(IllegalArgumentException.class, () -> read("folder=/data\ndurabilty=disk"));
        assertTrue(refusal.getMessage().contains("'durabilty'"), refusal.getMessage());
        assertTrue(refusal.getMessage().contains("durability"), refusal.getMessage());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "memberId=x; memberId=x, expected number",
                "memberId=1; member 1 of 0 members",
                "members=localhost; members=localhost, expected host:port",
                "members=localhost:0; expected host:port",
                "members=localhost:65532; expected host:port",
                "durability=Disk; expected disk, memory",
                "threading=fast; expected auto, local, quiet, dedicated",
                "openNetwork=yes; expected true or false",
                "heartbeatTimeout=99ms; expected duration, 100ms to 60s",
                "heartbeatTimeout=300; expected duration",
                "stallTimeout=200ms; shorter than heartbeatTimeout",
                "stallTimeout=1s; must be above 1 s",
                "logTermLength=100k; not a power of two",
                "logTermLength=2g; expected bytes, 64k to 1g",
                "segmentLength=1m; segmentLength 1048576 < logTermLength",
                "mtu=65536; mtu=65536, expected bytes, 1216 to 65504",
                "mtu=1400; by 32",
                "snapshotsKept=1; snapshotsKept: at least 2 snapshots",
                "snapshotInterval=99999999999999999999s; expected duration",
            })
    void shouldSayWhatIsWrongAndWhatWasExpected(String line, String message) {
        IllegalArgumentException refusal =
                assertThrows(IllegalArgumentException.class, () -> read("folder=/data\n" + line));
        assertTrue(refusal.getMessage().contains(message), refusal.getMessage());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            folder=/srv/node # on the fast disk | a comment needs a line of its own
            folder=/srv/node ; fast             | a comment needs a line of its own
            folder=/srv/node // fast            | a comment needs a line of its own
            folder=~/node                       | ~ is not expanded
            folder=$HOME/node                   | variables are not expanded
            folder=/srv/${USER}/node            | variables are not expanded
            folder="/srv/node"                  | without quotes
            folder=C:\\users\\node              | forward slashes
            folder=/srv\\data                   | forward slashes
            folder=node                         | is relative
            folder=/srv/a\\\\b                  | forward slashes
            log=~/node.log                      | ~ is not expanded
            nodeKey='/keys/nodes.key'           | without quotes
            metrics=localhost:9100 # scraped    | a comment needs a line of its own
            durability="disk"                   | without quotes
            aeron.term.buffer.sparse.file=true # why | a comment needs a line of its own
            """)
    void shouldRefuseAValueThatDoesNotMeanWhatItShows(String line, String cause) {
        assertRefused(line.startsWith("folder") ? line : "folder=/data\n" + line, cause);
    }

    @Test
    void shouldRefuseTwoValuesOfAKeyAndALineThatSwallowsTheNext() {
        assertRefused("folder=/data\ndurability=disk\ndurability=memory", "durability appears twice");
        assertRefused("folder=/data\\\nmemberId=0", "end with a backslash");
    }

    @Test
    void shouldReadAFileAsAnEditorSavesIt() throws IOException {
        NodeConfig config = read("\uFEFF# node\r\nfolder = /srv/my node \r\nmtu=4k\t\r\nmtu=4k\r\n");

        assertEquals(Path.of("/srv/my node"), config.folder());
        assertEquals(4096, config.buffers().mtuLength());
        assertEquals(
                Map.of("folder", "/b\u00F6rse"),
                PropertyFile.read(file("folder=/b\u00F6rse")).values());
    }

    @ParameterizedTest
    @CsvSource({"node # fast, node # fast", "$HOME, $HOME", "a\\data, adata"})
    void shouldKeepAFolderThatAnEarlierReleaseCreated(String stated, String created) throws IOException {
        Path existing = Files.createDirectory(folder.resolve(created));

        assertEquals(existing, read("folder=" + folder + "/" + stated).folder());
        assertEquals(
                existing.resolve("node"), read("folder=" + existing + "/node").folder());
    }

    @Test
    void shouldRequireKeysAndIgnoreRetiredSettings() throws IOException {
        String member = "folder=/data\nmembers=127.0.0.1:20000\n";
        NodeConfig config = read(member + "requireKeys=false\nwhenEmpty=join");

        assertEquals(read(member), config);
        assertTrue(config.access().areKeysRequired(config.self()));
        assertThrows(IllegalStateException.class, () -> config.access().check(config.self()));
    }

    @Test
    void shouldFitTheLongestMessageAndDatagramIntoTheShortestTerms() throws IOException {
        NodeConfig.Buffers buffers = read("folder=/data\ntermLength=64k\nlogTermLength=64k\nmtu=65504")
                .buffers();

        assertTrue(FrameDescriptor.computeMaxMessageLength(buffers.termLength()) >= SnapshotSink.MAX_MESSAGE_LENGTH);
        assertTrue(FrameDescriptor.computeMaxMessageLength(buffers.logTermLength()) >= buffers.mtuLength());
    }

    @Test
    void shouldAllowForSeveralHeartbeatsOfTheDriverBeforeAStall() throws IOException {
        assertEquals(
                Duration.ofSeconds(5), read("folder=/data\nstallTimeout=1001ms").stallTimeout());
    }

    @Test
    void shouldRefuseALimitThatLeavesNoConnectionForAClient() {
        assertRefused("folder=/data\nmembers=localhost:20000\nmaxConnections=1", "maxConnections=1, expected");
    }

    private void assertRefused(String text, String cause) {
        String message =
                assertThrows(IllegalArgumentException.class, () -> read(text)).getMessage();
        assertTrue(message.contains(cause), message);
    }

    @Test
    void shouldRefuseAMissingFileAndAMissingFolder() {
        assertTrue(assertThrows(
                        IllegalArgumentException.class,
                        () -> NodeSettings.read(folder.resolve("none"), Map.of(), system))
                .getMessage()
                .contains("none"));
        assertTrue(assertThrows(IllegalArgumentException.class, () -> read("memberId=0"))
                .getMessage()
                .contains("'folder' is not set"));
    }

    private NodeConfig read(String text) throws IOException {
        return NodeSettings.read(file(text), Map.of(), system);
    }

    private Path file(String text) throws IOException {
        return Files.writeString(folder.resolve("node.properties"), text);
    }

    @Test
    void shouldNameTheNearestSetting() {
        String message = assertThrows(IllegalArgumentException.class, () -> read("heartbeat=1s"))
                .getMessage();
        assertTrue(message.contains("(did you mean heartbeatTimeout?)"), message);
    }
}
