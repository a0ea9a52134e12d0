package org.tallystick.simulation.readers;

import java.util.HashMap;
import java.util.Map;
import java.util.function.IntPredicate;
import org.agrona.DirectBuffer;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.ReaderState;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.SessionRemovedDecoder;
import org.tallystick.codecs.events.TransferBookedDecoder;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.simulation.record.Promise;

/**
 * The reader that suffers no fault. It is compared with the engine, and the others with it. It reads one history: a restore
 * replaces it.
 */
final class Witness {
    final ReaderState state = new ReaderState();
    final MarketFeed feed = state.feed();
    final Secrecy secrecy = new Secrecy();
    long removedSessions;

    private final Map<Integer, Digest> reports = new HashMap<>();
    private final Map<Integer, Digest> transfers = new HashMap<>();

    Witness() {
        feed.tap((seq, topic, templateId, buffer, offset, length) -> onEvent(seq, templateId, buffer, offset));
        Reports all =
                (id, message, buffer, offset) -> reports.put(id, reportsOf(id).with(message, buffer, offset));
        feed.dropCopy().subscribeAll(all);
    }

    private void onEvent(long seq, int templateId, DirectBuffer buffer, int offset) {
        secrecy.learn(templateId, buffer, offset);
        removedSessions += templateId == SessionRemovedDecoder.TEMPLATE_ID ? 1 : 0;
        if (templateId == TransferBookedDecoder.TEMPLATE_ID) {
            TransferBookedDecoder event =
                    new TransferBookedDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
            int payer = secrecy.ownerOf(event.fromAccountId());
            int payee = secrecy.ownerOf(event.toAccountId());
            transfers.put(payer, transfersOf(payer).with(seq));
            if (payee != payer) {
                transfers.put(payee, transfersOf(payee).with(seq));
            }
        }
    }

    /** A participant's whole drop copy. */
    Digest reportsOf(int participantId) {
        return reports.getOrDefault(participantId, Digest.NONE);
    }

    /** The numbers of all events that moved a participant's money. */
    Digest transfersOf(int participantId) {
        return transfers.getOrDefault(participantId, Digest.NONE);
    }

    /** Compares a feed of the whole market with the engine. */
    void checkWhole(String name, MarketFeed other, ExchangeEngine engine) {
        Promise equal = Promise.READER_EQUALS_ENGINE;
        equal.same(name + "'s last event", engine.eventSeq(), other.seq());
        equal.same(name + "'s market hash", engine.marketHash(), other.market().marketHash());
        equal.sameLines(name, LedgerText.of(engine), LedgerText.of(other.ledger()));
        Promise.READER_SEES_GENERATION.same(name, engine.venue().generation(), other.generation());
        checkPart(name, other, accountId -> true);
        equal.sameLines(name, feed.ledger().instruments(), other.ledger().instruments());
    }

    /** A view has all that its viewer may see, and no more. */
    void checkView(String name, int viewer, MarketFeed view) {
        Promise.READER_SEES_GENERATION.same(name, feed.generation(), view.generation());
        secrecy.checkState(viewer, view);
        checkPart(name, view, accountId -> secrecy.ownerOf(accountId) == viewer);
    }

    private void checkPart(String name, MarketFeed other, IntPredicate accounts) {
        Promise.READER_EQUALS_ENGINE.sameLines(name, MarketText.displayed(feed), MarketText.displayed(other));
        Promise.READER_EQUALS_ENGINE.sameLines(
                name, MarketText.owned(feed, accounts), MarketText.owned(other, accounts));
    }
}
