package org.tallystick.archive.feed;

import static org.tallystick.archive.table.TableRows.ABSENT;

import org.agrona.DirectBuffer;
import org.tallystick.archive.table.Cell;
import org.tallystick.archive.table.ExportCheckpoint;
import org.tallystick.archive.table.ExportException;
import org.tallystick.archive.table.ExportOptions;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.archive.table.RowBatch;
import org.tallystick.archive.table.RowEvent;
import org.tallystick.archive.table.TableRows;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.WireSchema;

/** Makes a row of every event, as {@link ExportTable} describes it. */
final class RowMaker implements EventHandler {
    private static final int TEMPLATES = WireSchema.events().templates();

    /** Takes the rows. */
    RowBatch batch;

    /** Engine time before which only tables of reference get rows. */
    long fromNs = Long.MIN_VALUE;

    long fromPosition;

    boolean isAtCommit = true;

    private final Names names;
    private final RowEvent event;
    private final BookSampler books;
    private final ExportTable[] tables = new ExportTable[TEMPLATES];
    private final Cell[][] cells = new Cell[TEMPLATES][];
    private long seq;
    private long logPosition;
    private long engineTimeNs;
    private long causeSessionId;
    private long causeClientSeq;
    private long committedSessionId;
    private long committedClientSeq;

    RowMaker(ExportOptions options, Names names) {
        this.names = names;
        this.event = new RowEvent(names);
        this.books = options.hasBooks() ? new BookSampler(options, this) : null;
        for (ExportTable table : ExportTable.values()) {
            table.cells().forEach((of, filling) -> {
                tables[of.templateId()] = table;
                cells[of.templateId()] = filling.toArray(Cell[]::new);
            });
        }
    }

    @Override
    public void onBegin(FrameHeaderDecoder frame) {
        if (books != null) {
            books.onBegin(frame);
        }
        logPosition = frame.logPosition();
        engineTimeNs = frame.engineTime();
        int session = frame.causeSessionId();
        causeSessionId = session == FrameHeaderDecoder.causeSessionIdNullValue() ? ABSENT : session;
        causeClientSeq = frame.causeClientSeq();
        isAtCommit = false;
    }

    @Override
    public void onEvent(long number, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        seq = number;
        if (books != null) {
            books.onEvent(number, topic, templateId, buffer, offset, length);
        }
        names.follow(templateId, buffer, offset);
        ExportTable table = templateId < TEMPLATES ? tables[templateId] : null;
        if (table == null) {
            throw new ExportException("event " + number + " is of template " + templateId
                    + ", which this release does not know: export with the release that wrote it");
        }
        if (isWanted(table)) {
            TableRows row = begin(table);
            event.wrap(buffer, offset);
            for (Cell cell : cells[templateId]) {
                cell.put(row, event);
            }
            row.end();
        }
    }

    @Override
    public void onCommit(FrameHeaderDecoder frame) {
        if (books != null) {
            books.onCommit(frame);
        }
        isAtCommit = true;
    }

    void commit(Checkpoint place) {
        batch.commit(new ExportCheckpoint(names.clusterId(), place, logPosition, engineTimeNs));
        committedSessionId = causeSessionId;
        committedClientSeq = causeClientSeq;
    }

    /** The books at the last place between transactions. */
    byte[] saveBooks() {
        return books.save(batch.checkpoint(), committedSessionId, committedClientSeq)
                .bytes();
    }

    void restore(SavedBooks saved) {
        Names known = books.restore(saved);
        if (names.clusterId() == 0) {
            names.add(known);
        }
        seq = saved.at().lastSeq();
        logPosition = saved.at().logPosition();
        engineTimeNs = saved.at().engineTimeNs();
        causeSessionId = saved.causeSessionId();
        causeClientSeq = saved.causeClientSeq();
    }

    long booksSeq() {
        return books == null ? 0 : books.seq();
    }

    ExportTable tableOf(int templateId) {
        return tables[templateId];
    }

    boolean isWanted(ExportTable table) {
        return batch.rows(table) != null
                && (engineTimeNs >= fromNs && logPosition >= fromPosition || ExportTable.REFERENCE.contains(table));
    }

    TableRows begin(ExportTable table) {
        return batch.rows(table)
                .begin()
                .number(seq)
                .number(logPosition)
                .number(engineTimeNs)
                .number(causeSessionId)
                .number(causeClientSeq);
    }
}
