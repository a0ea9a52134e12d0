package org.tallystick.terminal;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.testing.MarkdownTables.row;
import static org.tallystick.testing.MarkdownTables.withRows;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.schema.Reasons;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TerminationReason;
import org.tallystick.gateway.fix.message.FixRejects;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.testing.Golden;

/** Generates the tables of docs/reference/reject-codes.md. {@code -Dtallystick.golden.update=true} rewrites them. */
final class RejectCodesPageTest {
    private static final Path ROOT = Path.of(System.getProperty("tallystick.root"));
    private static final Path PAGE = ROOT.resolve("docs/reference/reject-codes.md");
    private static final Path OPEN_API = ROOT.resolve("gateway/http/src/main/resources/openapi");
    private static final WireSchema SCHEMA = WireSchema.orderEntry();
    private static final ObjectMapper JSON = new ObjectMapper();

    @Test
    void shouldExplainEveryCode() throws IOException {
        String page = Files.readString(PAGE);
        page = withRows(page, "## Orders and commands", rejects(false));
        page = withRows(page, "## Messages and sessions", rejects(true));
        page = withRows(
                page,
                "## Cancel reasons",
                known(CancelReason.values())
                        .map(each -> row(describe(each, each.value()), rule("OrderCancelled", each))));
        page = withRows(
                page,
                "## Termination reasons",
                known(TerminationReason.values())
                        .map(each -> row(describe(each, each.value()), rule("SessionDetached", each))));
        page = withRows(page, "## HTTP gateway codes", gatewayCodes());

        Golden.check(PAGE, page);
    }

    /** The schema numbers the reasons of the session layer below all others. */
    private static Stream<String> rejects(boolean isSessionLevel) {
        return known(RejectReason.values())
                .filter(reason -> reason.value() < RejectReason.UNKNOWN_PARTICIPANT.value() == isSessionLevel)
                .map(reason -> row(
                        describe(reason, reason.value()),
                        rule("", reason),
                        ApiException.statusOf(reason),
                        fix(reason).equals(fix(RejectReason.NONE)) ? "" : fix(reason)));
    }

    private static String describe(Enum<?> code, int number) {
        String meaning = SCHEMA.meaningOf(code.getDeclaringClass().getSimpleName(), code.name());
        assertFalse(meaning.isEmpty(), () -> code + " needs a description in common-types.xml");
        return "`" + code + "` | " + number + " | " + meaning;
    }

    private static String rule(String event, Enum<?> code) {
        Reasons.Rule rule = Reasons.of(event, code.name()).rules().get(0);
        return "[" + rule.section().replaceAll("^\\d+\\. |, (and in|sequenced|not sequenced).*", "") + "]("
                + PAGE.getParent().relativize(ROOT.resolve(rule.page())) + "#" + ManualLinksTest.anchor(rule.section())
                + ")";
    }

    private static String fix(RejectReason reason) {
        return FixRejects.ofOrder(reason) + "/" + FixRejects.ofChange(reason) + "/" + FixRejects.ofQuote(reason) + "/"
                + FixRejects.ofMessage(reason);
    }

    private static Stream<String> gatewayCodes() throws IOException {
        JsonNode statuses = responses(OPEN_API.resolve("errors.json"));
        List<String> rows = new ArrayList<>();
        try (Stream<Path> files = Files.list(OPEN_API)) {
            for (Path file : files.toList()) {
                for (Map.Entry<String, JsonNode> response : responses(file).properties()) {
                    JsonNode codes = response.getValue().path("x-codes");
                    assertFalse(codes.isArray(), () -> file + " must give each code a meaning");
                    JsonNode status = statuses.path(response.getKey()).path("x-status");
                    codes.properties().forEach(code -> rows.add(gatewayCode(status, code)));
                }
            }
        }
        return rows.stream().sorted();
    }

    /** A code of the default response has its status in front of its meaning. */
    private static String gatewayCode(JsonNode status, Map.Entry<String, JsonNode> code) {
        String text = (status.isInt() ? status + ": " : "") + code.getValue().asText();
        assertTrue(text.matches("\\d{3}: .+"), code::toString);
        return row(text.substring(0, 3), "`" + code.getKey() + "`", text.substring(5));
    }

    private static JsonNode responses(Path file) throws IOException {
        return JSON.readTree(file.toFile()).at("/components/responses");
    }

    private static <E extends Enum<E>> Stream<E> known(E[] values) {
        return Stream.of(values).filter(value -> !List.of("NONE", "NULL_VAL").contains(value.name()));
    }
}
