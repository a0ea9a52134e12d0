package org.tallystick.client.clearing;

import java.io.DataOutput;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.agrona.collections.Long2LongHashMap;
import org.tallystick.codecs.clearing.ExactNumber;

/** The bytes of a {@link LedgerState}, without what the definitions say. Equal states give equal bytes. */
final class SavedLedger {
    private static final int NOBODY = -1;

    private SavedLedger() {}

    /** Of one participant it leaves out the others, and the exchange's own money. Participant 0 stands for all. */
    static void write(LedgerState state, DataOutput out, int participantId) throws IOException {
        boolean isWhole = participantId == 0;
        Predicate<Integer> isOwn = accountId -> isWhole || state.owners.get(accountId.intValue()) == participantId;
        out.writeBoolean(state.isComplete);
        writeMap(out, key -> isWhole, state.fees);
        writeMap(out, key -> isWhole, state.commonPools);
        Predicate<Long> isViewer = key -> isWhole || key == participantId;
        writeMap(out, isViewer, state.makerFeesPpm);
        writeMap(out, isViewer, state.takerFeesPpm, SavedSafeguards.write(state, isWhole, isOwn));
        List<Integer> accounts =
                state.accounts.keySet().stream().filter(isOwn).sorted().toList();
        out.writeInt(accounts.size());
        for (int accountId : accounts) {
            out.writeInt(accountId);
            writeMap(out, key -> true, state.accounts.get(accountId).amounts);
        }
        out.writeInt(state.instruments.size());
        for (int instrumentId : new TreeSet<>(state.instruments.keySet())) {
            ReplicaInstrument instrument = state.instruments.get(instrumentId);
            out.writeInt(instrumentId);
            out.writeLong(instrument.mark);
            out.writeLong(instrument.index);
            out.writeLong(isWhole ? instrument.pool : 0);
            out.writeBoolean(instrument.isExpired);
            List<Integer> holders = instrument.positions.keySet().stream()
                    .filter(isOwn)
                    .sorted()
                    .toList();
            out.writeInt(holders.size());
            for (int accountId : holders) {
                out.writeInt(accountId);
                writePosition(out, instrument.positions.get(accountId));
            }
        }
    }

    static void read(LedgerState state, ByteBuffer in) {
        state.clear();
        state.isComplete = in.get() != 0;
        readMaps(in, state.fees, state.commonPools, state.makerFeesPpm);
        LongStream safeguards = readTakerFees(in, state);
        for (int left = in.getInt(); left > 0; left--) {
            ReplicaAccount account = state.account(in.getInt());
            readMaps(in, account.amounts);
        }
        for (int left = in.getInt(); left > 0; left--) {
            ReplicaInstrument instrument = state.instruments.get(in.getInt());
            if (instrument == null) {
                throw new IllegalArgumentException("the saved ledger has an instrument that is not defined");
            }
            instrument.mark = in.getLong();
            instrument.index = in.getLong();
            instrument.pool = in.getLong();
            instrument.isExpired = in.get() != 0;
            for (int positions = in.getInt(); positions > 0; positions--) {
                readPosition(in, state, state.position(in.getInt(), instrument));
            }
        }
        SavedSafeguards.read(state, safeguards);
    }

    /** The format has no section for further numbers. They follow the taker rates as those of a participant that cannot exist. */
    private static void writeMap(DataOutput out, Predicate<Long> isWanted, Long2LongHashMap map, long... further)
            throws IOException {
        List<Long> keys = map.keySet().stream().filter(isWanted).sorted().toList();
        out.writeInt(keys.size() + further.length);
        for (long key : keys) {
            out.writeInt((int) key);
            out.writeLong(map.get(key));
        }
        for (long number : further) {
            out.writeInt(NOBODY);
            out.writeLong(number);
        }
    }

    private static LongStream readTakerFees(ByteBuffer in, LedgerState state) {
        LongStream.Builder further = LongStream.builder();
        for (int left = in.getInt(); left > 0; left--) {
            int key = in.getInt();
            if (key == NOBODY) {
                further.add(in.getLong());
            } else {
                state.takerFeesPpm.put(key, in.getLong());
            }
        }
        return further.build();
    }

    private static void writePosition(DataOutput out, ReplicaPosition position) throws IOException {
        for (ExactNumber number : List.of(position.lots, position.settledValue, position.cost)) {
            byte[] bytes = number.toBigInteger().toByteArray();
            out.writeByte(bytes.length);
            out.write(bytes);
        }
        List<ReplicaPosition.CountedOrder> orders = new ArrayList<>();
        for (ReplicaPosition.CountedOrder order = position.firstOrder; order != null; order = order.next) {
            orders.add(order);
        }
        orders.sort(Comparator.comparingLong(order -> order.orderId));
        out.writeInt(orders.size());
        for (ReplicaPosition.CountedOrder order : orders) {
            out.writeLong(order.orderId);
            out.writeBoolean(order.isBuy);
            out.writeLong(order.limitTicks);
            out.writeLong(order.lots);
        }
    }

    private static void readPosition(ByteBuffer in, LedgerState state, ReplicaPosition position) {
        for (ExactNumber number : List.of(position.lots, position.settledValue, position.cost)) {
            byte[] bytes = new byte[in.get()];
            in.get(bytes);
            number.set(new BigInteger(bytes));
        }
        position.joinOpenInterest();
        for (int left = in.getInt(); left > 0; left--) {
            state.count(position, in.getLong(), in.get() != 0, false, in.getLong(), in.getLong());
        }
    }

    private static void readMaps(ByteBuffer in, Long2LongHashMap... maps) {
        for (Long2LongHashMap map : maps) {
            for (int left = in.getInt(); left > 0; left--) {
                map.put(in.getInt(), in.getLong());
            }
        }
    }
}
