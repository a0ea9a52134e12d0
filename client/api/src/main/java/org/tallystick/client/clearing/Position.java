package org.tallystick.client.clearing;

import java.math.BigDecimal;
import java.util.Comparator;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.entry.ListedPositionDecoder;

/**
 * An account's position in a derivative, valued at the mark price. Prices and quantities are exact decimals, not ticks
 * and lots, and money is in the quote asset. The quantity is 0 if the account has only orders or an unsettled amount.
 * <i>Counted</i> orders are the open orders that need margin; untriggered stops, for example, do not count.
 *
 * @param accountId        the account, or {@link Contract#HOUSE} for the liquidation account, which has no margin
 * @param instrumentId     the derivative's id
 * @param symbol           the derivative's symbol
 * @param asset            the derivative's quote asset
 * @param quantity         positive for a long, negative for a short
 * @param mark             the mark price at which all figures are computed
 * @param cost             the value of the quantity at the entry prices, negative for a short
 * @param unrealised       the unrealised profit: the value at the mark price less the cost. Settlement cycles have
 *                         already paid all but the unsettled part
 * @param unsettled        what the next settlement cycle would pay at this mark price, negative for a loss
 * @param initial          the initial margin of the position and the counted orders
 * @param maintenance      the maintenance margin
 * @param orderLoss        what the counted orders would lose against the mark price if filled at their limits
 * @param openBuys         the open quantity of the counted buy orders
 * @param openSells        the open quantity of the counted sell orders
 * @param liquidationPrice the highest mark price that would liquidate a long, or the lowest for a short; null if there
 *                         is none
 */
public record Position(
        int accountId,
        int instrumentId,
        String symbol,
        Asset asset,
        BigDecimal quantity,
        BigDecimal mark,
        BigDecimal cost,
        BigDecimal unrealised,
        BigDecimal unsettled,
        BigDecimal initial,
        BigDecimal maintenance,
        BigDecimal orderLoss,
        BigDecimal openBuys,
        BigDecimal openSells,
        BigDecimal liquidationPrice) {
    static final Comparator<Position> ORDER =
            Comparator.comparingInt(Position::accountId).thenComparing(Position::symbol);

    /**
     * {@return a copy of an entry of the exchange's list {@code POSITIONS}}
     *
     * @param listed     the list entry
     * @param instrument the derivative that the entry names
     */
    public static Position of(ListedPositionDecoder listed, ClearedInstrument instrument) {
        Asset asset = instrument.quote();
        return new Position(
                listed.accountId(),
                instrument.id(),
                instrument.symbol(),
                asset,
                instrument.quantity(wide(listed, ListedPositionDecoder.positionEncodingOffset())),
                instrument.price(listed.markPrice()),
                asset.amount(wide(listed, ListedPositionDecoder.costEncodingOffset())),
                asset.amount(wide(listed, ListedPositionDecoder.unrealisedEncodingOffset())),
                asset.amount(wide(listed, ListedPositionDecoder.unsettledEncodingOffset())),
                asset.amount(wide(listed, ListedPositionDecoder.initialEncodingOffset())),
                asset.amount(wide(listed, ListedPositionDecoder.maintenanceEncodingOffset())),
                asset.amount(wide(listed, ListedPositionDecoder.orderLossEncodingOffset())),
                instrument.quantity(wide(listed, ListedPositionDecoder.openBuysEncodingOffset())),
                instrument.quantity(wide(listed, ListedPositionDecoder.openSellsEncodingOffset())),
                instrument.price(listed.liquidationPrice()));
    }

    static ExactNumber wide(MessageDecoderFlyweight message, int fieldOffset) {
        return new ExactNumber().read(message.buffer(), message.offset() + fieldOffset);
    }

    /** {@return whether this position belongs to the exchange's liquidation account (the house)} */
    public boolean isHouse() {
        return accountId == Contract.HOUSE;
    }

    /** {@return whether this position has a quantity or an unsettled amount, and not only orders} */
    public boolean isOpen() {
        return quantity.signum() != 0 || unsettled.signum() != 0;
    }
}
