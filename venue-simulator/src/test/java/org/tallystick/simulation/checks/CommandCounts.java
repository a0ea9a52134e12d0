package org.tallystick.simulation.checks;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.archive.source.LogEntry;
import org.tallystick.codecs.bundle.BundleReader;
import org.tallystick.codecs.bundle.internal.BundledRows;
import org.tallystick.codecs.entry.CommandHeaderDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.OrderAcceptedDecoder;
import org.tallystick.codecs.schema.CommandDefinition;
import org.tallystick.codecs.schema.DataDictionary;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.engine.session.Session;
import org.tallystick.simulation.venue.Counts;
import org.tallystick.simulation.venue.Entry;
import org.tallystick.simulation.venue.Part;
import org.tallystick.simulation.venue.Shard;
import org.tallystick.simulation.venue.ShardListener;
import org.tallystick.simulation.venue.Venue;

/** Counts the commands that reach a log, those that are not rejected, and the events. */
public final class CommandCounts implements Part {
    public static final String EVENTS = "events";
    public static final String ORDER_TYPES = "accepted orders";

    private static final Set<String> REJECTIONS = Set.of(
            "CommandRejected",
            "OrderRejected",
            "OrderChangeRejected",
            "MassCancelRejected",
            "MessageRefused",
            "AttachRefused");

    private final Counts counts;
    private final BundleReader bundle = new BundleReader();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final CommandHeaderDecoder command = new CommandHeaderDecoder();

    /** The session is null for a message without a number. */
    private record Sent(String name, Session session, long clientSeq) {}

    public CommandCounts(Venue venue) {
        this(venue.counts(), venue.shards());
    }

    public CommandCounts(Counts counts, List<Shard> shards) {
        this.counts = counts;
        shards.forEach(shard -> shard.listen(new Counter(shard)));
    }

    private final class Counter implements ShardListener {
        private final Shard shard;
        private final List<Sent> open = new ArrayList<>();

        Counter(Shard shard) {
            this.shard = shard;
        }

        @Override
        public void onEntry(Entry entry) {
            if (entry.kind() != LogEntry.Kind.MESSAGE) {
                return;
            }
            UnsafeBuffer buffer = new UnsafeBuffer(entry.bytes());
            if (bundle.read(buffer, 0, buffer.capacity())) {
                counts.outcome(BundledRows.isRows(buffer, 0, buffer.capacity()) ? "rows sent" : "bundle sent");
                IntStream.range(0, bundle.count()).forEach(i -> onCommand(bundle.buffer(), bundle.offset(i)));
            } else {
                onCommand(buffer, 0);
            }
        }

        private void onCommand(DirectBuffer buffer, int offset) {
            CommandDefinition definition =
                    DataDictionary.command(header.wrap(buffer, offset).templateId());
            String name = definition.message().name();
            counts.add(Counts.SENT, name, 1);
            if (definition.kind() == CommandDefinition.Kind.SESSION) {
                open.add(new Sent(name, null, 0));
                return;
            }
            Session session = shard.engine()
                    .venue()
                    .sessions()
                    .get(command.wrap(buffer, offset + header.encodedLength()).sessionId());
            if (session != null && session.nextClientSeq() <= command.clientSeq()) {
                open.add(new Sent(name, session, command.clientSeq()));
            }
        }

        @Override
        public void onEvent(FrameHeaderDecoder frame, int templateId, DirectBuffer buffer, int offset) {
            String name = WireSchema.events().message(templateId).name();
            counts.add(EVENTS, name, 1);
            if (REJECTIONS.contains(name)) {
                open.removeIf(each -> each.session == null || each.clientSeq == frame.causeClientSeq());
            } else if (templateId == OrderAcceptedDecoder.TEMPLATE_ID) {
                counts.add(
                        ORDER_TYPES,
                        Shard.decode(new OrderAcceptedDecoder(), buffer, offset)
                                .order()
                                .ordType()
                                .name(),
                        1);
            }
        }

        @Override
        public void onApplied(Entry entry) {
            for (Sent sent : open) {
                if (sent.session == null || sent.session.nextClientSeq() > sent.clientSeq) {
                    counts.add(Counts.ACCEPTED, sent.name, 1);
                }
            }
            open.clear();
        }
    }
}
