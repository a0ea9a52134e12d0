package org.tallystick.gateway.market;

import java.util.List;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportColumn.Id;
import org.tallystick.archive.table.ExportColumn.Numeric;
import org.tallystick.archive.table.ExportColumn.Text;
import org.tallystick.codecs.types.LedgerAccount;

/** The paying or the receiving end of a transfer. */
public record TransferEnd(EventRow row, boolean pays) {
    public static List<TransferEnd> of(EventRow row) {
        return List.of(new TransferEnd(row, true), new TransferEnd(row, false));
    }

    public boolean is(LedgerAccount ledger) {
        return ledger.name().equals(row.get(pays ? Text.FROM_LEDGER : Text.TO_LEDGER));
    }

    public int participantId() {
        return row.get(pays ? Id.FROM_PARTICIPANT_ID : Id.TO_PARTICIPANT_ID);
    }

    public int accountId() {
        return row.get(pays ? Id.FROM_ACCOUNT_ID : Id.TO_ACCOUNT_ID);
    }

    /** {@return what it adds to the balance; negative where it pays} */
    public long change() {
        return (pays ? -1 : 1) * row.get(Numeric.AMOUNT);
    }

    public long balance() {
        return row.get(pays ? Numeric.FROM_BALANCE : Numeric.TO_BALANCE);
    }
}
