package org.tallystick.client.market;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.tallystick.client.EventHandler;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.events.AssetDefinedDecoder;
import org.tallystick.codecs.events.AuctionIndicativeChangedDecoder;
import org.tallystick.codecs.events.AuctionUncrossedDecoder;
import org.tallystick.codecs.events.ClearingSetDecoder;
import org.tallystick.codecs.events.ClockResetDecoder;
import org.tallystick.codecs.events.ExchangeRestoredDecoder;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.FundingForecastDecoder;
import org.tallystick.codecs.events.GenesisAppliedDecoder;
import org.tallystick.codecs.events.IndexSetDecoder;
import org.tallystick.codecs.events.InstrumentAmendedDecoder;
import org.tallystick.codecs.events.InstrumentDefinedDecoder;
import org.tallystick.codecs.events.InstrumentDelistedDecoder;
import org.tallystick.codecs.events.LiquidationBudgetSetDecoder;
import org.tallystick.codecs.events.MarginTermsSetDecoder;
import org.tallystick.codecs.events.MarkSetDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.NextPhaseSetDecoder;
import org.tallystick.codecs.events.PhaseChangedDecoder;
import org.tallystick.codecs.events.PriceGuardSetDecoder;
import org.tallystick.codecs.events.PriceHeldDecoder;
import org.tallystick.codecs.events.ProtectionSetDecoder;
import org.tallystick.codecs.events.ReferencePriceSetDecoder;
import org.tallystick.codecs.events.RulesUpgradedDecoder;
import org.tallystick.codecs.events.SettlementTermsSetDecoder;
import org.tallystick.codecs.events.SiteStateChangedDecoder;
import org.tallystick.codecs.events.TradeBustedDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.feed.BookChecksumEncoder;
import org.tallystick.codecs.feed.EntryChangedEncoder;
import org.tallystick.codecs.types.Side;

/**
 * Makes the packets of the public feed. They follow from the events alone, so all publishers make the same ones. A transaction
 * that changes nothing public has no packet, and takes no number.
 */
final class PublicPackets implements EventHandler, BookChanges.EntryListener {
    private static final int PACKETS_A_CHECKSUM = 16;

    private final FeedState state;
    private final PublicItems items = new PublicItems();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final TradeDecoder trade = new TradeDecoder();
    private final List<ReplicaBook> banded = new ArrayList<>();
    private final List<ReplicaBook> tradedWhileAnchored = new ArrayList<>();
    private ReplicaBook changed;
    private int entriesBegin;
    private int entriesEnd;

    Consumer<DirectBuffer> sink = packet -> {};
    long packetSeq;

    /** Without readers it only counts the packets, for which the lengths of their items are enough. */
    boolean hasReaders = true;

    /** Of the last packet. The feed's own time would reveal when something hidden has happened. */
    long timeNs;

    PublicPackets(FeedState state) {
        this.state = state;
    }

    /** Whether an event says nothing of any participant, so that everybody gets it as it is. */
    static boolean isPublic(int templateId) {
        return switch (templateId) {
            case PhaseChangedDecoder.TEMPLATE_ID,
                    InstrumentDelistedDecoder.TEMPLATE_ID,
                    RulesUpgradedDecoder.TEMPLATE_ID,
                    AuctionIndicativeChangedDecoder.TEMPLATE_ID,
                    AuctionUncrossedDecoder.TEMPLATE_ID,
                    ReferencePriceSetDecoder.TEMPLATE_ID -> true;
            default -> isInSnapshots(templateId);
        };
    }

    /** What the other public events have changed is in a snapshot's {@code BookState}. */
    private static boolean isInSnapshots(int templateId) {
        return switch (templateId) {
            case InstrumentDefinedDecoder.TEMPLATE_ID,
                    InstrumentAmendedDecoder.TEMPLATE_ID,
                    AssetDefinedDecoder.TEMPLATE_ID,
                    ClearingSetDecoder.TEMPLATE_ID,
                    ProtectionSetDecoder.TEMPLATE_ID,
                    NextPhaseSetDecoder.TEMPLATE_ID,
                    MarkSetDecoder.TEMPLATE_ID,
                    PriceHeldDecoder.TEMPLATE_ID,
                    MarginTermsSetDecoder.TEMPLATE_ID,
                    PriceGuardSetDecoder.TEMPLATE_ID,
                    ClockResetDecoder.TEMPLATE_ID,
                    LiquidationBudgetSetDecoder.TEMPLATE_ID,
                    SettlementTermsSetDecoder.TEMPLATE_ID,
                    FundingForecastDecoder.TEMPLATE_ID,
                    ExchangeRestoredDecoder.TEMPLATE_ID,
                    SiteStateChangedDecoder.TEMPLATE_ID,
                    IndexSetDecoder.TEMPLATE_ID -> true;
            default -> false;
        };
    }

    @Override
    public void onBegin(FrameHeaderDecoder frame) {
        items.clear();
        changed = null;
        entriesBegin = 0;
        entriesEnd = 0;
    }

    @Override
    public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        if (templateId == TradeDecoder.TEMPLATE_ID) {
            items.trade(trade.wrapAndApplyHeader(buffer, offset, header));
            ReplicaBook book = state.market.book(trade.instrumentId());
            if (book.isProtected()) {
                note(banded, book);
                if (book.protection.isAnchored()) {
                    note(tradedWhileAnchored, book);
                }
            }
        } else if (templateId == TradeBustedDecoder.TEMPLATE_ID) {
            items.bust(new TradeBustedDecoder().wrapAndApplyHeader(buffer, offset, header));
        } else if (setsRules(templateId)) {
            addRules(items, templateId, buffer, offset);
        } else if (templateId == MarkSetDecoder.TEMPLATE_ID) {
            items.mark(buffer, offset, length);
        } else if (templateId == PriceHeldDecoder.TEMPLATE_ID) {
            items.heldPrice(buffer, offset, length);
        } else if (isPublic(templateId)) {
            items.event(buffer, offset, length);
            if (templateId == ProtectionSetDecoder.TEMPLATE_ID || templateId == ReferencePriceSetDecoder.TEMPLATE_ID) {
                note(banded, state.market.book(EventKey.idOf("instrumentId", templateId, buffer, offset)));
            } else if (templateId == InstrumentAmendedDecoder.TEMPLATE_ID) {
                InstrumentAmendedDecoder event =
                        new InstrumentAmendedDecoder().wrapAndApplyHeader(buffer, offset, header);
                if (!event.symbol().equals(event.previousSymbol())) {
                    items.renameSubstitutes(state.market.book(event.instrumentId()));
                }
            }
        }
    }

    private static boolean setsRules(int templateId) {
        return templateId == GenesisAppliedDecoder.TEMPLATE_ID || templateId == RulesUpgradedDecoder.TEMPLATE_ID;
    }

    /** Versions before 4 have no item. One would change the numbers of all later packets. */
    private static void addRules(PublicItems to, int templateId, DirectBuffer buffer, int offset) {
        int version = EventKey.idOf("rulesVersion", templateId, buffer, offset);
        if (new Rules(version).has(Rules.Feature.SOLVENCY)) {
            boolean isFirst = templateId == GenesisAppliedDecoder.TEMPLATE_ID;
            to.rules(version, isFirst ? 0 : EventKey.idOf("previousRulesVersion", templateId, buffer, offset));
        }
    }

    private static void note(List<ReplicaBook> books, ReplicaBook book) {
        if (books.isEmpty() || !books.get(books.size() - 1).equals(book)) {
            books.add(book);
        }
    }

    @Override
    public void onEntry(ReplicaBook book, long entryId, Side side, long price, long quantity) {
        if (changed == null) {
            entriesBegin = items.length();
        }
        changed = book;
        if (hasReaders) {
            items.entry(book, entryId, side, price, quantity);
        } else {
            items.skip(EntryChangedEncoder.BLOCK_LENGTH);
        }
        entriesEnd = items.length();
    }

    @Override
    public void onCommit(FrameHeaderDecoder frame) {
        if (items.length() == 0) {
            return;
        }
        if (!tradedWhileAnchored.isEmpty()) {
            addAnchors();
        }
        for (var instrument : banded) {
            if (!instrument.isDelisted) {
                items.bands(instrument);
            }
        }
        banded.clear();
        if (changed != null && !changed.isDelisted && (packetSeq + 1) % PACKETS_A_CHECKSUM == 0) {
            if (hasReaders) {
                items.checksum(changed);
            } else {
                items.skip(BookChecksumEncoder.BLOCK_LENGTH);
            }
        }
        timeNs = state.timeNs;
        while (items.hasPacket()) {
            packetSeq++;
            if (hasReaders) {
                sink.accept(items.nextPacket(packetSeq, timeNs, state.names.clusterId()));
            } else {
                items.skipPacket();
            }
        }
    }

    private void addAnchors() {
        for (ReplicaBook book : tradedWhileAnchored) {
            if (!book.isDelisted && book.protection.isAnchored()) {
                items.anchorSubstitute(book);
            }
        }
        tradedWhileAnchored.clear();
    }

    /** The items of the last transaction that change entries. */
    DirectBuffer entries() {
        return items.between(entriesBegin, entriesEnd);
    }

    /** Takes time in proportion to the entries. */
    PublicItems snapshot(KeptEvents kept) {
        PublicItems snapshot = new PublicItems();
        kept.replay(new SnapshotEvents(snapshot));
        state.market.books().forEach(snapshot::book);
        return snapshot;
    }

    /** Adds the public ones of the kept events to a snapshot. */
    private final class SnapshotEvents implements EventHandler {
        private final PublicItems snapshot;
        private long eventTimeNs;

        SnapshotEvents(PublicItems snapshot) {
            this.snapshot = snapshot;
        }

        @Override
        public void onBegin(FrameHeaderDecoder frame) {
            eventTimeNs = frame.engineTime();
        }

        @Override
        public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
            if (setsRules(templateId)) {
                addRules(snapshot, templateId, buffer, offset);
            } else if (isInSnapshots(templateId)) {
                add(templateId, buffer, offset, length);
            }
        }

        private void add(int templateId, DirectBuffer buffer, int offset, int length) {
            boolean isPrice = templateId == MarkSetDecoder.TEMPLATE_ID || templateId == IndexSetDecoder.TEMPLATE_ID;
            boolean isTimed = isPrice && state.market.ledger().hasSafeguards();
            if (isTimed) {
                snapshot.time(eventTimeNs);
            }
            snapshot.event(buffer, offset, length);
            if (isTimed) {
                snapshot.time(timeNs);
            }
        }
    }
}
