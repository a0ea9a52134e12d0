package org.tallystick.perf.cluster;

import java.io.IOException;
import java.time.Duration;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.perf.echo.EchoClient;
import org.tallystick.perf.echo.EchoSizes;
import org.tallystick.perf.mix.MixChoice;
import org.tallystick.perf.rig.Access;
import org.tallystick.perf.rig.Peer;
import org.tallystick.perf.rig.Round;

/** A participant that takes turns with others: an exchange or an echo, with its client. */
final class Entrant implements AutoCloseable {
    final String name;
    final Deployment deployment;
    private final MixChoice mix;
    private final int maxSessions;
    private final Connector connector;
    private final boolean hasBundles;
    private Market market;
    private Access access;
    private Peer peer;

    /** Connects a client that needs no {@link Market}. */
    @FunctionalInterface
    interface Connector {
        Peer connect(Access access) throws IOException;
    }

    private Entrant(
            String name,
            Deployment deployment,
            MixChoice mix,
            int maxSessions,
            Connector connector,
            boolean hasBundles) {
        this.hasBundles = hasBundles;
        this.name = name;
        this.deployment = deployment;
        this.mix = mix;
        this.maxSessions = maxSessions;
        this.connector = connector;
    }

    static Entrant exchange(String name, Deployment deployment, MixChoice mix, int maxSessions, boolean hasBundles) {
        return new Entrant(name, deployment, mix, maxSessions, null, hasBundles);
    }

    static Entrant echo(String name, Deployment deployment, EchoSizes sizes) {
        return of(name, deployment, access -> new EchoClient(access, sizes, Duration.ofSeconds(30)));
    }

    static Entrant of(String name, Deployment deployment, Connector connector) {
        return new Entrant(name, deployment, null, 0, connector, false);
    }

    private Peer connect(int sessions, boolean isNew) throws IOException {
        if (connector != null) {
            return connector.connect(access);
        }
        if (market == null || isNew) {
            closeMix();
            market = new Market(mix.create(), maxSessions);
            market.rulesVersion = NodeReadings.sharedRules(deployment);
        }
        ExchangeClient client = new ExchangeClient(access, market, sessions);
        client.bundles(hasBundles);
        return client;
    }

    private void closeMix() throws IOException {
        if (market != null) {
            market.mix.close();
        }
    }

    /** Begins a turn: wakes the nodes and connects a client with so many sessions. */
    Peer enter(int sessions) throws IOException {
        access = deployment.enter();
        peer = connect(sessions, deployment.isNew());
        return peer;
    }

    /** The client of the present turn. */
    Peer peer() {
        return peer;
    }

    /** The round with as many lanes as the client's answers need. */
    Round fit(Round round) {
        return peer instanceof CrowdClient ? round.lanes(CrowdClient.MOST_SPAN) : round;
    }

    /** Replaces the client within a turn. */
    void reconnect(int sessions) throws IOException {
        peer.close();
        peer = connect(sessions, false);
    }

    IdleStrategy idle() {
        return access.idle();
    }

    /** Ends a turn. */
    void leave() {
        CloseHelper.close(peer);
        peer = null;
        deployment.leave();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(peer, deployment, this::closeMix);
        peer = null;
    }
}
