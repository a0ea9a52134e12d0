package org.tallystick.terminal.desk;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.tallystick.client.EventHandler;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.events.AccountDefinedDecoder;
import org.tallystick.codecs.events.GenesisAppliedDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.ParticipantDefinedDecoder;
import org.tallystick.codecs.events.RulesUpgradedDecoder;
import org.tallystick.codecs.schema.WireField;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.ListKind;

/** The lists of an exchange that follows version 1 of the rules, and so answers no {@code ListRequest}. */
final class ListsFromEvents implements EventHandler {
    final MarketFeed feed = new MarketFeed();

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final List<NameDirectory.Participant> participants = new ArrayList<>();
    private final List<NameDirectory.Account> accounts = new ArrayList<>();
    private final Map<Long, ExecutionReportDecoder> orders = new HashMap<>();
    private final ReasonFacts bounds;
    private boolean isOutdated;

    ListsFromEvents(String participant, ReasonFacts bounds) {
        this.bounds = bounds;
        feed.tap(this)
                .dropCopy()
                .subscribe(
                        participant,
                        (id, report) -> orders.compute(
                                report.orderId(),
                                (orderId, old) -> report.leavesQty() == 0 ? null : Inbox.copy(report)));
    }

    @Override
    public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        if (templateId == ParticipantDefinedDecoder.TEMPLATE_ID) {
            ParticipantDefinedDecoder event =
                    new ParticipantDefinedDecoder().wrapAndApplyHeader(buffer, offset, header);
            participants.add(new NameDirectory.Participant(
                    event.participantId(), event.name(), event.roles().getRaw()));
        } else if (templateId == AccountDefinedDecoder.TEMPLATE_ID) {
            AccountDefinedDecoder event = new AccountDefinedDecoder().wrapAndApplyHeader(buffer, offset, header);
            accounts.add(new NameDirectory.Account(event.accountId(), event.participantId(), event.name()));
        } else if (templateId == GenesisAppliedDecoder.TEMPLATE_ID) {
            for (WireField field : WireSchema.events().message(templateId).fields()) {
                bounds.with("genesis." + field.name(), field.raw(buffer, offset + header.encodedLength()));
            }
        }
        isOutdated |= templateId == RulesUpgradedDecoder.TEMPLATE_ID;
    }

    /** Whether the exchange has been upgraded meanwhile. */
    boolean isOutdated() {
        return isOutdated;
    }

    void copyTo(NameDirectory names) {
        feed.market().books().forEach(book -> names.instruments().put(instrument(book)));
        participants.forEach(names.participants()::put);
        accounts.forEach(names::put);
    }

    @SuppressWarnings("unchecked") // The kind of list determines its decoder.
    <D> Collection<D> entries(ListKind kind) {
        return kind == ListKind.PARTICIPANT_ORDERS ? (Collection<D>) orders.values() : List.of();
    }

    static Tradable instrument(ReplicaBook book) {
        return new Tradable(
                book.instrumentId(),
                book.symbol(),
                book.description(),
                book.kind(),
                book.priceDecimals(),
                book.qtyDecimals(),
                book.tickSize(),
                book.lotSize(),
                book.minQty(),
                book.maxQty(),
                book.phase(),
                book.lastPrice());
    }
}
