package org.tallystick.flow;

import java.util.List;
import java.util.stream.Stream;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.TradingPhase;

/**
 * Reads quotes, mass cancels by conditions, margin parameters and steps of calendars, and determines which of their
 * rows form one message.
 */
final class DetailReader {
    private static final int TIME_NS = FlowColumn.TIME_NS.ordinal();
    private static final int ACTION = FlowColumn.ACTION.ordinal();
    private static final int SYMBOL = FlowColumn.SYMBOL.ordinal();
    private static final int ACCOUNT = FlowColumn.ACCOUNT.ordinal();
    private static final int CL_ORD_ID = FlowColumn.CL_ORD_ID.ordinal();
    private static final int TYPE = FlowColumn.TYPE.ordinal();
    private static final int FLAGS = FlowColumn.FLAGS.ordinal();
    private static final int IDS = column(DetailColumns.IDS);
    private static final int PARTICIPANT = column(DetailColumns.PARTICIPANT);
    private static final int SESSION = column(DetailColumns.SESSION);
    private static final int CALENDAR = column(DetailColumns.CALENDAR);
    private static final int FROM_NS = column(DetailColumns.FROM_NS);
    private static final int STEP_NS = column(DetailColumns.STEP_NS);

    private final CsvRows rows;
    private final FieldReader fields;

    DetailReader(FieldReader fields) {
        this.rows = fields.rows;
        this.fields = fields;
    }

    private static int column(String header) {
        return FieldReader.HEADERS.indexOf(header);
    }

    /** Reads the present row behind its time and action. {@code before} is the row that it continues, or null. */
    void read(FlowRow row, FlowRow before) throws FlowFormatException {
        row.linked = before;
        switch (row.action) {
            case QUOTE -> readQuote(row);
            case CANCEL_ALL -> readConditions(row);
            case CALENDAR -> readStep(row);
            case TERMS -> readTerms(row);
            default -> fields.takeOnly(row.action.name(), List.of());
        }
    }

    /** Whether the present row belongs to the mass quote or the calendar of the row before. */
    boolean continues(FlowRow before) {
        if (Words.ACTIONS.find(rows.buffer(), rows.start(ACTION), rows.end(ACTION)) != before.action) {
            return false;
        }
        if (before.detail instanceof RowDetail.Step step) {
            return step.calendar().equals(rows.userText(CALENDAR))
                    && rows.isMissing(FROM_NS)
                    && (rows.wholeNumber(TIME_NS) == before.timeNs || rows.date(TIME_NS) == before.timeNs);
        }
        return rows.isMissing(CL_ORD_ID);
    }

    private void readQuote(FlowRow row) throws FlowFormatException {
        fields.takeOnly(row.action.name(), DetailColumns.OF_QUOTE);
        row.instrument = fields.instrument(SYMBOL);
        row.account = fields.tradingAccount(ACCOUNT);
        row.clOrdId = fields.whole(CL_ORD_ID, 1, Long.MAX_VALUE);
        row.flags = rows.isMissing(FLAGS) ? 0 : fields.flags();
        if ((row.flags & (FlowRow.REDUCE_ONLY | FlowRow.ON_MARK)) != 0) {
            throw rows.unexpected(FLAGS, "POST_ONLY, SHORT, MMP, KEEP_ON_DISCONNECT or several of them");
        }
        FlowRow before = row.linked;
        if (before == null && row.clOrdId == FlowRow.ABSENT) {
            throw rows.unexpected(CL_ORD_ID, "the id of the first bid, since the row begins a mass quote");
        }
        if (row.position() > MessageLimits.MAX_QUOTES) {
            throw rows.unexpected(
                    CL_ORD_ID,
                    "an id that begins another mass quote: one has at most " + MessageLimits.MAX_QUOTES + " rows");
        }
        if (before != null
                && (row.timeNs != before.timeNs || row.account != before.account || row.flags != before.flags)) {
            throw rows.unexpected(
                    row.timeNs == before.timeNs ? row.account == before.account ? FLAGS : ACCOUNT : TIME_NS,
                    "the same as in the row before: a QUOTE without cl_ord_id continues its mass quote");
        }
        InstrumentSpec instrument = fields.instruments.get(row.instrument);
        row.detail = new RowDetail.Quote(
                fields.number(column(DetailColumns.BID_PRICE), instrument.priceDecimals()),
                quantity(DetailColumns.BID_PRICE, DetailColumns.BID_QTY, instrument),
                fields.number(column(DetailColumns.ASK_PRICE), instrument.priceDecimals()),
                quantity(DetailColumns.ASK_PRICE, DetailColumns.ASK_QTY, instrument));
    }

    /** A forgotten quantity would withdraw the side without a word. */
    private long quantity(String price, String quantity, InstrumentSpec instrument) throws FlowFormatException {
        long number = fields.number(column(quantity), instrument.qtyDecimals());
        if (number == FlowRow.ABSENT && !rows.isMissing(column(price))) {
            throw rows.unexpected(column(quantity), "the quantity at " + price + ", or 0 for none");
        }
        return number;
    }

    private void readConditions(FlowRow row) throws FlowFormatException {
        fields.takeOnly(row.action.name(), DetailColumns.OF_CONDITIONS);
        List<Long> ids = ids();
        boolean hasInstrument = fields.hasSymbol(SYMBOL);
        boolean namesAccount = fields.hasAccount(ACCOUNT);
        row.instrument = hasInstrument ? fields.instrument(SYMBOL) : 0;
        row.account = namesAccount ? fields.namedAccount(ACCOUNT) : FlowRow.ANONYMOUS;
        row.side = fields.word(FlowColumn.SIDE.ordinal(), Words.SIDES, null);
        String participant = rows.text(PARTICIPANT);
        boolean ofAll = DetailColumns.ALL.equalsIgnoreCase(participant);
        if (!ofAll && !rows.isMissing(PARTICIPANT) && !CommandColumns.OWN.equalsIgnoreCase(participant)) {
            throw rows.unexpected(
                    PARTICIPANT, CommandColumns.OWN + ", the flow's own participant, or " + DetailColumns.ALL);
        }
        row.detail = new RowDetail.Conditions(
                namesAccount || !ids.isEmpty(), hasInstrument, fields.namesOwn(SESSION), ofAll, ids);
    }

    private List<Long> ids() throws FlowFormatException {
        long single = rows.wholeNumber(IDS);
        if (rows.isEmpty(IDS)) {
            return List.of();
        }
        List<Long> ids = single > 0
                ? List.of(single)
                : Stream.of(rows.text(IDS).split("\\+", -1))
                        .map(id -> id.contains(".") ? 0 : DecimalText.parse(id.strip(), 0))
                        .toList();
        if (ids.size() > MessageLimits.MAX_GROUP_ENTRIES || ids.stream().anyMatch(id -> id <= 0)) {
            throw rows.unexpected(IDS, "1 to " + MessageLimits.MAX_GROUP_ENTRIES + " ids of orders joined by +");
        }
        return ids;
    }

    private void readTerms(FlowRow row) throws FlowFormatException {
        fields.takeOnly(row.action.name(), DetailColumns.OF_TERMS);
        row.instrument = fields.instrument(SYMBOL);
        row.detail =
                new RowDetail.Terms(new TermsColumns(fields).read(fields.instruments.amountDecimals(row.instrument)));
    }

    private void readStep(FlowRow row) throws FlowFormatException {
        fields.takeOnly(row.action.name(), DetailColumns.OF_STEP);
        if (!NameTable.isName(rows.buffer(), rows.userTextStart(CALENDAR), rows.end(CALENDAR))) {
            throw rows.unexpected(CALENDAR, "a name of " + NameTable.RULE);
        }
        if (row.position() > MessageLimits.MAX_STEPS_PER_MESSAGE) {
            throw rows.unexpected(
                    FROM_NS,
                    "a time that begins another request: one has at most " + MessageLimits.MAX_STEPS_PER_MESSAGE
                            + " rows");
        }
        long timeNs = fields.stepTime(STEP_NS);
        TradingPhase phase = fields.word(TYPE, Words.PHASES, null);
        if (timeNs == FlowRow.ABSENT && phase != null) {
            throw rows.unexpected(STEP_NS, "the time at which " + phase + " begins");
        }
        if (timeNs != FlowRow.ABSENT && phase == null) {
            throw rows.unexpected(TYPE, "the phase that the step begins");
        }
        row.detail = new RowDetail.Step(
                rows.userText(CALENDAR),
                fields.stepTime(FROM_NS),
                timeNs,
                phase,
                fields.whole(column(DetailColumns.RANDOM_END_SECONDS), 1, MessageLimits.MAX_SECONDS));
    }
}
