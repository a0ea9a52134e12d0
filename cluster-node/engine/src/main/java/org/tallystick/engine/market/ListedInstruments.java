package org.tallystick.engine.market;

import java.util.Arrays;
import java.util.BitSet;
import java.util.function.Consumer;
import org.agrona.collections.Object2ObjectHashMap;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.book.Levels;
import org.tallystick.engine.book.OrderBook;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.book.TrieNodes;
import org.tallystick.engine.book.TriggerBook;
import org.tallystick.engine.index.DueHeap;
import org.tallystick.engine.ledger.Ledger;
import org.tallystick.engine.request.InstrumentDefinition;
import org.tallystick.engine.risk.Amounts;
import org.tallystick.engine.risk.Limits;

/** All instruments, by the ids that the operator chose. */
public final class ListedInstruments implements Limits.Instruments {
    private final Orders orders;
    private final Ledger ledger;
    private final BitSet unsettled = new BitSet();
    private final DueHeap.Places expiryPlaces = new DueHeap.Places();
    private final Levels levels = new Levels();
    private final TrieNodes nodes = new TrieNodes();
    private final Object2ObjectHashMap<String, Instrument> bySymbol = new Object2ObjectHashMap<>();
    private Instrument[] byId = new Instrument[16];
    private int highestId;
    private int count;
    private int maxInstruments;

    ListedInstruments(Orders orders, Ledger ledger) {
        this.ledger = ledger;
        this.orders = orders;
    }

    void begin(int maxInstruments) {
        this.maxInstruments = maxInstruments;
    }

    public Instrument get(int id) {
        return id > 0 && id <= highestId ? byId[id] : null;
    }

    /** Greatest id in use; ids below may be free. */
    public int highestId() {
        return highestId;
    }

    public int count() {
        return count;
    }

    /** Why a definition cannot be added, or {@code NONE}. */
    RejectReason check(InstrumentDefinition of) {
        RejectReason reason = checkNames(of.id(), of.symbol());
        if (reason != RejectReason.NONE) {
            return reason;
        }
        boolean decimalsFit = isDecimals(of.priceDecimals()) && isDecimals(of.qtyDecimals());
        boolean quantitiesFit = of.lotSize() >= 1
                && of.minQty() >= 1
                && of.maxQty() >= of.minQty()
                && of.minQty() % of.lotSize() == 0
                && of.maxQty() % of.lotSize() == 0;
        return decimalsFit && quantitiesFit && of.tickSize() >= 1 ? RejectReason.NONE : RejectReason.BAD_VALUE;
    }

    /** Why an instrument or an asset cannot have this id and symbol, or {@code NONE}. */
    RejectReason checkNames(int id, String symbol) {
        if (id < 1 || id > maxInstruments || id > Orders.MAX_INSTRUMENT_ID) {
            return RejectReason.BOUND_REACHED;
        }
        return isTaken(id) || bySymbol.containsKey(symbol) || ledger.hasSymbol(symbol)
                ? RejectReason.DUPLICATE_ID
                : RejectReason.NONE;
    }

    private boolean isTaken(int id) {
        return get(id) != null || ledger.assets().containsKey(id);
    }

    int highestFreeId() {
        int id = maxInstruments;
        while (isTaken(id)) {
            id--;
        }
        return id;
    }

    /** Why a command cannot be about the instrument with this id, or {@code NONE}. */
    public RejectReason refusalOf(int id) {
        Instrument instrument = get(id);
        if (instrument == null) {
            return isTaken(id) ? RejectReason.UNSUPPORTED : RejectReason.UNKNOWN_INSTRUMENT;
        }
        return instrument.cleared() != null && instrument.cleared().prices().isExpired
                ? RejectReason.EXPIRED
                : RejectReason.NONE;
    }

    private static boolean isDecimals(int decimals) {
        return decimals >= 0 && decimals <= Instrument.MAX_DECIMALS;
    }

    Instrument define(InstrumentDefinition definition) {
        int id = definition.id();
        OrderBook book = new OrderBook(definition.tickSize(), orders, levels, nodes);
        Instrument instrument = new Instrument(definition, book, unsettled);
        if (id >= byId.length) {
            byId = Arrays.copyOf(byId, Math.max(id + 1, byId.length * 2));
        }
        byId[id] = instrument;
        bySymbol.put(definition.symbol(), instrument);
        highestId = Math.max(highestId, id);
        count++;
        return instrument;
    }

    @Override
    public Amounts amounts(int instrumentId) {
        return byId[instrumentId].amounts();
    }

    @Override
    public long lastPriceSize(int instrumentId) {
        return PreTradeChecks.sizeOf(byId[instrumentId].lastPrice());
    }

    Instrument of(int order) {
        return byId[orders.instrumentId(order)];
    }

    /** What an instrument keeps for orders with terms; made if it has had none. */
    SpecialOrders special(Instrument instrument) {
        if (instrument.special() == null) {
            TriggerBook waiting = new TriggerBook(instrument.definition().tickSize(), orders, levels, nodes);
            instrument.special(new SpecialOrders(waiting, orders.terms(), new DueHeap(expiryPlaces)));
        }
        return instrument.special();
    }

    Levels levels() {
        return levels;
    }

    BitSet unsettled() {
        return unsettled;
    }

    public void forEach(Consumer<Instrument> visitor) {
        for (int id = 1; id <= highestId; id++) {
            if (byId[id] != null) {
                visitor.accept(byId[id]);
            }
        }
    }

    public long memoryBytes() {
        return levels.memoryBytes() + nodes.memoryBytes();
    }
}
