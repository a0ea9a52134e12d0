package org.tallystick.simulation.checks;

import java.util.HashSet;
import java.util.Set;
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
    private static final int BODY = MessageHeaderDecoder.ENCODED_LENGTH;

    public ReportPrivacy(Venue venue) {
        venue.shards().forEach(shard -> shard.listen(new Watcher(shard)));
    }

    private static final class Watcher implements ShardListener {
        private final Shard shard;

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
                message.fields().forEach(field -> check(reader, message, field, buffer));
            }
        }

        /** A rejection repeats the account that the request named. It must not tell more. */
        private static boolean isEcho(WireMessage message, DirectBuffer buffer) {
            if (message.templateId() != OrderCancelRejectDecoder.TEMPLATE_ID) {
                return false;
            }
            OrderCancelRejectDecoder reject = Shard.decode(new OrderCancelRejectDecoder(), buffer, 0);
            return reject.reason() == RejectReason.NOT_OWNER
                    && reject.origClOrdText().isEmpty();
        }

        private void check(Participant reader, WireMessage message, WireField field, DirectBuffer buffer) {
            field.parts().forEach(part -> check(reader, message, part, buffer));
            long ownerId = switch (field.name()) {
                case "accountId", "toAccountId" ->
                    shard.engine().venue().accounts().ownerOf((int) field.number(buffer, BODY));
                case "participantId" -> message.fields().contains(field) ? field.number(buffer, BODY) : 0;
                default -> 0;
            };
            Violation.require(
                    ownerId <= 0 || ownerId == reader.id(),
                    PRIVATE,
                    () -> reader.name() + " got a " + message.name() + " about participant " + ownerId + " on "
                            + shard);
        }
    }
}
