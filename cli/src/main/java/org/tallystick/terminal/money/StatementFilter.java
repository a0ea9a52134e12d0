package org.tallystick.terminal.money;

import java.util.Set;
import org.tallystick.codecs.types.TransferKind;

/** Selects the rows of a statement. An id of 0 stands for any; the time is from one instant up to before another. */
record StatementFilter(Set<TransferKind> kinds, int assetId, int instrumentId, long fromNs, long toNs) {
    /** No kinds stand for all that change a balance. */
    boolean has(TransferKind kind, int asset, int instrument, long timeNs) {
        return (kinds.isEmpty() ? kind != TransferKind.HOLD && kind != TransferKind.RELEASE : kinds.contains(kind))
                && (assetId == 0 || asset == assetId)
                && (instrumentId == 0 || instrument == instrumentId)
                && timeNs >= fromNs
                && timeNs < toNs;
    }
}
