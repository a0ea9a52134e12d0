package org.tallystick.simulation.checks;

import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.tallystick.archive.source.LogEntry;
import org.tallystick.codecs.events.ClockResetDecoder;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.IndexSetDecoder;
import org.tallystick.codecs.events.InstrumentDelistedDecoder;
import org.tallystick.codecs.events.MarkSetDecoder;
import org.tallystick.codecs.events.SettlementTermsSetDecoder;
import org.tallystick.codecs.events.SiteStateChangedDecoder;
import org.tallystick.codecs.types.MarkKind;
import org.tallystick.codecs.types.SiteState;
import org.tallystick.simulation.venue.Entry;
import org.tallystick.simulation.venue.Part;
import org.tallystick.simulation.venue.SavedShard;
import org.tallystick.simulation.venue.Shard;
import org.tallystick.simulation.venue.ShardListener;
import org.tallystick.simulation.venue.Venue;
import org.tallystick.simulation.venue.Violation;

/**
 * Works out from terms and times alone when funding is due, and checks that a shard's present history pays it once. One payment
 * makes up for all due times that have passed. A clock reset takes back those that only the wrong clock had reached.
 */
public final class FundingTimes implements Part {
    private static final String ONCE = "scheduled funding is paid once for each due time";
    private static final long NEVER = Long.MAX_VALUE;

    public FundingTimes(Venue venue) {
        venue.shards().forEach(shard -> shard.listen(new Watcher(venue, shard)));
    }

    /** Its {@code fault} is the last one since the previous payment, or empty. */
    private record Schedule(long intervalNs, boolean hasIndex, long sinceNs, String fault) {
        static final Schedule NONE = new Schedule(0, false, 0, "");

        long dueNs() {
            return intervalNs > 0 && hasIndex ? sinceNs - sinceNs % intervalNs + intervalNs : NEVER;
        }

        Schedule from(long timeNs, String newFault) {
            return new Schedule(intervalNs, hasIndex, timeNs, newFault);
        }
    }

    private static final class Watcher implements ShardListener {
        private final Venue venue;
        private final Shard shard;
        private Map<Integer, Schedule> schedules = new TreeMap<>();
        private Map<Integer, Schedule> atBackup = Map.of();

        /** Whether the present entry has paid funding or finished an opening, and so may have used up the work budget. */
        private boolean hasWorked;

        Watcher(Venue venue, Shard shard) {
            this.venue = venue;
            this.shard = shard;
        }

        private Schedule of(int id) {
            return schedules.getOrDefault(id, Schedule.NONE);
        }

        @Override
        public void onEvent(FrameHeaderDecoder header, int templateId, DirectBuffer buffer, int offset) {
            long nowNs = header.engineTime();
            switch (templateId) {
                case SettlementTermsSetDecoder.TEMPLATE_ID -> {
                    SettlementTermsSetDecoder terms = Shard.decode(new SettlementTermsSetDecoder(), buffer, offset);
                    int id = terms.instrumentId();
                    set(id, TimeUnit.MILLISECONDS.toNanos(terms.fundingIntervalMs()), of(id).hasIndex, nowNs);
                }
                case IndexSetDecoder.TEMPLATE_ID -> {
                    int id = Shard.decode(new IndexSetDecoder(), buffer, offset).instrumentId();
                    set(id, of(id).intervalNs, true, nowNs);
                }
                case MarkSetDecoder.TEMPLATE_ID -> onMark(Shard.decode(new MarkSetDecoder(), buffer, offset), nowNs);
                case InstrumentDelistedDecoder.TEMPLATE_ID ->
                    schedules.remove(Shard.decode(new InstrumentDelistedDecoder(), buffer, offset)
                            .instrumentId());
                case ClockResetDecoder.TEMPLATE_ID ->
                    schedules.replaceAll((id, each) -> each.from(nowNs, " after a clock reset"));
                case SiteStateChangedDecoder.TEMPLATE_ID -> {
                    hasWorked = true;
                }
                default -> {
                    // Nothing else may move a due time.
                }
            }
        }

        private void set(int id, long intervalNs, boolean hasIndex, long nowNs) {
            if (intervalNs != of(id).intervalNs || hasIndex != of(id).hasIndex) {
                schedules.put(id, new Schedule(intervalNs, hasIndex, nowNs, ""));
            }
        }

        private void onMark(MarkSetDecoder mark, long nowNs) {
            int id = mark.instrumentId();
            long paidNs = mark.scheduledTime();
            if (mark.markKind() == MarkKind.FINAL) {
                schedules.remove(id);
            } else if (paidNs != MarkSetDecoder.scheduledTimeNullValue()) {
                require(paidNs == of(id).dueNs(), id, "paid for", paidNs);
                require(paidNs <= nowNs && !isMoneyHeld(), id, "paid too early, at", nowNs);
                venue.counts().outcome("scheduled funding" + of(id).fault);
                schedules.put(id, of(id).from(nowNs, ""));
                hasWorked = true;
            }
        }

        private boolean isMoneyHeld() {
            return shard.exchange().blocks().isMoneyHeld() || shard.site() != SiteState.OPEN;
        }

        @Override
        public void onApplied(Entry entry) {
            if (entry.kind() == LogEntry.Kind.TIMER && !hasWorked && !schedules.isEmpty() && !isMoneyHeld()) {
                long nowNs = shard.engine().engineTimeNs();
                schedules.forEach((id, each) -> require(
                        each.dueNs() > nowNs
                                || shard.exchange().instruments().get(id).hasDueOrders(),
                        id,
                        "unpaid at",
                        nowNs));
            } else if (entry.kind() == LogEntry.Kind.NEW_TERM) {
                // An election also follows each restart and restore, which say more.
                schedules.replaceAll(
                        (id, each) -> each.fault.isEmpty() ? each.from(each.sinceNs, " after a failover") : each);
            }
            hasWorked = false;
        }

        @Override
        public void onRestart() {
            schedules.replaceAll((id, each) -> each.from(each.sinceNs, " after a restart"));
        }

        @Override
        public void onBackup(SavedShard backup) {
            atBackup = Map.copyOf(schedules);
        }

        @Override
        public void onRestore(SavedShard backup) {
            schedules = new TreeMap<>(atBackup);
            schedules.replaceAll((id, each) -> each.from(each.sinceNs, " after a restore"));
        }

        private void require(boolean holds, int id, String what, long timeNs) {
            Violation.require(
                    holds,
                    ONCE,
                    () -> "instrument %d on %s is due at %s, and was %s %s"
                            .formatted(
                                    id,
                                    shard,
                                    Instant.EPOCH.plusNanos(of(id).dueNs()),
                                    what,
                                    Instant.EPOCH.plusNanos(timeNs)));
        }
    }
}
