package org.tallystick.perf.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.tallystick.flow.report.Block;
import org.tallystick.node.storage.WholeFile;
import org.tallystick.perf.rig.BenchRun;

/** The report of a run or a suite: a page of HTML that needs no other file, and Markdown with three charts. */
public final class BenchReport {
    /** The page in the folder that {@link #writeTo} fills. */
    public static final String PAGE = "index.html";
    /** A file in the folder of a run with the command that made it. */
    public static final String COMMAND = "command.txt";

    private static final String END = "<!-- end of generated -->";
    private static final Pattern PART =
            Pattern.compile("^<!-- generated: (\\S+) -->\n(.*?)^" + END + "$", Pattern.MULTILINE | Pattern.DOTALL);
    /** The benchmarks in the order of the report. */
    private static final List<String> BENCHES = List.of(
            "defaults",
            "rtt",
            "throughput",
            "knee",
            "failover",
            "cold",
            "recovery",
            "snapshot",
            "replay",
            "memory",
            "sessions",
            "slow-consumer",
            "flood",
            "stall",
            "soak",
            "idle",
            "engine");

    private final Suite suite;

    private BenchReport(Suite suite) {
        this.suite = suite;
    }

    /** Reads the run in a folder, or those in its subfolders. */
    public static BenchReport read(Path folder) throws IOException {
        return new BenchReport(Suite.read(folder));
    }

    /** Place of a benchmark in the report. */
    static int place(String bench) {
        int place = BENCHES.indexOf(bench);
        return place < 0 ? BENCHES.size() : place;
    }

    /** Writes the page, {@code report.md} and its charts; the folder is made where it is missing. */
    public void writeTo(Path folder) throws IOException {
        String html = sections("plots").stream()
                .filter(section -> !section.blocks().isEmpty())
                .map(Section::html)
                .collect(Collectors.joining());
        WholeFile.write(folder.resolve(PAGE), Block.page("Tallystick benchmarks", html));
        writeMarkdown(folder.resolve("report.md"), whole("plots"), "plots");
    }

    /**
     * Replaces the parts of a Markdown page between {@code <!-- generated: SECTION -->} and {@code <!-- end of generated
     * -->}. A page that does not exist is made with all sections.
     */
    public void writeMarkdown(Path file) throws IOException {
        String name = file.getFileName().toString();
        String plots = name.endsWith(".md") ? name.substring(0, name.length() - 3) : name + "-plots";
        writeMarkdown(file, Files.exists(file) ? Files.readString(file) : whole(plots), plots);
    }

    private String whole(String plots) {
        return sections(plots).stream()
                .filter(section -> !section.blocks().isEmpty())
                .map(section ->
                        "## " + section.title() + "\n\n<!-- generated: " + section.id() + " -->\n" + END + "\n\n")
                .collect(Collectors.joining("", "# Tallystick benchmarks\n\n", ""));
    }

    private void writeMarkdown(Path file, String page, String plots) throws IOException {
        Map<String, Section> sections = new LinkedHashMap<>();
        sections(plots).forEach(section -> sections.put(section.id(), section));
        StringBuilder filled = new StringBuilder();
        Matcher part = PART.matcher(page);
        while (part.find()) {
            Section section = sections.get(part.group(1));
            if (section == null || part.group(2).contains("<!-- generated: ")) {
                throw new IOException(file + ": part '" + part.group(1) + "' has no end, or is not one of "
                        + String.join(", ", sections.keySet()));
            }
            String text = "<!-- generated: " + section.id() + " -->\n" + section.markdown() + END;
            part.appendReplacement(filled, Matcher.quoteReplacement(text));
        }
        if (filled.isEmpty()) {
            throw new IOException(file + " has no part that is generated: between lines such as"
                    + " '<!-- generated: conditions -->' and '" + END + "'");
        }
        WholeFile.write(file, part.appendTail(filled));
        for (Section section : sections.values()) {
            for (Block block : section.blocks()) {
                if (block instanceof Block.Picture picture) {
                    WholeFile.write(
                            file.resolveSibling(picture.file()), picture.chart().svg());
                }
            }
        }
    }

    private List<Section> sections(String plots) {
        List<Section> sections = new ArrayList<>();
        sections.add(conditions());
        // A Markdown page may ask for a benchmark that did not run.
        List<String> benches = new ArrayList<>(BENCHES);
        suite.runs().stream().map(each -> each.run().bench()).forEach(benches::add);
        benches.stream().distinct().forEach(bench -> sections.add(section(bench, plots)));
        sections.add(repeat());
        sections.add(new Section("files", "Raw files").items(missing()).table(files()));
        return sections;
    }

    private Section conditions() {
        List<List<String>> runs = new ArrayList<>();
        runs.add(List.of("run", "nodes", "started", "lasted", "load before", "during", "after", "commit"));
        List<String> machines = new ArrayList<>();
        for (Suite.Measured each : suite.runs()) {
            BenchRun run = each.run();
            BenchRun.Load load = run.load();
            runs.add(List.of(
                    each.id(),
                    each.where(),
                    run.startedAt().replaceFirst(":\\d\\d(\\.\\d+)?Z$", "Z"),
                    Units.value(run.durationSeconds(), "s"),
                    String.format(Locale.ROOT, "%.1f", load.before()),
                    load.during() == null ? "" : String.format(Locale.ROOT, "%.1f", load.during()),
                    String.format(Locale.ROOT, "%.1f", load.after()),
                    run.commit().replaceFirst("^(\\w{12})\\w+$", "$1") + (run.isDirty() ? " with changes" : "")));
            machines.add(run.describeMachine());
        }
        return new Section("conditions", "Conditions")
                .items(machines.stream().distinct().toList())
                .table(runs)
                .items(unread());
    }

    private Section section(String bench, String plots) {
        Section section = new Section(bench, "Benchmark " + bench);
        List<Suite.Measured> runs = suite.runs().stream()
                .filter(each -> each.run().bench().equals(bench))
                .toList();
        Charts.of(bench, runs).ifPresent(chart -> section.add(new Block.Picture(plots + "/" + bench + ".svg", chart)));
        for (Suite.Measured each : runs) {
            BenchRun run = each.run();
            List<String> notes = new ArrayList<>(run.failures());
            notes.addAll(run.conditions());
            notes.add("JVM flags: " + String.join(" ", run.java().flags()));
            section.add(new Block.Heading(each.id() + (each.where().isEmpty() ? "" : ": " + each.where())));
            // The chart of all runs has more lines than colours.
            if ("rtt".equals(bench) && runs.size() > 1) {
                String file = plots + "/run-" + each.id().replaceAll("[^\\w-]", "-") + ".svg";
                Charts.of(bench, List.of(each)).ifPresent(chart -> section.add(new Block.Picture(file, chart)));
            }
            section.table(RunTables.series(run)).table(RunTables.figures(run)).items(notes);
        }
        return section;
    }

    private Section repeat() {
        List<String> commands = new ArrayList<>();
        for (Suite.Measured each : suite.runs()) {
            try {
                commands.add(Files.readString(each.folder().resolve(COMMAND)).strip());
            } catch (IOException e) {
                each.run().conditions().stream()
                        .filter(line -> line.startsWith("scripts/tally "))
                        .forEach(commands::add);
            }
        }
        commands.add("scripts/tally bench report target/bench");
        return new Section("repeat", "Commands").add(new Block.Commands(commands));
    }

    private List<List<String>> files() {
        try {
            return suite.files();
        } catch (IOException e) {
            return List.of(List.of("not read: " + e.getMessage()));
        }
    }

    /** The runs by the names of their folders, in the order of the report. */
    public Map<String, BenchRun> runs() {
        Map<String, BenchRun> runs = new LinkedHashMap<>();
        suite.runs().forEach(each -> runs.put(each.id(), each.run()));
        return runs;
    }

    /** Runs that could not be read, with the reasons. */
    public List<String> unread() {
        return suite.unread();
    }

    /** Files that runs name and that are missing. */
    public List<String> missing() {
        return suite.runs().stream()
                .flatMap(run -> run.missing().stream().map(file -> run.id() + ": " + file + " is missing"))
                .toList();
    }

    /** A section of a report; a Markdown page asks for it by its id. */
    record Section(String id, String title, List<Block> blocks) {
        Section(String id, String title) {
            this(id, title, new ArrayList<>());
        }

        Section add(Block block) {
            blocks.add(block);
            return this;
        }

        /** Adds a table that has rows below its headings. */
        Section table(List<List<String>> rows) {
            return rows.size() > 1 ? add(new Block.Table(rows)) : this;
        }

        /** Adds a list that is not empty. */
        Section items(List<String> lines) {
            return lines.isEmpty() ? this : add(new Block.Items(lines));
        }

        String markdown() {
            StringBuilder text = new StringBuilder("\n");
            blocks.forEach(block -> text.append(block.markdown()));
            return blocks.isEmpty() ? "Not measured.\n" : text.toString();
        }

        String html() {
            StringBuilder html = new StringBuilder("<h2 id=\"" + id + "\">" + Block.escaped(title) + "</h2>\n");
            blocks.forEach(block -> html.append(block.html()));
            return html.toString();
        }
    }
}
