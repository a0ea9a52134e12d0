package org.tallystick.flow.paper;

import static org.tallystick.codecs.clearing.Contract.MILLION;

import java.math.BigDecimal;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.tallystick.flow.Instruments;

/**
 * What each paper account starts with, and its fees and margins. These are for a flow without assets, whose
 * instruments become futures in the one asset of the cash. A flow with assets keeps its own parameters. An {@link
 * IllegalArgumentException} says which figure is out of range.
 *
 * <pre>{@code
 * PaperMoney.of("USD", new BigDecimal("10000")).fees(200, 500).margin(100_000, 50_000)
 * }</pre>
 *
 * @param cash by the symbol of the asset
 * @param makerFeePpm parts per million of a trade's value, negative for a rebate
 * @param takerFeePpm 0 to 1,000,000
 * @param initialPpm the share of a position's value that it needs to be opened
 * @param maintenancePpm the share below which it is liquidated
 */
public record PaperMoney(
        Map<String, BigDecimal> cash, int makerFeePpm, int takerFeePpm, int initialPpm, int maintenancePpm) {

    public PaperMoney {
        cash = Collections.unmodifiableSortedMap(new TreeMap<>(cash));
        cash.forEach((asset, amount) -> {
            check(Instruments.isSymbol(asset), "'" + asset + "' is not a symbol of an asset");
            check(amount.signum() > 0, "the cash in " + asset + " must be positive, not " + amount);
        });
        check(!cash.isEmpty(), "a paper account needs cash");
        check(takerFeePpm >= 0 && takerFeePpm <= MILLION, "the taker fee must be 0 to 1000000 ppm, not " + takerFeePpm);
        check(
                makerFeePpm >= -takerFeePpm && makerFeePpm <= takerFeePpm,
                "the maker fee must be " + -takerFeePpm + " to " + takerFeePpm + " ppm, within the taker fee, not "
                        + makerFeePpm);
        check(
                initialPpm > 1 && initialPpm <= MILLION,
                "the initial margin must be 2 to 1000000 ppm, not " + initialPpm);
        check(
                maintenancePpm > 0 && maintenancePpm < initialPpm,
                "the maintenance margin must be 1 to " + (initialPpm - 1) + " ppm, below the initial margin, not "
                        + maintenancePpm);
    }

    /** Cash without fees and without leverage: the initial margin is 100%, the maintenance margin 50%. */
    public static PaperMoney of(String asset, BigDecimal amount) {
        return new PaperMoney(Map.of(asset, amount), 0, 0, MILLION, MILLION / 2);
    }

    /** The same with cash in a further asset of the flow. */
    public PaperMoney and(String asset, BigDecimal amount) {
        Map<String, BigDecimal> all = new TreeMap<>(cash);
        check(all.put(asset, amount) == null, "the cash in " + asset + " is stated twice");
        return new PaperMoney(all, makerFeePpm, takerFeePpm, initialPpm, maintenancePpm);
    }

    public PaperMoney fees(int makerPpm, int takerPpm) {
        return new PaperMoney(cash, makerPpm, takerPpm, initialPpm, maintenancePpm);
    }

    public PaperMoney margin(int initial, int maintenance) {
        return new PaperMoney(cash, makerFeePpm, takerFeePpm, initial, maintenance);
    }

    boolean hasTerms() {
        return !equals(fees(0, 0).margin(MILLION, MILLION / 2));
    }

    static void check(boolean isRight, String problem) {
        if (!isRight) {
            throw new IllegalArgumentException(problem);
        }
    }
}
