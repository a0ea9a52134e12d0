package org.tallystick.archive.source;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.CloseHelper;
import org.tallystick.client.access.ClientKey;
import org.tallystick.codecs.keys.SigningKey;
import org.tallystick.node.Member;
import org.tallystick.node.NodeConfig;
import org.tallystick.node.storage.Frames;
import org.tallystick.node.storage.LogsComparison;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.RecordsComparison;

/** The archives of those members of a cluster that respond. */
public final class MemberArchives implements AutoCloseable {
    private static final int NOBODY = -1;

    private final Map<Integer, NodeArchive> archives = new TreeMap<>();
    private final List<Integer> silent = new ArrayList<>();

    private MemberArchives() {}

    /** Connects to all members, with a key that may be null. Throws if one rejects the key. */
    public static MemberArchives of(List<Member> members, ClientKey key) {
        return connect(members, NOBODY, key);
    }

    /** Connects to the other members of a node, with the key of its settings. */
    public static MemberArchives ofPeers(NodeConfig node) {
        SigningKey key = node.access().nodeKey();
        return connect(node.members(), node.memberId(), key == null ? null : ClientKey.of(key));
    }

    private static MemberArchives connect(List<Member> members, int leftOut, ClientKey key) {
        MemberArchives all = new MemberArchives();
        try {
            for (int id = 0; id < members.size(); id++) {
                if (id != leftOut) {
                    all.connect(id, ArchiveAddress.of(members.get(id), key));
                }
            }
            return all;
        } catch (RuntimeException e) {
            all.close();
            throw e;
        }
    }

    private void connect(int id, ArchiveAddress address) {
        try {
            archives.put(id, NodeArchive.connect(address));
        } catch (NodeLostException e) {
            silent.add(id);
        }
    }

    /** In the order of the members' ids. */
    public List<NodeArchive> answering() {
        return List.copyOf(archives.values());
    }

    /** Compares the event streams of those that respond, as far as they were recorded when this began. */
    public RecordsComparison.Result compareEvents() {
        List<RecordsComparison.Source> sources = new ArrayList<>();
        archives.forEach((id, archive) -> {
            Recording events = archive.events();
            sources.add(new RecordsComparison.Source(
                    Path.of("node-" + id), events, events == null ? null : archive.frames(events)));
        });
        return RecordsComparison.compareSources(sources);
    }

    /** What is wrong in their committed logs. An archive ends its replay at a damaged frame. */
    public List<String> compareLogs() {
        Map<String, Frames> logs = new LinkedHashMap<>();
        try {
            archives.forEach((id, archive) -> {
                Recording log = archive.log();
                if (log != null) {
                    logs.put("node-" + id, archive.frames(log));
                }
            });
            return LogsComparison.compare(logs);
        } catch (NodeLostException e) {
            return List.of("a log cannot be read to its end: " + e.getMessage());
        }
    }

    /** Ids of the members that do not respond. */
    public List<Integer> silent() {
        return List.copyOf(silent);
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(archives.values());
    }
}
