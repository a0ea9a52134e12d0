package org.tallystick.client.clearing;

import java.math.BigDecimal;
import java.util.Comparator;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.entry.ListedPositionDecoder;

/**
 * What an account, or the liquidation account, has in a derivative. The quantity is 0 where it has only counted orders
 * or an unsettled amount. Money is in the quote asset.
 *
 * @param accountId        {@link Contract#HOUSE} for the liquidation account, which has no margin
 * @param instrumentId     of the derivative
 * @param symbol           of the derivative
 * @param asset            its quote asset
 * @param quantity         negative for a short
 * @param mark             at which the figures are
 * @param cost             the signed value at which it was opened
 * @param unrealised       the value at the mark less the cost; runs have paid all of it but the unsettled part
 * @param unsettled        what the next settlement cycle would pay at this mark price, negative for a loss
 * @param initial          the initial margin, with the counted orders
 * @param maintenance      the maintenance margin
 * @param orderLoss        what the counted orders would lose against the mark
 * @param openBuys         the open quantity of the counted buys
 * @param openSells        likewise of the sells
 * @param liquidationPrice the nearest mark that would close it out; null where there is none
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
     * {@return a copy of an entry of the list {@code POSITIONS}, whose instrument the caller has looked up}
     *
     * @param listed     the report
     * @param instrument that it names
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

    /** {@return whether it is the position of the house} */
    public boolean isHouse() {
        return accountId == Contract.HOUSE;
    }

    /** {@return whether it has a quantity or an unsettled amount, and not only orders} */
    public boolean isOpen() {
        return quantity.signum() != 0 || unsettled.signum() != 0;
    }
}
