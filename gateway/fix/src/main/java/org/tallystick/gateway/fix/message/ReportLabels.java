package org.tallystick.gateway.fix.message;

import org.tallystick.client.clearing.Asset;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.schema.Name;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.TradingPhase;

/**
 * The names and decimals behind the ids of a report. They stay with the report, which may outlive its instrument and account.
 *
 * @param security with a tick size of 0 if only its symbol and decimals are known
 * @param feeAsset null if the instrument is not cleared
 * @param account null if it is unknown
 */
public record ReportLabels(Tradable security, Asset feeAsset, String account) {
    /** Null if the history does not know the instrument. */
    public static ReportLabels of(Names history, int instrumentId, int accountId) {
        Name instrument = history.instrument(instrumentId);
        if (instrument.priceDecimals() == Name.NO_DECIMALS) {
            return null;
        }
        Name asset = history.asset(instrumentId);
        Name account = history.account(accountId);
        return new ReportLabels(
                new Tradable(
                        instrumentId,
                        instrument.text(),
                        "",
                        InstrumentKind.SPOT,
                        instrument.priceDecimals(),
                        instrument.qtyDecimals(),
                        0,
                        0,
                        0,
                        0,
                        TradingPhase.CLOSED,
                        FixValues.ABSENT),
                asset.text() == null ? null : new Asset(0, asset.text(), asset.qtyDecimals()),
                "".equals(account.text()) ? history.participantName(account.participantId()) : account.text());
    }
}
