package org.tallystick.terminal.venue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.tallystick.codecs.Rules;
import org.tallystick.terminal.shell.Typed;
import org.tallystick.testing.Polling;
import org.tallystick.venue.ConfFile;
import org.tallystick.venue.PartStatus;
import org.tallystick.venue.TallyCommands;

/** The steps of {@link VenueHostsTest}, in a process with namespaces of its own. Times are printed, and never asserted. */
public final class HostsTrial {
    /** Begins a step that gives all hosts the launcher whose path follows. */
    static final String INSTALL = "install=";

    private static final String FIRST = "10.0.0.1";
    private static final String SECOND = "10.0.0.2";
    private static final String THIRD = "10.0.0.3";
    private static final List<String> HOSTS = List.of(FIRST, SECOND, THIRD);
    private static final String STORE =
            "postgres://postgres@" + Machines.DESK + ":5432/postgres?schema=public&sslmode=disable";
    private static final String UP = "tally venue up";
    private static final int EXPORT_METRICS = 20_052;
    private static final int BACKUP_METRICS = 20_050;

    private final Machines machines;
    private EmbeddedPostgres postgres;
    private Customers customers;

    private HostsTrial(Path folder) throws IOException {
        machines = new Machines(folder);
    }

    /** Takes a directory, and the names of steps. */
    public static void main(String... words) throws Exception {
        // The other threads must not keep a failed trial alive.
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            failure.printStackTrace(System.out);
            Runtime.getRuntime().halt(1);
        });
        HostsTrial trial = new HostsTrial(Path.of(words[0]));
        for (String step : List.of(words).subList(1, words.length)) {
            trial.machines.note("== " + step);
            trial.run(step);
        }
        Runtime.getRuntime().halt(0);
    }

    private void run(String step) throws Exception {
        if (step.startsWith(INSTALL)) {
            for (String host : HOSTS) {
                machines.install(host, Path.of(step.substring(INSTALL.length())));
            }
            return;
        }
        switch (step) {
            case "start" -> start();
            case "firewall" -> machines.follow("## The firewall");
            case "load" -> load();
            case "lose-one" -> lose(exporter());
            case "lose-each" -> HOSTS.forEach(this::loseAndBringBack);
            case "restart-leader" -> restart(leader(), "node");
            case "restart-all" -> HOSTS.forEach(host -> restart(host, "all"));
            case "upgrade" -> upgrade();
            case "replace" -> replace();
            case "count" -> count();
            case "move" -> move();
            case "renew" -> renew();
            case "take-over" -> takeOver();
            default -> throw new IllegalArgumentException(step);
        }
    }

    private void start() throws IOException {
        machines.on(FIRST, "tally venue init --set hosts=10.0.0.1,b.invalid,10.0.0.3")
                .fails(2, "b.invalid does not resolve");
        Map<String, Integer> commands = new HashMap<>();
        machines.variables.put(
                "TOKEN",
                machines.follow("## From nothing to a trade", commands).done().strip());
        assertEquals(Map.of(FIRST, 3, SECOND, 2, THIRD, 2), commands);
        awaitAllUp();
        machines.quietly(Machines.DESK, "scp " + FIRST + ":venue/self-signed.pem .")
                .done();
        machines.on(Machines.DESK, "mkdir venue && scp " + FIRST + ":venue/venue.conf venue && " + UP)
                .fails(2, Machines.DESK + ", is not one of " + FIRST);
        machines.follow("`customer` prints").says("\"price\":\"10.05\"");
    }

    private void awaitAllUp() {
        await("all parts", () -> HOSTS.stream().allMatch(this::isServing));
        awaitStatus(FIRST);
    }

    private void awaitStatus(String host) {
        await("all parts", () -> machines.quietly(host, "tally venue status").exitCode() == 0);
    }

    /** Much cheaper than the status command. */
    private boolean isServing(String host) {
        return machines.quietly(host, "curl -fs %s:20060/ready && curl -fs %1$s:20070/ready".formatted(host))
                        .exitCode()
                == 0;
    }

    private void await(String what, BooleanSupplier condition) {
        assertTrue(
                Polling.within(Duration.ofMinutes(4), condition, () -> LockSupport.parkNanos(500_000_000)),
                () -> what + ": " + machines.on(SECOND, "tally venue status"));
    }

    /** Moves the export to PostgreSQL, host by host, and lets customers trade. */
    private void load() throws Exception {
        Path data = machines.home("postgres");
        postgres = EmbeddedPostgres.builder()
                .setPort(5432)
                .setOverrideWorkingDirectory(machines.home("postgres-server").toFile())
                .setDataDirectory(data)
                .setServerConfig("listen_addresses", "*")
                .start();
        Files.writeString(data.resolve("pg_hba.conf"), "host all all 10.0.0.0/24 trust\n", StandardOpenOption.APPEND);
        number("SELECT pg_reload_conf()::int");
        Path file = machines.home(FIRST).resolve("venue/venue.conf");
        Files.writeString(file, ConfFile.read(file).with("export", STORE).text());
        machines.follow("## Changes and new builds");
        customers = new Customers(machines, HOSTS);
        customers.longestWaits();
    }

    private long number(String query) {
        try (Connection connection = postgres.getPostgresDatabase().getConnection();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            return rows.next() ? rows.getLong(1) : -1;
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private double metric(String host, int port, String name) {
        return machines.quietly(
                        machines.isOn(host) ? host : Machines.DESK, "curl -sm 3 " + host + ":" + port + "/metrics")
                .out()
                .lines()
                .filter(line -> line.matches("tallystick_" + name + "[ {].*"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .findFirst()
                .orElse(-1);
    }

    private String exporter() {
        return HOSTS.stream()
                .filter(host -> metric(host, EXPORT_METRICS, "export_standby") == 0)
                .findFirst()
                .orElseThrow();
    }

    private String leader() {
        JsonNode parts =
                machines.quietly(FIRST, "tally venue status --json").json().path("parts");
        return TallyCommands.where(parts, "note", "leader").get(0).path("host").asText();
    }

    private void lose(String lost) {
        List<String> others = HOSTS.stream().filter(host -> !host.equals(lost)).toList();
        long fill = customers.recentFill(others.get(0));
        customers.longestWaits();
        machines.cutPower(lost);
        machines.note("longest waits: " + customers.longestWaits());
        long later = (long) metric(others.get(0), 20_060, "gateway_event_sequence");
        assertTrue(later > fill);
        for (String host : others) {
            await("a backup", () -> metric(host, BACKUP_METRICS, "backup_last_event") > later);
            await("a checkpoint", () -> checkpointSize(host) > later);
        }
        machines.note("each survivor has a newer backup, and a new checkpoint");
        await("the export", () -> number("SELECT max(seq) FROM orders") > later);
        machines.note("the SQL store grows");
        for (String host : others) {
            Typed proof = customers.ask(host, "/fills/" + fill + "/proof?side=sell", null);
            assertEquals(200, proof.exitCode(), proof::toString);
            machines.variables.put("PROOF", proof.out());
            machines.on(
                            others.get(0),
                            "printf %s \"$PROOF\" >proof && tally seal verify --public-key venue/seal/public-key proof")
                    .done();
        }

        Typed status = machines.quietly(others.get(0), "tally venue status --json");
        assertEquals(0, status.json().path("warnings").size(), status::toString);
        assertTrue(TallyCommands.where(status.json().path("parts"), "host", lost).stream()
                .allMatch(part -> PartStatus.UNKNOWN.equals(part.path("state").asText())));
        machines.on(others.get(0), UP + " --restart node").fails(1, "nothing was changed", lost);
    }

    private void loseAndBringBack(String lost) {
        lose(lost);
        machines.on(lost, UP).done();
        awaitAllUp();
    }

    private long checkpointSize(String host) {
        Typed checkpoint = customers.ask(host, "/seal/checkpoint", null);
        return checkpoint.exitCode() == 200 ? Long.parseLong(checkpoint.out().split("\n")[1]) : -1;
    }

    private void restart(String host, String parts) {
        customers.longestWaits();
        machines.on(host, UP + " --restart " + parts).says("restarting node");
        machines.note("longest waits: " + customers.longestWaits());
    }

    /** From an installed release to the build under test, and then to its rules. */
    private void upgrade() throws IOException {
        for (String host : HOSTS) {
            machines.install(host, null);
            restart(host, "all");
            awaitAllUp();
        }
        machines.on(FIRST, "tally cluster upgrade").says("version " + Rules.NEWEST.version());
        machines.note("longest waits: " + customers.longestWaits());
        awaitAllUp();
    }

    private void replace() throws IOException {
        replaceThird();
        awaitAllUp();
        machines.note("longest waits: " + customers.longestWaits());
    }

    /** The dead host's disk is gone, and its address stays. */
    private void replaceThird() throws IOException {
        machines.cutPower(THIRD);
        machines.quietly(THIRD, "rm -r venue").done();
        machines.follow("## Replace a host");
        awaitStatus(THIRD);
        Typed status = machines.quietly(THIRD, "tally venue status --json");
        assertEquals(0, status.json().path("warnings").size(), status::toString);
    }

    /** After a move. The first node may restart only because the new third one is part of the majority. */
    private void renew() throws IOException {
        replaceThird();
        machines.on(FIRST, UP + " --restart node").says("restarting node");
        machines.on(SECOND, "tally order status 1").says("10.05");
    }

    /** Every acknowledged order is in the store once, and the store equals the record. */
    private void count() {
        customers.stop();
        for (Customers.Flow flow : customers.flows) {
            String orders =
                    " FROM orders JOIN participants USING (participant_id) WHERE name = '" + flow.participant + "'";
            int count = flow.acknowledged.get();
            await("the export", () -> number("SELECT max(qty_units)" + orders) >= count);
            assertEquals(count, number("SELECT count(*)" + orders));
            assertEquals(count, number("SELECT count(DISTINCT qty_units)" + orders));
            machines.note(flow.participant + ": " + count + " orders, each once");
        }
        String host = exporter();
        machines.quietly(
                        host,
                        "tally log export check --dir venue/node-%d --to '%s'".formatted(HOSTS.indexOf(host), STORE))
                .says("clean");
    }

    /** Begins with a small venue on one machine. */
    private void move() throws IOException {
        machines.on(
                        FIRST,
                        "tally venue init --set ports=20000 --set feeds=0 --set http=off --set fix=off --set binary=off --set export=off && "
                                + UP)
                .done();
        machines.on(FIRST, "tally order buy 7 ABC at 10.05 gtc").done();
        machines.follow("## From one machine to three");
        awaitStatus(SECOND);
        assertEquals("open", siteState(THIRD));
        machines.on(THIRD, "tally order status 1").says("10.05");
    }

    /** Two of the new hosts have a copy of the backup that lacks the last order. */
    private void takeOver() throws IOException {
        List<String> site = List.of("10.0.0.4", "10.0.0.5", "10.0.0.6");
        machines.on(FIRST, "tally venue down backup && cp -rp venue/backup older")
                .done();
        String order =
                machines.on(FIRST, "tally order buy 8 ABC at 10.06 gtc").done().split("[ :]")[1];
        HOSTS.forEach(machines::cutPower);
        machines.on(FIRST, "tally backup create --dir venue/node-0 --to venue/backup")
                .done();
        for (String host : site) {
            String copy = host.equals(site.get(2)) ? "venue/backup" : "older";
            machines.quietly(host, "scp -rp %s:%s copy && scp -rp %1$s:venue/keys .".formatted(FIRST, copy))
                    .done();
            machines.on(
                            host,
                            "tally venue restore --take-over --from copy --keys keys --set hosts="
                                    + String.join(",", site))
                    .done();
        }
        machines.on(site.get(0), UP).says("waits for the other hosts");
        machines.on(site.get(2), UP).says("the restore points differ", "This member has more");
        machines.on(site.get(1), UP).fails(1, "the restore points differ", "Member 2 has more");

        for (String host : site.subList(0, 2)) {
            machines.quietly(host, "rm -r copy && scp -rp " + FIRST + ":venue/backup copy")
                    .done();
        }
        machines.follow("Repeat the restore there");
        awaitStatus(site.get(0));
        machines.on(site.get(0), "tally venue open --keep-orders && tally order status " + order)
                .says("10.06");
        HOSTS.forEach(host -> machines.on(host, UP));
        await("the retirement", () -> "retired".equals(siteState(FIRST)));
        site.forEach(host -> assertEquals("open", siteState(host)));
    }

    private String siteState(String host) {
        return machines.quietly(host, "tally venue status --json")
                .json()
                .path("siteState")
                .asText();
    }
}
