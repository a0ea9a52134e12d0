package org.tallystick.terminal.venue;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.terminal.shell.Typed;
import org.tallystick.venue.ConfFile;
import org.tallystick.venue.FirewallRules;
import org.tallystick.venue.HostNote;
import org.tallystick.venue.OtherHosts;
import org.tallystick.venue.PartKind;
import org.tallystick.venue.Venue;
import org.tallystick.venue.VenueChecks;

/** What the commands make of a file with {@code hosts}. Any address may be real here, so no test runs {@code up}. */
@Tag("process")
final class HostsFileTest {
    private static final String THREE = "198.51.100.1,198.51.100.2,198.51.100.3";
    private static final String PRIVATE = " --set node.privateNetwork=true";

    @TempDir
    private Path dir;

    private Typed venue(String command) {
        return Typed.alone("venue " + command + " --dir " + dir);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            hosts=10.0.0.1,10.0.0.2                           | would run 2 nodes. An even number
            hosts=10.0.0.1,10.0.0.2,10.0.0.1                  | 10.0.0.1 is named twice
            hosts=10.0.0.1:20000,10.0.0.2,10.0.0.3            | '10.0.0.1:20000' is not a host
            hosts=0.0.0.0,10.0.0.2,10.0.0.3                   | '0.0.0.0' is not a host
            hosts=localhost,10.0.0.2,10.0.0.3                 | which the other hosts cannot reach
            hosts=10.0.0.1,10.0.0.2,10.0.0.3 nodes=5          | each node needs a host of its own
            hosts=10.0.0.1,10.0.0.2,10.0.0.3 seal.hosts=10.0.0.4 | 10.0.0.4 is not in hosts
            hosts=10.0.0.1,10.0.0.2,10.0.0.3 http=10.0.0.1:80 | cannot be an address of several hosts
            hosts=10.0.0.1,10.0.0.2,10.0.0.3 retention=30d backup.hosts=10.0.0.1 | would lose the purged record
            hosts=10.0.0.1,10.0.0.2,198.51.100.3              | 198.51.100.3 has a public address
            hosts=2001:db8::1,2001:db8::2,2001:db8::3         | [2001:db8::1] has a public address
            http=::1:8080                                     | Put an IPv6 address in brackets
            seal.hosts=10.0.0.1                               | needs the key hosts
            """)
    void shouldNameTheCauseAndWriteNothing(String settings, String message) {
        venue("init --set " + settings.replace(" ", " --set ")).fails(2, message);
        assertArrayEquals(new String[0], dir.toFile().list());
    }

    @Test
    void shouldRunOnPublicAddressesOnlyWhileTheFileStatesThatTheyArePrivate() throws IOException {
        venue("init --set hosts=" + THREE + PRIVATE).done();
        assertEquals("true", on("198.51.100.1").nodeSettings().get("privateNetwork"));

        Path file = dir.resolve("venue.conf");
        Files.writeString(file, Files.readString(file).replace("node.privateNetwork = true", ""));
        assertEquals(21, venue("targets").json().size());
        assertTrue(
                assertThrows(IllegalArgumentException.class, new VenueChecks(on("198.51.100.1"))::checkWithoutSecrets)
                        .getMessage()
                        .contains("add the line 'node.privateNetwork = true'"));
    }

    @Test
    void shouldTakeIpv6HostsWithOrWithoutBrackets() throws IOException {
        Files.writeString(
                dir.resolve("venue.conf"),
                "nodes = 3\nhosts = fd00::1, [fd00::2], fd00::3\nseal.hosts = [fd00::1], fd00::2\nmetrics = ::");
        assertEquals(
                "[[fd00::1]:20000, [fd00::2]:20010, [fd00::3]:20020]",
                on("[fd00::1]").members(0).toString());
        assertTrue(firewall(on("[fd00::1]")).contains("ip6 daddr fd00:0:0:0:0:0:0:1 udp dport { 20001,"));
    }

    @Test
    void shouldGiveEachVenueATableThatTiesItsHostsToAnInterface() throws IOException {
        Files.writeString(dir.resolve("venue.conf"), "nodes = 3\nhosts = " + THREE);
        venue("firewall").fails(2, "is not one of");
        String hosts = "{ 198.51.100.1, 198.51.100.2, 198.51.100.3 }";
        String rules = firewall(on("198.51.100.1"));
        for (String line : List.of(
                "delete table inet tallystick_venue\n",
                "flush table inet tallystick_198_51_100_1_20000\n",
                "ip saddr " + hosts + " iifname != { \"lo\", \"wg0\" } drop",
                "ip daddr " + hosts + " oifname != { \"lo\", \"wg0\" } drop",
                "198.51.100.3, 10.1.0.0/24 } tcp dport",
                "20022, 20023 } drop")) {
            assertTrue(rules.contains(line), () -> line + " is not in\n" + rules);
        }
        assertTrue(firewall(with("ports", "21000")).contains("flush table inet tallystick_198_51_100_1_21000\n"));
    }

    private static String firewall(Venue venue) throws IOException {
        return new FirewallRules(venue, List.of("wg0"), List.of("10.1.0.0/24"), List.of(51_820)).text();
    }

    @Test
    void shouldKeepTheOperatorsAndTheSigningKeyOffTheManualsPublicHosts() throws IOException {
        venue("init" + settingsInManual("## Secrets")).done();
        List<String> needed = venue("secrets 10.0.0.4").done().lines().toList();
        assertTrue(needed.contains("keys/http.key"), needed::toString);
        assertEquals(
                List.of(),
                needed.stream()
                        .filter(file -> file.matches(".*(development|signing|nodes|relay|purge)\\.key"))
                        .toList());
        venue("secrets 10.0.0.1").says("keys/seal/signing.key", "nodes.key");
        assertTrue(arguments("10.0.0.4", PartKind.HTTP).contains("--sealer=0=10.0.0.1:20080,0=10.0.0.2:20080"));
        assertFalse(arguments("10.0.0.1", PartKind.HTTP).contains("--sealer"));
    }

    @Test
    void shouldRunANodeOnEachOfTheManualsFiveHosts() throws IOException {
        venue("init" + settingsInManual("## Five hosts")).done();
        assertTrue(arguments("10.0.3.1", PartKind.NODE).contains("node-4.properties"));
    }

    @Test
    void shouldAcceptOnlyTheSameFileOrTheOneThatItReplaces() throws IOException {
        venue("init --set hosts=" + THREE + PRIVATE).done();
        Venue first = on("198.51.100.1");
        HostNote original = HostNote.of(first);
        HostNote changed = HostNote.of(with("heap", "2g"));
        OtherHosts others = new OtherHosts(first);
        assertEquals(List.of(), others.checkFiles(original, Map.of("198.51.100.2", original)));
        assertEquals(
                "198.51.100.2 runs another venue file: it differs in heap. Nothing was changed. Give all hosts the same file",
                assertThrows(
                                IllegalArgumentException.class,
                                () -> others.checkFiles(changed, Map.of("198.51.100.2", original)))
                        .getMessage());

        original.write(first);
        HostNote next = HostNote.of(with("heap", "2g"));
        assertTrue(
                others.checkFiles(next, Map.of("198.51.100.2", original)).get(0).contains("still runs the earlier"));
        HostNote rival = HostNote.of(with("heap", "3g"));
        assertThrows(IllegalArgumentException.class, () -> others.checkFiles(rival, Map.of("198.51.100.2", next)));
    }

    private Venue on(String host) throws IOException {
        return new Venue(dir, ConfFile.read(dir.resolve("venue.conf")), any -> host);
    }

    private Venue with(String key, String value) throws IOException {
        return new Venue(dir, ConfFile.read(dir.resolve("venue.conf")).with(key, value), any -> "198.51.100.1");
    }

    private String arguments(String host, PartKind kind) throws IOException {
        return String.join(" ", on(host).parts(kind).get(0).arguments());
    }

    private static String settingsInManual(String heading) throws IOException {
        String page = Files.readString(Path.of(System.getProperty("tallystick.root"), "docs/operating/hosts.md"));
        return Pattern.compile("(?s)" + heading + ".*?```text(.*?)\n```")
                .matcher(page)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1)
                .replace(" ", "")
                .replace("\n", " --set ");
    }
}
