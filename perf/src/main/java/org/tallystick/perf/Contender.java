package org.tallystick.perf;

import java.util.List;

/** What the benchmark of the engine compares. */
public enum Contender {
    MARKET("market", "our market"),
    ENGINE("engine", "the whole engine"),
    PEER("exchange-core", "exchange-core's book"),
    CLEARED_MARKET("cleared-market", "our market with cleared spot"),
    CLEARED_ENGINE("cleared-engine", "the whole engine with cleared spot"),
    MARKET_3("market-rules-3", "our market under version 3"),
    ENGINE_3("engine-rules-3", "the whole engine under version 3"),
    PERPETUAL_MARKET("market", "our market"),
    PERPETUAL_ENGINE("engine", "the whole engine"),
    MMP_ENGINE("mmp-engine", "the whole engine with market maker protection"),
    PLAIN_ENGINE("plain-engine", "the whole engine without limits");

    static final List<Contender> ALL = List.of(MARKET, ENGINE, PEER);

    /** Those that measure what clearing costs. */
    static final List<Contender> CLEARING = List.of(MARKET, CLEARED_MARKET, ENGINE, CLEARED_ENGINE);
    /** Those that measure what market maker protection costs. */
    static final List<Contender> MMP = List.of(MARKET, ENGINE, MMP_ENGINE, PEER);

    /** Those that measure what cover costs. */
    public static final List<Contender> PERPETUAL = List.of(MARKET_3, PERPETUAL_MARKET, ENGINE_3, PERPETUAL_ENGINE);
    /** Those that measure what the depth of a book costs. */
    static final List<Contender> BOOKS = List.of(MARKET, PEER);

    final String label;
    final String title;

    Contender(String label, String title) {
        this.label = label;
        this.title = title;
    }

    /** The one that its ratio is to. */
    public Contender base() {
        return switch (this) {
            case CLEARED_MARKET -> MARKET;
            case CLEARED_ENGINE, MMP_ENGINE -> ENGINE;
            case PERPETUAL_MARKET -> MARKET_3;
            case PERPETUAL_ENGINE -> ENGINE_3;
            default -> PEER;
        };
    }
}
