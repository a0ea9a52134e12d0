package org.tallystick.terminal.console;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * How the help of all commands is laid out. A description is written in lines of any length and becomes paragraphs, which an
 * empty line parts. A list of commands shows its first sentence, as far as a colon or semicolon. Examples stay as they are,
 * so that they can be copied. Every list of exit codes has that of wrong usage.
 */
public final class HelpLayout {
    private static final Pattern END_OF_SUMMARY = Pattern.compile("[.:;](\\s|$)");

    private HelpLayout() {}

    /** Lays out the help of a command and of all below it. */
    public static void apply(CommandLine command) {
        UsageMessageSpec usage = command.getCommandSpec().usageMessage();
        List<String> paragraphs = paragraphs(usage.description());
        if (!paragraphs.isEmpty()) {
            usage.header(END_OF_SUMMARY.split(paragraphs.get(0), 2)[0] + ".");
        }
        if (!usage.exitCodeList().isEmpty()) {
            Map<String, String> exitCodes = new LinkedHashMap<>(usage.exitCodeList());
            exitCodes.putIfAbsent("2", "usage error");
            usage.exitCodeList(exitCodes).exitCodeListHeading("%nExit codes:%n");
        }
        if (usage.footer().length > 0 && usage.footerHeading().isEmpty()) {
            usage.footerHeading(usage.footer().length == 1 ? "%nExample:%n" : "%nExamples:%n");
        }
        List<String> sections = new ArrayList<>(usage.sectionKeys());
        sections.remove(UsageMessageSpec.SECTION_KEY_HEADER);
        usage.sectionKeys(sections);
        usage.sectionMap()
                .put(UsageMessageSpec.SECTION_KEY_DESCRIPTION, help -> lines(wrapped(paragraphs, usage.width())));
        usage.sectionMap().put(UsageMessageSpec.SECTION_KEY_FOOTER, help -> lines(List.of(usage.footer())));
        CommandList.applyTo(command);
        command.getSubcommands().values().forEach(HelpLayout::apply);
    }

    private static List<String> paragraphs(String[] lines) {
        List<String> paragraphs = new ArrayList<>();
        StringBuilder paragraph = new StringBuilder();
        for (String line : lines) {
            if (line.isEmpty()) {
                paragraphs.add(paragraph.toString());
                paragraphs.add("");
                paragraph.setLength(0);
            } else {
                paragraph.append(paragraph.isEmpty() ? "" : " ").append(line);
            }
        }
        if (!paragraph.isEmpty()) {
            paragraphs.add(paragraph.toString());
        }
        return paragraphs;
    }

    /** Breaks at blanks only: picocli also breaks file names at their point. */
    private static List<String> wrapped(List<String> paragraphs, int width) {
        List<String> lines = new ArrayList<>();
        for (String paragraph : paragraphs) {
            String rest = paragraph;
            while (rest.length() >= width) {
                int blank = rest.lastIndexOf(' ', width - 1);
                lines.add(rest.substring(0, blank));
                rest = rest.substring(blank + 1);
            }
            lines.add(rest);
        }
        return lines;
    }

    private static String lines(List<String> lines) {
        StringBuilder text = new StringBuilder();
        for (String line : lines) {
            text.append(line).append(System.lineSeparator());
        }
        return text.toString();
    }
}
