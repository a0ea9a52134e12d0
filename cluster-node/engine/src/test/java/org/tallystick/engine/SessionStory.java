package org.tallystick.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.engine.EngineFixture.Sender;
import org.tallystick.engine.session.Participant;
import org.tallystick.engine.session.Session;
import org.tallystick.engine.session.Sessions;

/** An exchange with the traders ALICE and BOB and the gateway HUB, for tests of sessions and quotas. */
final class SessionStory {
    static final int ALICE = 2;
    static final int BOB = 3;
    static final int HUB = 4;

    /** The participants from this id on, called FIRM5 and so on, are those that HUB represents. */
    static final int FIRST_FIRM = 5;

    final EngineScenario scenario = new EngineScenario(ClockMode.LOG);
    final EngineFixture log = scenario.log;
    private long lastConnectionId = EngineFixture.CONNECTION;
    private long lastAttachId = 1;

    /** Each participant has the account of its own number. */
    SessionStory(int rulesVersion, Consumer<EngineFixture> bounds) {
        log.rulesVersion = rulesVersion;
        bounds.accept(log);
        log.open();
        log.participant(ALICE, "ALICE", Participant.TRADER).account(ALICE, ALICE, "");
        log.participant(BOB, "BOB", Participant.TRADER).account(BOB, BOB, "");
        int[] firms = IntStream.range(FIRST_FIRM, FIRST_FIRM + 4).toArray();
        Arrays.stream(firms).forEach(id -> log.participant(id, "FIRM" + id, Participant.TRADER));
        log.participant(HUB, "HUB", Participant.GATEWAY, firms);
        scenario.events();
    }

    long connect(String principal) {
        log.connect(++lastConnectionId, principal);
        scenario.apply();
        return lastConnectionId;
    }

    Sessions sessions() {
        return scenario.apply().engine.venue().sessions();
    }

    /** Negotiates new sessions until one is rejected, and returns how many there were. */
    int fill(long connectionId, String participant) {
        int before = sessions().count();
        int opened = 0;
        do {
            log.negotiate(connectionId, ++lastAttachId, 1, participant, "s" + opened++);
        } while (sessions().count() == before + opened);
        List<String> events = scenario.events();
        assertEquals("AttachRefused BOUND_REACHED", events.get(events.size() - 1));
        return opened - 1;
    }

    /** Attaches a session on a new connection; its messages follow. */
    Sender attach(String participant, String name) {
        long connectionId = connect(participant);
        log.negotiate(connectionId, ++lastAttachId, 1, participant, name);
        int participantId =
                scenario.engine.venue().participants().byName(participant).id();
        Session session = sessions().all().stream()
                .filter(each ->
                        each.participantId() == participantId && each.name().equals(name))
                .findFirst()
                .orElseThrow();
        Sender sender = new Sender(connectionId, session.id(), 1);
        sender.clientSeq = session.nextClientSeq() - 1;
        log.as(sender).establish(connectionId, lastAttachId, 1, 1);
        scenario.events();
        return sender;
    }

    /** A session that has lost its connection. */
    Sender left(String participant, String name) {
        Sender sender = attach(participant, name);
        log.disconnect(sender.connectionId);
        scenario.events();
        return sender;
    }

    /** The operator sends a command. */
    void operate(OperatorCommand command) {
        log.as(log.operator).command(command);
    }

    /** The events of a removal. */
    List<String> remove(Sender by, int participantId, int sessionId) {
        scenario.events();
        log.as(by).removeSession(participantId, sessionId);
        return scenario.events();
    }

    /** An engine from a snapshot of now, which goes the same way through what follows. */
    void assertSameAfterSnapshot(Runnable following) {
        EngineOutput copy = scenario.apply().output.restored(3);
        int cut = log.log.size();
        following.run();
        log.log.subList(cut, log.log.size()).forEach(input -> input.apply(copy.engine));
        assertEquals(scenario.stateHash(), copy.engine.stateHash());
    }
}
