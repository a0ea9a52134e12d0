package org.tallystick.codecs.schema;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.codecs.entry.KeyRegistrationDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.entry.UncrossRequestEncoder;

class OperatorCommandTest {
    private final MutableDirectBuffer buffer = new ExpandableArrayBuffer();

    /** Any message of the schema as if it were an operator command, so that every kind of field is met. */
    private static OperatorCommand asCommand(String name) {
        WireMessage message = WireSchema.orderEntry().message(name);
        List<CommandParameter> parameters = CommandParameters.of(message, row -> Map.of());
        return new OperatorCommand(new CommandDefinition(
                message, CommandDefinition.Kind.ADMIN, 0, 1, null, null, null, "Tests", parameters));
    }

    @Test
    void shouldEncodeTheBytesOfTheGeneratedEncoder() {
        MutableDirectBuffer expected = new ExpandableArrayBuffer();
        UncrossRequestEncoder encoder = new UncrossRequestEncoder()
                .wrapAndApplyHeader(expected, 0, new MessageHeaderEncoder())
                .instrumentId(7)
                .price(UncrossRequestEncoder.priceNullValue());

        int length = OperatorCommand.of("UncrossRequest").set("instrumentId", 7).encode(buffer, 0);

        assertEquals(MessageHeaderEncoder.ENCODED_LENGTH + encoder.encodedLength(), length);
        assertEquals(0, expected.compareTo(buffer));
    }

    @Test
    void shouldEncodeSetsAndTexts() {
        asCommand("KeyRegistration")
                .set("roles", "view+RISK")
                .set("participant", "ALICE")
                .set("client", "desk")
                .set("publicKey", "ab")
                .encode(buffer, 0);

        KeyRegistrationDecoder key =
                new KeyRegistrationDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder());
        assertEquals("5 ALICE desk", key.roles().getRaw() + " " + key.participant() + " " + key.client());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        TradingPhaseRequest | phase        | pre-open                  | PRE_OPEN
        KeyRegistration     | roles        | risk+view                 | VIEW+RISK
        TradingPhaseRequest | instrumentId | 12                        | 12
        """)
    void shouldRepeatAValueInOneForm(String message, String field, String typed, String understood) {
        OperatorCommand command = asCommand(message).set(field, typed);

        assertEquals(understood, command.text(command.definition().parameter(field)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        SelfTradeDefaultRequest | selfTradePrevention | maybe | 'maybe' is not a valid self-trade-prevention: expected one of NONE, CANCEL_AGGRESSOR, CANCEL_RESTING, CANCEL_BOTH, DECREMENT
        UncrossRequest | instrumentId | 0          | '0' is not a valid instrument-id: expected a whole number from 1 to 2147483647
        UncrossRequest | instrumentId | 4294967297 | '4294967297' is not a valid instrument-id: expected a whole number from 1 to 2147483647
        UncrossRequest | instrumentId | -9223372036854775808 | '-9223372036854775808' is not a valid instrument-id: expected a whole number from 1 to 2147483647
        UncrossRequest | volume       | 1          | UncrossRequest has no parameter volume
        AccountDefinition | name | a name of too many characters | 'a name of too many characters' is not a valid name: expected a text of at most 24 printable ASCII characters
        """)
    void shouldRefuseWhatAFieldCannotHold(String message, String field, String typed, String problem) {
        OperatorCommand command = asCommand(message);

        assertEquals(
                problem,
                assertThrows(IllegalArgumentException.class, () -> command.set(field, typed))
                        .getMessage());
    }

    @Test
    void shouldRefuseACommandThatIsIncompleteOrNoOperators() {
        OperatorCommand command = OperatorCommand.of("TradingPhaseRequest").set("instrumentId", 1);

        assertEquals(
                "TradingPhaseRequest needs phase",
                assertThrows(IllegalArgumentException.class, () -> command.encode(buffer, 0))
                        .getMessage());
        assertThrows(IllegalArgumentException.class, () -> OperatorCommand.of("NewOrderSingle"));
        assertThrows(IllegalStateException.class, () -> asCommand("ParticipantDefinition"));
    }
}
