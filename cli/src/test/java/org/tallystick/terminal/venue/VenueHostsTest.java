package org.tallystick.terminal.venue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.base.JvmFlags;
import org.tallystick.testing.Release;

/** Runs the commands of docs/operating/hosts.md in network namespaces. {@link HostsTrial} has the steps. */
@Tag("process")
@Timeout(value = 2400, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class VenueHostsTest {
    /** The kernel ends all processes of the trial with the first. */
    private static final List<String> ALONE = List.of(
            "setpriv",
            "--pdeathsig",
            "KILL",
            "unshare",
            "--net",
            "--mount",
            "--pid",
            "--fork",
            "--kill-child",
            "--mount-proc");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path dir;

    @Test
    void shouldMoveToThreeHostsAndReplaceOne() throws IOException {
        run("move", "renew");
    }

    @Test
    @Tag("alone")
    void shouldTradeAndKeepTheRecordThroughTheLossOfAHost() throws IOException {
        run("start", "firewall", "load", "lose-one", "count");
    }

    @Test
    @Tag("campaign")
    void shouldSurviveTheLossRestartAndReplacementOfEveryHost() throws IOException {
        run("start", "firewall", "load", "restart-leader", "restart-all", "lose-each", "replace", "count");
    }

    @Test
    @Tag("campaign")
    void shouldMoveToThreeHostsAndTakeOverFromUnevenCopies() throws IOException {
        run("move", "take-over");
    }

    @Test
    @Tag("campaign")
    void shouldUpgradeTheLastReleaseHostByHostUnderLoad() throws IOException, InterruptedException {
        run(
                HostsTrial.INSTALL + Release.last().launcher(),
                "start",
                "load",
                "upgrade",
                "firewall",
                "restart-leader",
                "count");
    }

    private void run(String... steps) throws IOException {
        assumeTrue(
                start(List.of("sh", "-c", String.join(" ", ALONE) + " sh -c 'ip link && nft list ruleset && curl -V'"))
                                .onExit()
                                .join()
                                .exitValue()
                        == 0,
                "no network can be made here: that needs root, util-linux, iproute2, nftables and curl");
        List<String> command = new ArrayList<>(ALONE);
        // As the first process, Bash collects the parts that have ended.
        command.addAll(List.of("bash", "-c", "\"$@\"; exit", "trial", System.getProperty("java.home") + "/bin/java"));
        command.addAll(JvmFlags.REQUIRED);
        List.of("tallystick.root", "test.installed")
                .forEach(name -> command.add("-D" + name + "=" + System.getProperty(name, "")));
        command.addAll(
                List.of("-cp", System.getProperty("java.class.path"), HostsTrial.class.getName(), dir.toString()));
        command.addAll(List.of(steps));
        Process trial = start(command);
        try (BufferedReader printed = trial.inputReader()) {
            printed.lines().forEach(System.out::println);
            assertEquals(0, trial.onExit().join().exitValue(), "the hosts' files are in " + dir);
        } finally {
            trial.destroyForcibly();
        }
    }

    private static Process start(List<String> command) throws IOException {
        return new ProcessBuilder(command).redirectErrorStream(true).start();
    }
}
