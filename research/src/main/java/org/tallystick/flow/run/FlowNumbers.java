package org.tallystick.flow.run;

import java.util.BitSet;
import java.util.Map;

/** The numbers and times that a flow has behind those of others; null ids of instruments stand for 1, 2 and so on. */
record FlowNumbers(
        int participantId,
        int accountsBefore,
        int[] instrumentIds,
        BitSet idsBefore,
        long timeShiftNs,
        long tradesBefore,
        Map<String, Integer> participantsBefore) {
    /** Those of the first flow of an exchange. */
    static final FlowNumbers FIRST = new FlowNumbers(1, 0, null, new BitSet(), 0, 0, Map.of());

    /** The name of a later flow's participant. */
    static String nameOf(int participantId) {
        return FlowGenesis.OPERATOR + "-" + participantId;
    }

    int instrumentId(int index) {
        return instrumentIds == null ? index + 1 : instrumentIds[index];
    }

    /** Whether an instrument of the flow is still to be defined. */
    boolean isNew(int index) {
        return !idsBefore.get(instrumentId(index));
    }
}
