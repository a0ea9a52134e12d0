package org.tallystick.codecs.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.entry.BusinessMessageRejectDecoder;
import org.tallystick.codecs.entry.BusinessMessageRejectEncoder;
import org.tallystick.codecs.entry.MassQuoteReportDecoder;
import org.tallystick.codecs.entry.MassQuoteReportEncoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.WireField;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.snapshot.SafeguardsRecordDecoder;
import org.tallystick.codecs.types.LimitKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Scope;
import org.tallystick.codecs.types.Side;

/** What a reader of one version of the schema makes of the values of another. */
final class MessageVersionsTest {
    private final UnsafeBuffer bytes = new UnsafeBuffer(new byte[1024]);
    private final MessageVersions versions = MessageVersions.orderEntry();

    private BusinessMessageRejectDecoder reject(int reason) {
        new BusinessMessageRejectEncoder().wrapAndApplyHeader(bytes, 0, new MessageHeaderEncoder());
        bytes.putByte(8 + BusinessMessageRejectEncoder.reasonEncodingOffset(), (byte) reason);
        return new BusinessMessageRejectDecoder().wrapAndApplyHeader(bytes, 0, new MessageHeaderDecoder());
    }

    @Test
    void shouldDecodeAnUnknownValueAsNullAndKeepItsNumber() {
        BusinessMessageRejectDecoder reject = reject(250);

        assertEquals(RejectReason.NULL_VAL, reject.reason());
        assertEquals(250, reject.reasonRaw());
        assertEquals(MessageVersions.UNKNOWN, versions.ofValues(bytes, 0, bytes.capacity()));
    }

    @Test
    void shouldRejectAnUnknownValueInALookupAndInASnapshot() {
        bytes.putByte(SafeguardsRecordDecoder.heldKindEncodingOffset(), (byte) 250);
        var record = new SafeguardsRecordDecoder().wrap(bytes, 0, SafeguardsRecordDecoder.BLOCK_LENGTH, 3);

        assertThrows(IllegalArgumentException.class, record::heldKind);
        assertThrows(IllegalArgumentException.class, () -> RejectReason.get((short) 250));
    }

    @Test
    void shouldGiveEveryVersionAValueThatItKnowsAndKeepThoseThatItHas() {
        Map<String, String> table = OlderValues.readTable();
        for (WireSchema schema : List.of(WireSchema.orderEntry(), WireSchema.events())) {
            schema.messages().stream()
                    .flatMap(message -> message.flatFields().stream())
                    .filter(field -> field.kind() == FieldKind.ENUM)
                    .forEach(field -> assertKnown(schema, field, new OlderValues(schema, field, table)));
        }
    }

    private static void assertKnown(WireSchema schema, WireField field, OlderValues values) {
        assertEquals(1, field.length(), field.name());
        for (int version = 0; version <= Rules.NEWEST.schemaVersion(); version++) {
            var known = schema.valuesIn(field.typeName(), version);
            for (String name : schema.valuesOf(field.typeName())) {
                int value = field.names().indexOf(name);
                int sent = values.in(version, value);
                assertTrue(known.get(value) ? sent == value : known.get(sent) || field.isAbsent(sent), name);
            }
        }
    }

    @Test
    void shouldNameAValueWithoutAnOlderSubstitute() {
        WireSchema schema = WireSchema.events();
        WireField cause = schema.message("PositionChanged").field("positionCause");
        for (var table : List.of(Map.<String, String>of(), Map.of("PositionCause.DELEVERAGING", "DELEVERAGING"))) {
            assertEquals(
                    "older-values.txt needs an older substitute for PositionCause.DELEVERAGING",
                    assertThrows(IllegalStateException.class, () -> new OlderValues(schema, cause, table))
                            .getMessage());
        }
    }

    @Test
    void shouldSubstituteNoValueOnWhichClientsAct() {
        Set<String> acted = Set.of(
                "NONE", "UNKNOWN_ORDER", "REQUESTED", "REDUCED_TO_ZERO", "REPLACED_BELOW_FILLED", "FUNDING", "FINAL");
        OlderValues.readTable().forEach((value, substitute) -> assertFalse(acted.contains(substitute), value));
    }

    @ParameterizedTest
    @CsvSource({
        "LIMIT_EXCEEDED, 2, LIMIT_EXCEEDED",
        "LIMIT_EXCEEDED, 1, BOUND_REACHED",
        "STALE_PRICE, 3, STALE_PRICE",
        "STALE_PRICE, 2, NO_REFERENCE_PRICE",
        "STALE_PRICE, 0, NOT_ALLOWED_IN_PHASE"
    })
    void shouldFollowSubstitutesDownToTheReadersVersion(RejectReason reason, int version, RejectReason expected) {
        BusinessMessageRejectDecoder reject = reject(reason.value());

        versions.downgrade(bytes, 0, bytes.capacity(), version);

        assertEquals(expected, reject.reason());
    }

    @Test
    void shouldReplaceValuesInCompositesAndGroupsButNoneThatTheirReadersKnow() {
        var report = new MassQuoteReportEncoder().wrapAndApplyHeader(bytes, 0, new MessageHeaderEncoder());
        report.refusal().limitKind(LimitKind.POSITION).limitScope(Scope.ACCOUNT);
        var sides = report.sidesCount(2);
        sides.next().side(Side.BUY).reason(RejectReason.LIMIT_EXCEEDED);
        sides.next().side(Side.SELL).reason(RejectReason.STALE_PRICE);
        assertEquals(3, versions.ofValues(bytes, 0, report.limit()));
        assertEquals(2, versions.ofTemplate(bytes, 0, report.limit()));
        assertEquals(MessageVersions.UNKNOWN, versions.ofTemplate(bytes, 0, report.limit() - 1));

        versions.downgrade(bytes, 0, report.limit(), 0);

        var read = new MassQuoteReportDecoder().wrapAndApplyHeader(bytes, 0, new MessageHeaderDecoder());
        List<RejectReason> reasons = new ArrayList<>();
        read.sides().forEach(side -> reasons.add(side.reason()));
        assertEquals(List.of(RejectReason.LIMIT_EXCEEDED, RejectReason.NO_REFERENCE_PRICE), reasons);
        assertEquals(LimitKind.OPEN_QUANTITY, read.refusal().limitKind());
        assertEquals(0, versions.ofValues(bytes, 0, report.limit()));
    }
}
