package org.tallystick.archive.dump;

import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.tallystick.archive.source.LogEntry;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.schema.OrderNumber;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Topic;

/** Which commands or events are wanted: any value of a kind may match, all kinds must. Ranges include both ends. */
public final class DumpFilter {
    /** As a reject reason: whatever was refused. */
    public static final String ANY = "ANY";

    long fromTimeNs = Long.MIN_VALUE;
    long toTimeNs = Long.MAX_VALUE;
    long fromPosition = Long.MIN_VALUE;
    long toPosition = Long.MAX_VALUE;
    long fromSeq = 1;
    long toSeq = Long.MAX_VALUE;
    long limit = Long.MAX_VALUE;

    /** Bits {@code 1 << topic}; 0 where all are wanted. */
    long topics;

    final Set<String> symbols = new HashSet<>();
    final Set<String> participants = new HashSet<>();
    final Set<String> sessions = new HashSet<>();
    final Set<Long> orders = new HashSet<>();
    final Set<Long> clOrdIds = new HashSet<>();
    final Set<String> clOrdTexts = new HashSet<>();
    final Set<String> reasons = new HashSet<>();
    private final Set<String> types = new HashSet<>();

    public DumpFilter() {}

    /** Wants engine times from here on, in ISO-8601 with a zone. */
    public DumpFilter fromTime(String time) {
        fromTimeNs = EngineTime.parse(time);
        return this;
    }

    /** Wants engine times up to here, in ISO-8601 with a zone. */
    public DumpFilter toTime(String time) {
        toTimeNs = EngineTime.parse(time);
        return this;
    }

    /** Wants log positions from here on; an entry of the log has the position behind it. */
    public DumpFilter fromPosition(long position) {
        fromPosition = position;
        return this;
    }

    /** Wants log positions up to here. */
    public DumpFilter toPosition(long position) {
        toPosition = position;
        return this;
    }

    /** Wants events from this number on, or the commands that caused them. */
    public DumpFilter fromSeq(long seq) {
        fromSeq = atLeastOne("events are numbered from 1, not ", seq);
        return this;
    }

    /** Wants events up to this number, or the commands that caused them. */
    public DumpFilter toSeq(long seq) {
        toSeq = atLeastOne("events are numbered from 1, not ", seq);
        return this;
    }

    public DumpFilter limit(long rows) {
        limit = atLeastOne("the limit of rows must be 1 or more, not ", rows);
        return this;
    }

    private static long atLeastOne(String problem, long value) {
        if (value < 1) {
            throw new IllegalArgumentException(problem + value);
        }
        return value;
    }

    public DumpFilter symbol(String symbol) {
        symbols.add(symbol);
        return this;
    }

    /** Wants what concerns the sessions and accounts of a participant, given by name or number. */
    public DumpFilter participant(String nameOrId) {
        participants.add(nameOrId);
        return this;
    }

    /** Wants what a session caused or owns, given as {@code NAME}, {@code PARTICIPANT/NAME} or its number. */
    public DumpFilter session(String name) {
        sessions.add(name);
        return this;
    }

    /** Wants what concerns the order with this id of the exchange: 17, or shard and counter as in 3-17. */
    public DumpFilter order(String id) {
        orders.add(OrderNumber.parse(id));
        return this;
    }

    public DumpFilter clOrdId(long id) {
        clOrdIds.add(id);
        return this;
    }

    public DumpFilter clOrdText(String text) {
        clOrdTexts.add(text);
        return this;
    }

    /** Wants a topic of the schema's {@code Topic}, in any case. */
    public DumpFilter topic(String name) {
        Collection<String> all = WireSchema.events().valuesOf("Topic");
        String expected = String.join(", ", all).toLowerCase(Locale.ROOT);
        topics |= 1L
                << Topic.valueOf(known("topic", name, all.stream(), expected)).value();
        return this;
    }

    /** Wants a message of the schemas, or another entry of the log such as {@code TIMER}, in any case. */
    public DumpFilter type(String name) {
        Stream<String> messages = Stream.of(WireSchema.events(), WireSchema.orderEntry())
                .flatMap(schema -> schema.messages().stream().map(WireMessage::name));
        Stream<String> all =
                Stream.concat(messages, Arrays.stream(LogEntry.Kind.values()).map(LogEntry.Kind::name));
        types.add(known("event, message or entry", name, all, "a name such as Trade, NewOrderSingle or TIMER"));
        return this;
    }

    /** Wants what was refused for a reason of the schema's {@code RejectReason} in any case, or for {@link #ANY}. */
    public DumpFilter rejectReason(String name) {
        Stream<String> all = WireSchema.events().valuesOf("RejectReason").stream()
                .map(reason -> reason.equals(RejectReason.NONE.name()) ? ANY : reason);
        String expected = "a name such as PRICE_OFF_TICK, or any; docs/reference/protocol.md has them all";
        reasons.add(known("reject reason", name, all, expected));
        return this;
    }

    private static String known(String what, String name, Stream<String> all, String expected) {
        return all.filter(name::equalsIgnoreCase)
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException("there is no " + what + " '" + name + "': expected " + expected));
    }

    /** Whether a message or entry of that name may be wanted; its topic is null where it has none. */
    boolean mayWant(Topic topic, String name) {
        return (topics == 0 || topic != null && (topics & 1L << topic.value()) != 0)
                && (types.isEmpty() || types.contains(name));
    }
}
