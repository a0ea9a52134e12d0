package org.tallystick.terminal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tallystick.codecs.schema.CommandDefinition;
import org.tallystick.codecs.schema.DataDictionary;
import org.tallystick.flow.CommandColumns;
import org.tallystick.gateway.entry.OrderRequests;
import org.tallystick.gateway.http.OpenApi;
import org.tallystick.gateway.http.Route;
import org.tallystick.gateway.http.Routes;
import org.tallystick.terminal.desk.DeskCommand;

/** Every command that the data dictionary names in an interface is found there. */
final class DictionaryCommandsTest {
    static Stream<String> names() {
        return DataDictionary.commands().stream()
                .filter(command -> command.flow() != null || command.terminal() != null || command.http() != null)
                .map(command -> command.message().name());
    }

    @ParameterizedTest
    @MethodSource("names")
    void shouldOfferACommandUnderEachOfItsNames(String name) throws IOException {
        CommandDefinition command = DataDictionary.operatorCommand(name);
        assertEquals(CommandDefinition.Kind.ADMIN, command.kind(), "the interfaces wait for an AdminReport");
        if (command.flow() != null) {
            assertEquals(command, CommandColumns.find(command.flow()));
        }
        if (command.terminal() != null) {
            List<String> words = new ArrayList<>(List.of(command.terminal().split(" ")));
            Object found = Tally.COMMANDS.take(words).getCommand();
            assertTrue(words.isEmpty() && found instanceof DeskCommand, () -> command.terminal() + " gives " + found);
        }
        if (command.http() != null) {
            Routes routes = new Routes();
            new OrderRequests(null, null, null, null).addTo(routes);
            String path = Routes.PREFIX + command.http();
            assertEquals(
                    List.of(path),
                    routes.at(path.split("/")).stream()
                            .filter(route -> "POST".equals(route.method()))
                            .map(Route::path)
                            .toList());
            JsonNode operation = OpenApi.describe(routes).get("paths").get(path).get("post");
            assertEquals(command.description(), operation.get("summary").asText());
        }
    }
}
