package org.tallystick.terminal.venue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.tallystick.base.JvmFlags;
import org.tallystick.terminal.Tally;
import org.tallystick.terminal.shell.Typed;
import org.tallystick.testing.Polling;

/**
 * Hosts as network namespaces, each with its own directory and shared memory. The calling process must have network, mount and
 * process namespaces of its own. Its network becomes the customers' machine, {@link #DESK}, with the bridge to the hosts.
 */
final class Machines {
    static final String DESK = "10.0.0.9";

    private static final Pattern ADDRESS = Pattern.compile("10\\.0\\.0\\.\\d");

    /** The variables of all commands. */
    final Map<String, String> variables = new HashMap<>();

    private final Path folder;
    private final Map<String, Process> running = new HashMap<>();
    private final long startNs = System.nanoTime();

    Machines(Path folder) throws IOException {
        this.folder = folder;
        Path bin = Files.createDirectories(folder.resolve("bin"));
        script(bin.resolve("scp"), "exec cp $(echo \"$@\" | sed -E 's|(10[.0-9]+):|" + folder + "/\\1/|g')");
        String installed = System.getProperty("test.installed", "");
        script(
                bin.resolve("tally"),
                installed.isEmpty()
                        ? "exec %s/bin/java %s -cp '%s' %s \"$@\""
                                .formatted(
                                        System.getProperty("java.home"),
                                        String.join(" ", JvmFlags.REQUIRED),
                                        System.getProperty("java.class.path"),
                                        Tally.class.getName())
                        : "exec '" + installed + "/bin/tally' \"$@\"");
        Files.writeString(folder.resolve(".curlrc"), "no-progress-meter\n");
        variables.put("CURL_HOME", folder.toString());
        variables.putAll(Map.of(
                "PATH", bin + ":" + System.getenv("PATH"), "XDG_CACHE_HOME", folder + "/no-cache", "no_proxy", "*"));
        on(DESK, "ip link set lo up && ip link add br0 up type bridge && ip addr add " + DESK + "/24 dev br0")
                .done();
        // QuickFIX/J 2.3.1 has no setting for its connect timeout, and would try a dead host for a minute.
        Files.writeString(Path.of("/proc/sys/net/ipv4/tcp_syn_retries"), "1");
    }

    private static void script(Path file, String line) throws IOException {
        Files.writeString(file, "#!/bin/sh\n" + line + "\n").toFile().setExecutable(true);
    }

    /** Makes a host run another build of {@code tally}, or with null the one under test. */
    void install(String host, Path launcher) throws IOException {
        Path link = Files.createDirectories(home(host).resolve("bin")).resolve("tally");
        Files.deleteIfExists(link);
        if (launcher != null) {
            script(link, "exec '" + launcher + "' \"$@\"");
        }
    }

    Path home(String host) {
        return folder.resolve(host);
    }

    boolean isOn(String host) {
        return running.containsKey(host);
    }

    void note(String text) {
        System.out.printf("%4d s  %s%n", (System.nanoTime() - startNs) / 1_000_000_000, text);
    }

    /** Runs a line of Bash on a machine, which is switched on if necessary. */
    Typed on(String host, String line) {
        note(host + "$ " + line);
        Typed result = quietly(host, line);
        (result.err() + result.out())
                .lines()
                .filter(each -> !each.startsWith("Picked up"))
                .forEach(each -> System.out.println("            " + each));
        return result;
    }

    Typed quietly(String host, String line) {
        try {
            Files.createDirectories(home(host));
            String enter = DESK.equals(host) ? "" : "nsenter --net --mount --wd=. --target " + boot(host);
            Path out = Files.createTempFile(folder, "out", "");
            Path err = Files.createTempFile(folder, "err", "");
            ProcessBuilder builder = new ProcessBuilder("bash", "-c", "exec " + enter + " bash -c \"$0\"", line)
                    .directory(home(host).toFile())
                    .redirectOutput(out.toFile())
                    .redirectError(err.toFile());
            builder.environment().keySet().removeIf(name -> name.startsWith("TALLY_"));
            builder.environment().putAll(variables);
            builder.environment().put("PATH", home(host).resolve("bin") + ":" + variables.get("PATH"));
            return new Typed(builder.start().onExit().join().exitValue(), Files.readString(out), Files.readString(err));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the process that holds the host's namespaces. */
    private long boot(String host) throws IOException {
        if (!running.containsKey(host)) {
            Process holder = new ProcessBuilder(
                            "unshare",
                            "--net",
                            "--mount",
                            "sh",
                            "-c",
                            "mount -t tmpfs tmpfs /dev/shm && echo && exec sleep infinity")
                    .start();
            holder.getInputStream().read();
            running.put(host, holder);
            String port = "port" + holder.pid();
            quietly(
                            DESK,
                            "ip link add %s up master br0 type veth peer name eth0 netns %d"
                                    .formatted(port, holder.pid()))
                    .done();
            // The kernel would connect from the first address, which the other hosts' firewalls do not know.
            quietly(
                            host,
                            "ip link set lo up && ip addr add %s/24 dev eth0 && ip addr add %s/24 dev eth0 && ip link set eth0 up"
                                    .formatted(host.replaceFirst("\\d$", "10$0"), host))
                    .done();
        }
        return running.get(host).pid();
    }

    /** The link goes first, so that no peer sees a connection close. Files keep what was written but not synced. */
    void cutPower(String host) {
        note(host + " loses power");
        long holder = running.remove(host).pid();
        quietly(DESK, "ip link del port" + holder).done();
        String network = networkOf(holder);
        Polling.await(() -> ProcessHandle.allProcesses()
                .filter(each -> network.equals(networkOf(each.pid())))
                .filter(ProcessHandle::destroyForcibly)
                .toList()
                .isEmpty());
    }

    private static String networkOf(long pid) {
        try {
            return Files.readSymbolicLink(Path.of("/proc/" + pid + "/ns/net")).toString();
        } catch (IOException e) {
            return "";
        }
    }

    /**
     * Runs the first shell block after a text of the manual's page, and returns the result of its last command. A comment names
     * the machines of the lines below it; without an address, that is the desk.
     */
    Typed follow(String text, Map<String, Integer> commandCounts) throws IOException {
        String page = Files.readString(Path.of(System.getProperty("tallystick.root"), "docs/operating/hosts.md"));
        int start = page.indexOf("```sh\n", page.indexOf(text)) + "```sh\n".length();
        Typed last = null;
        for (String step : page.substring(start, page.indexOf("```", start)).split("(?m)^(?=# )")) {
            List<String> lines = step.lines().toList();
            List<String> hosts = ADDRESS.matcher(lines.get(0))
                    .results()
                    .map(MatchResult::group)
                    .toList();
            for (String host : hosts.isEmpty() ? List.of(DESK) : hosts) {
                for (String line : lines.subList(1, lines.size())) {
                    last = on(host, line);
                    last.done();
                    commandCounts.merge(host, 1, Integer::sum);
                }
            }
        }
        return last;
    }

    Typed follow(String text) throws IOException {
        return follow(text, new HashMap<>());
    }
}
