package org.tallystick.archive.replay;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.clearing.SettlementTerms;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.Names;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.ledger.Asset;
import org.tallystick.engine.ledger.Balance;
import org.tallystick.engine.ledger.ClearedInstrument;
import org.tallystick.engine.ledger.Ledger;
import org.tallystick.engine.ledger.Position;
import org.tallystick.engine.ledger.PriceGuard;
import org.tallystick.engine.request.NewOrder;

/** What an engine's ledger holds, as text with the decimals of the definitions. */
public record MoneyText(Names names) {
    public String amount(int assetId, long units) {
        return names.asset(assetId).quantity(units);
    }

    private String amount(int assetId, ExactNumber units) {
        return new BigDecimal(units.toBigInteger(), names.asset(assetId).qtyDecimals()).toPlainString();
    }

    /** The money of a trader's account, with any debt. */
    public String of(Ledger ledger, Balance balance) {
        int asset = balance.assetId();
        long debt = ledger.debts().of(ledger.assets().get(asset), balance.accountId());
        return amount(asset, balance.cash() + balance.hold()) + " hold=" + amount(asset, balance.hold()) + " margin="
                + amount(asset, balance.margin(new ExactNumber())) + " available="
                + amount(asset, balance.available(new ExactNumber()))
                + (debt == 0 ? "" : " debt=" + amount(asset, debt));
    }

    /** The liquidation account has neither margin nor liquidation price. */
    public String of(ClearedInstrument instrument, Position position) {
        Contract.Units units = instrument.contract().units();
        BigInteger quantity =
                new ExactNumber().set(position.lots()).multiply(units.lotSize()).toBigInteger();
        String text = new BigDecimal(quantity, units.qtyDecimals()).toPlainString() + " unsettled="
                + amount(
                        instrument.id(),
                        instrument.value(position, new ExactNumber()).subtract(position.settledValue()));
        if (position.accountId() == Contract.HOUSE) {
            return text;
        }
        long liquidation = instrument.liquidationPrice(position);
        return text + " maintenance=" + amount(instrument.id(), position.maintenance())
                + (liquidation == Orders.NO_PRICE
                        ? ""
                        : " liquidation=" + names.instrument(instrument.id()).price(liquidation));
    }

    /** The line of a balance, with its asset and account. */
    public String line(Ledger ledger, Balance balance) {
        return names.symbol(balance.assetId()) + " of " + names.ownedAccount(balance.accountId()) + ": "
                + of(ledger, balance);
    }

    /** The line of a position, with its instrument and account. */
    public String line(ClearedInstrument instrument, Position position) {
        return "position of " + names.ownedAccount(position.accountId()) + " in " + names.symbol(instrument.id()) + ": "
                + of(instrument, position);
    }

    /** The lines of all balances and positions of some accounts. */
    public List<String> lines(Ledger ledger, IntPredicate isWanted) {
        List<String> lines = new ArrayList<>();
        for (Asset asset : ledger.assets().values()) {
            for (Balance each = asset.balances().after(0);
                    each != null;
                    each = asset.balances().after(each.accountId())) {
                if (isWanted.test(each.accountId())) {
                    lines.add(line(ledger, each));
                }
            }
        }
        for (ClearedInstrument instrument : ledger.instruments().values()) {
            Position first = instrument.isDerivative() ? instrument.positions().after(0) : null;
            for (Position each = first;
                    each != null;
                    each = instrument.positions().after(each.accountId())) {
                if (!each.isFlat() && isWanted.test(each.accountId())) {
                    lines.add(line(instrument, each));
                }
            }
        }
        return lines;
    }

    /** Mark price, insurance fund and safeguards of a derivative. */
    public String of(ClearedInstrument instrument) {
        String mark = instrument.hasMark() ? price(instrument, instrument.prices().mark) : "none";
        PriceGuard guard = instrument.guard();
        long budget = instrument.budget().amount;
        return "mark=" + mark + " pool="
                + amount(instrument.id(), instrument.pool().cash())
                + (guard.hasAnchor() ? anchor(instrument) : "")
                + (guard.maxAgeMs == ClearingTerms.ABSENT ? "" : " max_price_age_ms=" + guard.maxAgeMs)
                + (guard.maxJump == NewOrder.ABSENT
                        ? ""
                        : " max_jump=" + DecimalText.toShortString(guard.maxJump, FieldKind.DECIMALS) + "%")
                + (guard.isHolding() ? " held=" + price(instrument, guard.held) : "")
                + (budget == 0 ? "" : " budget=" + amount(instrument.id(), budget))
                + (guard.isStale() && !instrument.prices().isExpired ? " STALE" : "");
    }

    private String anchor(ClearedInstrument instrument) {
        long anchor = instrument.guard().anchor;
        return " anchor=" + price(instrument, anchor)
                + (instrument.isProtected()
                        ? " band="
                                + names.instrument(instrument.id())
                                        .price(instrument.contract().band(anchor)
                                                * instrument.contract().units().tickSize())
                        : " UNPROTECTED");
    }

    /** Liquidation range and margin tiers of a derivative. */
    public String margins(ClearedInstrument instrument) {
        ClearingTerms terms = instrument.contract().terms();
        return (terms.houseRangePpm() == ClearingTerms.ABSENT ? "" : "house_range_ppm=" + terms.houseRangePpm() + " ")
                + terms.tiers().stream()
                        .map(tier -> "from=" + amount(instrument.id(), tier.fromValue()) + " initial_ppm="
                                + tier.initialPpm() + " maintenance_ppm=" + tier.maintenancePpm())
                        .collect(Collectors.joining(", "));
    }

    /** Liquidation fee, funding terms and basis of a derivative; empty if it has none. */
    public String settlementTerms(ClearedInstrument instrument) {
        SettlementTerms terms = instrument.settlementTerms();
        return (term("liquidation_fee_ppm", terms.liquidationFeePpm())
                        + term("funding_period_ms", terms.fundingPeriodMs())
                        + term("funding_interval_ms", terms.fundingIntervalMs())
                        + term("basis_ppm", terms.basisPpm()))
                .strip();
    }

    private static String term(String name, int value) {
        return value == ClearingTerms.ABSENT ? "" : " " + name + "=" + value;
    }

    private String price(ClearedInstrument instrument, long ticks) {
        return names.instrument(instrument.id()).price(instrument.price(ticks));
    }
}
