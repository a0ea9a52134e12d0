package org.tallystick.simulation.checks;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.OrderCancelRejectDecoder;
import org.tallystick.codecs.schema.WireField;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.TradingVenue;
import org.tallystick.engine.session.Participant;
import org.tallystick.simulation.venue.Part;
import org.tallystick.simulation.venue.Shard;
import org.tallystick.simulation.venue.ShardListener;
import org.tallystick.simulation.venue.Venue;
import org.tallystick.simulation.venue.Violation;

/** No report tells a customer anything about another's account, limits or keys. */
public final class ReportPrivacy implements Part {
    private static final String PRIVATE = "no report shows another's hidden data";
    private static final Set<String> OWNERS = Set.of("participantId", "accountId", "toAccountId");
    private static final int BODY = MessageHeaderDecoder.ENCODED_LENGTH;

    public ReportPrivacy(Venue venue) {
        venue.shards().forEach(shard -> shard.listen(new Watcher(shard)));
    }

    private static final class Watcher implements ShardListener {
        private final Shard shard;
        private final Map<String, List<WireField>> owners = new HashMap<>();

        /** A report may be resent after its reader has lost the role that allowed it. */
        private final Set<Integer> oncePrivileged = new HashSet<>();

        Watcher(Shard shard) {
            this.shard = shard;
        }

        @Override
        public void onReport(int sessionId, byte[] report) {
            TradingVenue state = shard.engine().venue();
            Participant reader =
                    state.participants().get(state.sessions().get(sessionId).participantId());
            if (!reader.isCustomer()) {
                oncePrivileged.add(reader.id());
            }
            UnsafeBuffer buffer = new UnsafeBuffer(report);
            WireMessage message = WireSchema.orderEntry()
                    .message(new MessageHeaderDecoder().wrap(buffer, 0).templateId());
            if (!oncePrivileged.contains(reader.id()) && !isEcho(message, buffer)) {
                owners.computeIfAbsent(message.name(), any -> ownerFields(message))
                        .forEach(field -> check(reader, message, field, buffer));
            }
        }

        /** A rejection repeats the account that the request named. It must not reveal more. */
        private static boolean isEcho(WireMessage message, DirectBuffer buffer) {
            if (message.templateId() != OrderCancelRejectDecoder.TEMPLATE_ID) {
                return false;
            }
            OrderCancelRejectDecoder reject = Shard.decode(new OrderCancelRejectDecoder(), buffer, 0);
            return reject.reason() == RejectReason.NOT_OWNER
                    && reject.origClOrdText().isEmpty();
        }

        private static List<WireField> ownerFields(WireMessage message) {
            return message.fields().stream()
                    .filter(field -> !field.equals(message.group()))
                    .flatMap(field -> Stream.concat(Stream.of(field), field.parts().stream()))
                    .filter(field -> OWNERS.contains(field.name()))
                    .toList();
        }

        private void check(Participant reader, WireMessage message, WireField field, DirectBuffer buffer) {
            int id = (int) field.number(buffer, BODY);
            int ownerId = "participantId".equals(field.name())
                    ? id
                    : shard.engine().venue().accounts().ownerOf(id);
            Violation.require(
                    ownerId <= 0 || ownerId == reader.id(),
                    PRIVATE,
                    () -> reader.name() + " got a " + message.name() + " about participant " + ownerId + " on "
                            + shard);
        }
    }
}
