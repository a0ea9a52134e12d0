package org.tallystick.flow;

import java.io.IOException;
import java.util.Set;
import java.util.function.Consumer;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.entry.FundingTermsRequestEncoder;
import org.tallystick.codecs.entry.LimitRequestEncoder;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.LimitKind;

/** The version of the rules that each part of a flow needs. An older exchange could only call such a message malformed. */
public final class FlowRules {
    /** The version that brought money, quotes, calendars, links and most commands. */
    public static final int PROTECTED = 3;

    /** The version that brought price ages, parameter changes, position limits and stops on the mark price. */
    public static final int SOLVENT = 4;

    /** The version that brought settlement terms, market maker protection and orders that survive a disconnect. */
    public static final int FAIR = 5;

    private FlowRules() {}

    /** Fails with the remedy if the instruments need newer rules than these. */
    public static void check(Instruments instruments, int version) throws IOException {
        if (instruments.hasAssets() && version < PROTECTED) {
            throw tooOld("an asset", PROTECTED, version);
        }
        for (int i = 0; i < instruments.count(); i++) {
            InstrumentSpec spec = instruments.get(i);
            Set<String> stated =
                    SettlementColumns.fields(instruments.settlementTerms(i)).keySet();
            if (!stated.isEmpty() && version < FAIR) {
                throw tooOld(stated.iterator().next() + " of " + spec.symbol(), FAIR, version);
            }
            if (spec.hasPriceAge() && version < SOLVENT) {
                throw tooOld("max_price_age_ms of " + spec.symbol(), SOLVENT, version);
            }
        }
    }

    /** Does the same for the message that ends with this row. */
    public static void check(FlowRow last, int version) throws IOException {
        for (FlowRow row = last; row != null; row = row.linked) {
            int needed = neededBy(row);
            if (needed > version && needed >= PROTECTED) {
                throw tooOld(row.number == 0 ? "a calendar or a price band" : "row " + row.number, needed, version);
            }
        }
    }

    /** Warns of each perpetual whose scheduled funding these rules pay on a mark price that does not follow the market. */
    @InternalApi
    public static void warnOfFixedMarks(Instruments instruments, int version, Consumer<String> warnings) {
        for (int i = 0; i < instruments.count(); i++) {
            warnOfFixedMark(instruments.get(i), instruments.settlementTerms(i).fundingIntervalMs(), version, warnings);
        }
    }

    /** Does the same for a row that schedules funding. */
    @InternalApi
    public static void warnOfFixedMark(FlowRow row, Instruments instruments, int version, Consumer<String> warnings) {
        OperatorCommand command = row.command;
        if (command != null && command.definition().message().templateId() == FundingTermsRequestEncoder.TEMPLATE_ID) {
            long index = command.number(command.definition().parameter("instrumentId")) - 1;
            long intervalMs = command.number(command.definition().parameter("fundingIntervalMs"));
            if (index >= 0 && index < instruments.count()) {
                warnOfFixedMark(instruments.get((int) index), intervalMs, version, warnings);
            }
        }
    }

    private static void warnOfFixedMark(InstrumentSpec spec, long intervalMs, int version, Consumer<String> warnings) {
        if (version == FAIR
                && intervalMs > 0
                && spec.clearing() != null
                && spec.clearing().kind() == ClearingKind.PERPETUAL
                && spec.clearing().markIntervalMs() == ClearingTerms.ABSENT) {
            warnings.accept(spec.symbol() + " has scheduled funding but no mark_interval_ms. Under version " + version
                    + " of the rules its mark price stays while the index moves, and traders pay funding on the gap."
                    + " Set mark_interval_ms, add MARK rows, or use newer rules.");
        }
    }

    private static int neededBy(FlowRow row) {
        if (row.action == FlowAction.WAIT) {
            return 1;
        }
        if (row.command != null) {
            return neededBy(row.command);
        }
        if ((row.flags & (FlowRow.MMP | FlowRow.KEEP_ON_DISCONNECT)) != 0) {
            return FAIR;
        }
        if (row.action == FlowAction.TERMS || (row.flags & FlowRow.ON_MARK) != 0) {
            return SOLVENT;
        }
        return row.detail != null || row.contingency != null && row.contingency.link != null ? PROTECTED : 1;
    }

    static int neededBy(OperatorCommand command) {
        boolean isPositionLimit = command.definition().message().templateId() == LimitRequestEncoder.TEMPLATE_ID
                && command.number(command.definition().parameter("limitKind")) == LimitKind.POSITION.value();
        return isPositionLimit ? SOLVENT : command.definition().rules();
    }

    private static IOException tooOld(String what, int needed, int version) {
        return new IOException(what + " needs version " + needed + " of the rules, but the exchange follows version "
                + version + ": run tally cluster upgrade, or run the flow on a new cluster or folder, without --rules");
    }
}
