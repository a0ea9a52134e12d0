package org.tallystick.engine.snapshot;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.NodePrincipal;
import org.tallystick.codecs.snapshot.DirectoryRecordDecoder;
import org.tallystick.codecs.snapshot.DirectoryRecordEncoder;
import org.tallystick.codecs.snapshot.FreezeRecordDecoder;
import org.tallystick.codecs.snapshot.FreezeRecordEncoder;
import org.tallystick.codecs.snapshot.IdRunRecordDecoder;
import org.tallystick.codecs.snapshot.IdRunRecordEncoder;
import org.tallystick.codecs.snapshot.MemoryRecordDecoder;
import org.tallystick.codecs.snapshot.MemoryRecordEncoder;
import org.tallystick.codecs.snapshot.MessageHeaderDecoder;
import org.tallystick.codecs.snapshot.MessageHeaderEncoder;
import org.tallystick.codecs.snapshot.TokenHorizonRecordDecoder;
import org.tallystick.codecs.snapshot.TokenHorizonRecordEncoder;
import org.tallystick.engine.Genesis;
import org.tallystick.engine.SnapshotSink;
import org.tallystick.engine.TradingVenue;
import org.tallystick.engine.index.IdRegistry;
import org.tallystick.engine.request.Owner;
import org.tallystick.engine.session.Connections;
import org.tallystick.engine.session.KeyRing;
import org.tallystick.engine.session.NodeMemory;

/** What changes to a venue leave behind: retired ids, revisions, token horizons, freezes, and the nodes' memory statements. */
final class ChangeRecords implements SnapshotPart {
    private static final int MAX_WORDS = MessageLimits.MAX_INSTRUMENTS / Long.SIZE + 1;

    private final TradingVenue venue;
    private final Connections connections;
    private final IdRegistry instruments;
    private final List<BitSet> idSets;
    private final MutableDirectBuffer buffer = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();

    ChangeRecords(TradingVenue venue, Connections connections) {
        this.venue = venue;
        this.connections = connections;
        instruments = venue.exchange().instruments().ids();
        idSets = List.of(
                instruments.retired(),
                venue.participants().ids().retired(),
                venue.accounts().ids().retired(),
                venue.participants().formerOperators());
    }

    @Override
    public void write(SnapshotSink sink) {
        for (int set = 0; set < idSets.size(); set++) {
            writeRuns(set, sink);
        }
        KeyRing keys = connections.keys();
        if (instruments.revision() + venue.ownerRevision() > 0
                || keys.lastId() != keys.count()
                || !keys.from(keys.count() + 1).isEmpty()) {
            SnapshotParts.emit(
                    new DirectoryRecordEncoder()
                            .wrapAndApplyHeader(buffer, 0, header)
                            .instrumentRevision(instruments.revision())
                            .ownerRevision(venue.ownerRevision())
                            .lastKeyId(keys.lastId())
                            .lastTokenChange(connections.tokens().lastChange()),
                    sink);
        }
        TokenHorizonRecordEncoder horizon = new TokenHorizonRecordEncoder().wrapAndApplyHeader(buffer, 0, header);
        connections
                .tokens()
                .horizons()
                .forEach((id, timeNs) ->
                        SnapshotParts.emit(horizon.created(timeNs).participantId(id), sink));
        FreezeRecordEncoder freeze = new FreezeRecordEncoder().wrapAndApplyHeader(buffer, 0, header);
        for (Owner owner : venue.exchange().blocks().freezes()) {
            SnapshotParts.emit(freeze.participantId(owner.participantId()).accountId(owner.accountId()), sink);
        }
        for (NodeMemory memory : connections.memories()) {
            MemoryRecordEncoder record = new MemoryRecordEncoder()
                    .wrapAndApplyHeader(buffer, 0, header)
                    .connectionId(memory.connectionId())
                    .memberCount(memory.memberCount());
            MemoryRecordEncoder.CapacitiesEncoder entries =
                    record.capacitiesCount(memory.fitting().size());
            memory.fitting().forEach(value -> entries.next().fitting(value));
            SnapshotParts.emit(record, sink);
        }
    }

    private void writeRuns(int set, SnapshotSink sink) {
        IdRunRecordEncoder run =
                new IdRunRecordEncoder().wrapAndApplyHeader(buffer, 0, header).idSet((short) set);
        long[] words = idSets.get(set).toLongArray();
        int first = 0;
        for (int end = 1; end <= words.length; end++) {
            if (end == words.length || words[end] != words[first]) {
                SnapshotParts.emit(run.bits(words[first]).firstWord(first).words(end - first), sink);
                first = end;
            }
        }
    }

    @Override
    public boolean read(int templateId, DirectBuffer from, int offset, int length) {
        MessageHeaderDecoder stated = new MessageHeaderDecoder();
        switch (templateId) {
            case IdRunRecordDecoder.TEMPLATE_ID ->
                read(new IdRunRecordDecoder().wrapAndApplyHeader(from, offset, stated));
            case DirectoryRecordDecoder.TEMPLATE_ID ->
                read(new DirectoryRecordDecoder().wrapAndApplyHeader(from, offset, stated));
            case TokenHorizonRecordDecoder.TEMPLATE_ID ->
                read(new TokenHorizonRecordDecoder().wrapAndApplyHeader(from, offset, stated));
            case FreezeRecordDecoder.TEMPLATE_ID ->
                read(new FreezeRecordDecoder().wrapAndApplyHeader(from, offset, stated));
            case MemoryRecordDecoder.TEMPLATE_ID ->
                read(new MemoryRecordDecoder().wrapAndApplyHeader(from, offset, stated));
            default -> {
                return false;
            }
        }
        return true;
    }

    private void read(IdRunRecordDecoder run) {
        require(
                run.idSet() < idSets.size()
                        && run.firstWord() >= 0
                        && run.words() > 0
                        && run.words() <= MAX_WORDS - run.firstWord(),
                "run of ids");
        for (int id = run.firstWord() * Long.SIZE; id < (run.firstWord() + run.words()) * Long.SIZE; id++) {
            idSets.get(run.idSet()).set(id, id > 0 && (run.bits() >>> id & 1) != 0);
        }
    }

    private void read(DirectoryRecordDecoder record) {
        require(
                record.lastKeyId() >= 0
                        && record.lastTokenChange() >= connections.tokens().lastChange(),
                "counter of keys or tokens");
        instruments.revise(record.instrumentRevision());
        venue.participants().ids().revise(record.ownerRevision());
        connections.keys().restoreLastId(record.lastKeyId());
        connections.tokens().restoreLastChange(record.lastTokenChange());
    }

    private void read(TokenHorizonRecordDecoder record) {
        require(
                record.participantId() == 0 || venue.participants().get(record.participantId()) != null,
                "token horizon");
        connections.tokens().horizons().put(record.participantId(), record.created());
    }

    private void read(FreezeRecordDecoder record) {
        require(venue.checkOwner(record.participantId(), record.accountId(), Owner.NO_ID) == null, "freeze");
        venue.exchange().blocks().freeze(new Owner(record.participantId(), record.accountId(), Owner.NO_ID), true);
    }

    private void read(MemoryRecordDecoder record) {
        List<Long> fitting = new ArrayList<>();
        record.capacities().forEach(entry -> fitting.add(entry.fitting()));
        require(
                connections.memberId(record.connectionId()) != NodePrincipal.NOT_A_NODE
                        && record.memberCount() <= MessageLimits.MAX_MEMBERS
                        && fitting.size() == Genesis.CAPACITIES.size(),
                "memory statement");
        connections.state(new NodeMemory(record.connectionId(), record.memberCount(), fitting));
    }

    private static void require(boolean condition, String what) {
        if (!condition) {
            throw new SnapshotException("bad " + what);
        }
    }
}
