package org.tallystick.terminal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.Topic;

/** docs/reference/protocol.md lists exactly the messages and events of the schemas, each with its template id. */
final class ProtocolPageTest {
    private static final Path PAGE = Path.of(System.getProperty("tallystick.root"), "docs/reference/protocol.md");
    private static final Pattern MESSAGE = Pattern.compile("(\\d+)\\s+\\[?`([A-Z][a-z]\\w+)`");

    @Test
    void shouldListEveryOrderEntryMessage() throws IOException {
        assertEquals(names(WireSchema.orderEntry().messages().stream()), listed("## Order-entry messages", "\n## "));
    }

    @Test
    void shouldListEveryEventUnderItsTopic() throws IOException {
        WireSchema events = WireSchema.events();
        for (String name : events.valuesOf("Topic")) {
            Topic topic = Topic.valueOf(name);
            assertEquals(
                    names(events.messages().stream().filter(event -> events.topicOf(event) == topic)),
                    listed("| " + topic.value() + " " + name.toLowerCase(Locale.ROOT) + " |", "\n"));
        }
    }

    private static List<String> names(Stream<WireMessage> messages) {
        return messages.map(message -> message.name() + " " + message.templateId())
                .sorted()
                .toList();
    }

    private static List<String> listed(String start, String end) throws IOException {
        String page = Files.readString(PAGE);
        int from = page.indexOf(start);
        return MESSAGE.matcher(page.substring(from, page.indexOf(end, from)))
                .results()
                .map(found -> found.group(2) + " " + found.group(1))
                .distinct()
                .sorted()
                .toList();
    }
}
