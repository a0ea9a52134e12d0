package org.tallystick.archive.query;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Predicate;
import org.tallystick.archive.internal.MakerText;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.archive.source.Text;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.MmpTriggeredDecoder;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.types.MmpLimit;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.engine.request.MakerScope;
import org.tallystick.engine.risk.MakerAccount;
import org.tallystick.engine.risk.MakerProtection;

/** Which market maker protection pulled or rejected an order: its limits, the sums that triggered it, and its freeze. */
final class MakerStory {
    private static final long FIRST_SEARCH_EVENTS = 4096;

    private final NodeSource node;
    private final FoundEvent asked;
    private final Names names;
    private final long transactionSeq;
    private final MakerAccount account;

    private record Trigger(long seq, MakerScope scope, MmpLimit limit, String sums, long frozenUntilNs) {}

    private MakerStory(NodeSource node, RecordedTransaction transaction, MakerAccount account) {
        this.node = node;
        this.account = account;
        asked = transaction.asked;
        names = transaction.names;
        transactionSeq = transaction.events.get(0).at().seq();
    }

    /** No sentence for other events. The engine has not applied the transaction yet. */
    static List<String> of(NodeSource node, RecordedTransaction transaction, ExchangeEngine engine) {
        FoundEvent event = transaction.asked;
        Long accountId = event.number("accountId");
        MakerAccount account = accountId == null || accountId < 0
                ? null
                : engine.venue().exchange().makers().of(accountId.intValue());
        if (account == null) {
            return List.of();
        }
        MakerStory story = new MakerStory(node, transaction, account);
        return switch (event.at().event() + '.' + Objects.toString(event.word("reason"), "")) {
            case "MmpTriggered.", "OrderCancelled.MMP_TRIGGERED" -> story.pulled();
            case "OrderRejected.MMP_FROZEN" -> story.rejected();
            case "OrderRejected.BOUND_REACHED" ->
                List.of(
                        "The account has market maker protection, so maxWorkPerStep also limits its participant's protected orders.");
            default -> List.of();
        };
    }

    private List<String> pulled() {
        Trigger trigger = lastTrigger(scope -> true, transactionSeq);
        return account.protections().stream()
                .filter(each -> trigger != null && each.scope.equals(trigger.scope))
                .map(each -> text(each, trigger, trigger.frozenUntilNs))
                .toList();
    }

    private List<String> rejected() {
        List<String> sentences = new ArrayList<>();
        for (MakerProtection each : account.protections()) {
            if (account.covers(each, asked.instrumentId().intValue())) {
                // Work that was due may have triggered it earlier in this transaction.
                boolean wasFrozen = each.isFrozen(asked.at().engineTimeNs());
                Trigger trigger = lastTrigger(each.scope::equals, wasFrozen ? 1 : transactionSeq);
                if (wasFrozen || trigger != null) {
                    sentences.add(text(each, trigger, wasFrozen ? each.freezeEnd() : trigger.frozenUntilNs));
                }
            }
        }
        return sentences;
    }

    private String text(MakerProtection protection, Trigger trigger, long frozenUntilNs) {
        String cause = trigger == null
                ? "The record no longer has its trigger"
                : Text.of(
                        "Its %s limit triggered it in event %,d, when protected orders had %s within the window",
                        trigger.limit.name().toLowerCase(Locale.ROOT), trigger.seq, trigger.sums);
        return Text.of(
                "The protection of %s is %s. %s. Its settings at this point: %s.",
                MakerText.scope(protection.scope, names),
                MakerText.freeze(frozenUntilNs),
                cause,
                MakerText.limits(protection.limits()));
    }

    /** Searches backwards from the asked event in growing steps, since most freezes are short. Null if there is none. */
    private Trigger lastTrigger(Predicate<MakerScope> isWanted, long oldestSeq) {
        Trigger found = null;
        long to = asked.at().seq();
        for (long step = FIRST_SEARCH_EVENTS; found == null && to >= oldestSeq; step *= 2) {
            long from = Math.max(oldestSeq, to - step);
            found = lastBetween(isWanted, from, to);
            to = from - 1;
        }
        return found;
    }

    private Trigger lastBetween(Predicate<MakerScope> isWanted, long from, long to) {
        Trigger[] found = {null};
        try (EventReader reader = new EventReader(node, (seq, topic, templateId, buffer, offset, length) -> {
            if (templateId == MmpTriggeredDecoder.TEMPLATE_ID && seq >= from && seq <= to) {
                MmpTriggeredDecoder event =
                        new MmpTriggeredDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
                MakerScope scope = new MakerScope(event.accountId(), event.instrumentId(), event.mmpGroup());
                if (isWanted.test(scope)) {
                    found[0] = new Trigger(
                            seq,
                            scope,
                            event.mmpLimit(),
                            MakerText.sums(event.boughtQty(), event.soldQty()),
                            event.frozenUntil());
                }
            }
        })) {
            reader.seekSeq(from);
            reader.readThrough(to);
        }
        return found[0];
    }
}
