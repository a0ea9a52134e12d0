package org.tallystick.node.counters;

import io.aeron.AeronCounters;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.status.CountersReader;

/** The counters of a node and those of Aeron beside them, read once, by any thread and process. */
public final class CounterValues {
    private static final int MAX_RECORDINGS = 64;

    private final Map<NodeCounter, Long> values = new EnumMap<>(NodeCounter.class);
    private final Map<Integer, Long> rejects = new TreeMap<>();
    private final Map<Integer, Long> aeron = new TreeMap<>();
    private final List<Recording> recordings = new ArrayList<>();
    private final Map<NodeCounter, long[]> buckets = new EnumMap<>(NodeCounter.class);
    private final CountersReader counters;
    private final int memberId;

    /** A recording that the archive is making, and the position up to which it is. */
    public record Recording(long id, int streamId, long position) {}

    /** Of a node that does not tell: all is {@link NodeCounter#UNKNOWN}. */
    public static final CounterValues NONE = new CounterValues(null, 0);

    private CounterValues(CountersReader counters, int memberId) {
        this.counters = counters;
        this.memberId = memberId;
    }

    public static CounterValues read(CountersReader counters, int memberId) {
        CounterValues values = new CounterValues(counters, memberId);
        counters.forEach(values::onCounter);
        return values;
    }

    /** Value of a counter that there is one of; {@link NodeCounter#UNKNOWN} where the node does not tell. */
    public long get(NodeCounter counter) {
        return values.getOrDefault(counter, NodeCounter.UNKNOWN);
    }

    /** Rejects by the value of their reason in the schema; only those that occurred. */
    public Map<Integer, Long> rejects() {
        return Map.copyOf(rejects);
    }

    public long[] applyTimes() {
        return times(TimeMetric.APPLY);
    }

    /** The count of each bucket. */
    public long[] times(TimeMetric metric) {
        return Arrays.copyOf(buckets.getOrDefault(metric.buckets, new long[0]), TimeMetric.BUCKETS);
    }

    /** Value of a counter of Aeron of which a node has one; {@link NodeCounter#UNKNOWN} where it has none. */
    public long ofAeron(int typeId) {
        return aeron.getOrDefault(typeId, NodeCounter.UNKNOWN);
    }

    public long ofDriver(int counterId) {
        return counters.getCounterValue(counterId);
    }

    public List<Recording> recordings() {
        return List.copyOf(recordings);
    }

    private void onCounter(int counterId, int typeId, DirectBuffer key, String label) {
        long value = counters.getCounterValue(counterId);
        if (typeId == AeronCounters.ARCHIVE_RECORDING_POSITION_TYPE_ID) {
            addRecording(key.getLong(0), label, value);
        } else if (typeId >= AeronCounters.ARCHIVE_RECORDING_POSITION_TYPE_ID && typeId < NodeCounter.FIRST_TYPE_ID) {
            aeron.put(typeId, value);
        } else if (NodeCounter.of(typeId) != null && NodeCounter.memberId(key) == memberId) {
            add(NodeCounter.of(typeId), NodeCounter.detail(key), value);
        }
    }

    private void add(NodeCounter counter, int detail, long value) {
        if (counter == NodeCounter.REJECTS) {
            rejects.put(detail, value);
        } else if (counter.isOneOfMany()) {
            if (detail >= 0 && detail < TimeMetric.BUCKETS) {
                buckets.computeIfAbsent(counter, key -> new long[TimeMetric.BUCKETS])[detail] = value;
            }
        } else {
            values.put(counter, value);
        }
    }

    /** The stream is only in the label: name, recording, session, stream, channel. */
    private void addRecording(long recordingId, String label, long position) {
        String[] words = label.split(" ", 5);
        if (recordings.size() < MAX_RECORDINGS && words.length == 5 && words[3].matches("-?[0-9]{1,9}")) {
            recordings.add(new Recording(recordingId, Integer.parseInt(words[3]), position));
        }
    }
}
