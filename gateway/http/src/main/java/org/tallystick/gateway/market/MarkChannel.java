package org.tallystick.gateway.market;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.TableRows;
import org.tallystick.codecs.types.MarkKind;
import org.tallystick.gateway.http.ApiText;

/** Mark, index, funding and pool of a derivative. Every message has all of them. */
final class MarkChannel implements Channel {
    /** The rows are null before the first. */
    record State(Asset asset, EventRow mark, EventRow funding, long index, long pool) {
        long price() {
            return mark == null ? TableRows.ABSENT : mark.number("price");
        }

        ObjectNode json() {
            ObjectNode json = Sparse.object();
            if (!asset.isDerivative()) {
                return json;
            }
            String kind = mark == null ? null : mark.text("kind");
            json.put("mark", asset.price(price()))
                    .put("markKind", kind)
                    .put("markTime", mark == null ? null : ApiText.time(mark.timeNs()))
                    .put("index", asset.price(index))
                    .put("pool", asset.currency().amount(pool))
                    .put("expired", MarkKind.FINAL.name().equals(kind));
            return funding == null ? json : json.set("funding", asset.mark(funding));
        }
    }

    final Span marks = new Span();
    final Span fundings = new Span();

    private final Asset asset;
    private EventRow mark;
    private EventRow funding;
    private long index = TableRows.ABSENT;
    private long pool;
    private long changedSeq;

    MarkChannel(Asset asset) {
        this.asset = asset;
    }

    void onMark(EventRow row) {
        mark = row;
        changedSeq = row.seq();
        marks.add(changedSeq);
        if (MarkKind.FUNDING.name().equals(row.text("kind"))) {
            funding = row;
            fundings.add(changedSeq);
        }
    }

    void onIndex(EventRow row) {
        index = row.number("price");
        changedSeq = row.seq();
    }

    /** Takes the pool at the end of a transaction. */
    void onPool(long balance, long eventSeq) {
        pool = balance;
        changedSeq = eventSeq;
    }

    State state() {
        return new State(asset, mark, funding, index, pool);
    }

    @Override
    public long seq() {
        return changedSeq;
    }

    @Override
    public long update(ObjectNode message, long afterSeq) {
        message.setAll(state().json());
        return changedSeq;
    }

    void save(Capture out) {
        out.one(mark, Format.ROW).one(funding, Format.ROW).numbers(index, pool, changedSeq);
        marks.save(out);
        fundings.save(out);
    }

    void load(StateInput in) {
        mark = in.one(Format.ROW);
        funding = in.one(Format.ROW);
        index = in.number();
        pool = in.number();
        changedSeq = in.number();
        marks.load(in);
        fundings.load(in);
    }
}
