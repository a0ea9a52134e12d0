package org.tallystick.flow.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.OrderRestatedDecoder;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.PegType;
import org.tallystick.codecs.types.RestateReason;
import org.tallystick.codecs.types.SelfTradePrevention;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.codecs.types.TrailUnit;
import org.tallystick.flow.Contingency;
import org.tallystick.flow.FlowAction;
import org.tallystick.flow.FlowColumn;
import org.tallystick.flow.FlowReader;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.Instruments;
import org.tallystick.flow.InstrumentsFile;
import org.tallystick.flow.NameTable;
import org.tallystick.flow.generate.FlowGenerator;
import org.tallystick.flow.generate.FlowProfile;
import org.tallystick.testing.Seeded;

/** Generated flows with every order type, in the engine and in the market that is rebuilt from its events. */
final class AllTypesFlowTest {
    private static final int SEEDS = Integer.getInteger("tallystick.seeds", 8);

    /** A seed keeps its rows, so the profile has nothing that came with version 3 of the rules or later. */
    private static final String NOT_GENERATED =
            "RESTARTED|VOLATILITY_AUCTION|REOPENING_AUCTION|ORO|BRACKET_ORO|OTO|OTHER_FILLED|POSITION_REDUCED|DEFERRED|PRICE_BAND|AMENDED";

    @TempDir
    private Path folder;

    @Test
    @Tag("slow")
    @Tag("smoke")
    void shouldHaveTheHashOfTheEngineInTheReplicaAfterEveryRow() {
        for (long seed : Seeded.seeds(SEEDS)) {
            FlowGenerator generator = new FlowGenerator(FlowProfile.ALL_TYPES, 1200, seed);
            FlowMarket market = new FlowMarket(
                    generator.instruments(), generator.accounts(), (seq, topic, id, buffer, offset, length) -> {});
            Random random = new Random(seed);
            FlowRow row = new FlowRow();
            FlowRow earlier = null;
            while (generator.next(row)) {
                FlowRow sent = row.clone();
                if (seed % 2 == 0) {
                    disturb(sent, earlier, random);
                }
                earlier = row.action == FlowAction.NEW && row.contingency == null ? row.clone() : earlier;
                market.run(sent);
                assertEquals(
                        market.session.engine().marketHash(),
                        market.replica().marketHash(),
                        "seed " + seed + ", row " + row.number);
            }
        }
    }

    /** Adds what the generator does not do: pairs of any two orders, and brackets with any entry. */
    private static void disturb(FlowRow row, FlowRow earlier, Random random) {
        if (row.action != FlowAction.NEW || earlier == null || earlier.instrument != row.instrument) {
            return;
        }
        FlowRow first = earlier.clone();
        first.clOrdId = Long.MAX_VALUE - row.number;
        first.clOrdText = "";
        if (row.position() == Contingency.BRACKET.rows) {
            first.side = row.linked.linked.side;
            first.qty = row.qty;
            row.linked.linked = first;
        } else if (row.contingency == null && random.nextBoolean()) {
            row.contingency = Contingency.OCO;
            row.linked = first;
        }
    }

    @Test
    void shouldUseEveryTypeAndMakeTheExchangeDoEverything() throws IOException {
        FlowGenerator generator = new FlowGenerator(FlowProfile.ALL_TYPES, 10_000, 1);
        Set<Object> seen = new HashSet<>();
        MessageHeaderDecoder header = new MessageHeaderDecoder();
        FlowMarket market = new FlowMarket(
                generator.instruments(), generator.accounts(), (seq, topic, id, buffer, offset, length) -> {
                    if (id == OrderRestatedDecoder.TEMPLATE_ID) {
                        seen.add(new OrderRestatedDecoder()
                                .wrapAndApplyHeader(buffer, offset, header)
                                .reason());
                    }
                });
        RunFixture fixture = new RunFixture(folder);
        generator.write(fixture.flow(), row -> {
            Collections.addAll(
                    seen,
                    row.action,
                    row.type,
                    row.tif,
                    row.phase,
                    PegType.get(valueOrNull(row, FlowColumn.PEG_TYPE)),
                    TrailUnit.get(valueOrNull(row, FlowColumn.TRAIL_UNIT)),
                    SelfTradePrevention.get(valueOrNull(row, FlowColumn.SELF_TRADE)),
                    row.contingency);
            market.run(row);
        });

        assertEquals(
                List.of(),
                Stream.<Object[]>of(
                                FlowAction.NAMED.toArray(),
                                OrdType.values(),
                                TimeInForce.values(),
                                TradingPhase.values(),
                                PegType.values(),
                                TrailUnit.values(),
                                SelfTradePrevention.values(),
                                Contingency.values(),
                                RestateReason.values())
                        .flatMap(Stream::of)
                        .filter(value -> !seen.contains(value)
                                && !value.toString().matches("NULL_VAL|SBE_UNKNOWN|" + NOT_GENERATED))
                        .toList());
        RunSummary ofTheFile = fixture.runEngine(0);
        assertEquals(market.replica().marketHash(), Long.parseUnsignedLong(ofTheFile.marketHash(), 16));
        assertTrue(ofTheFile.rejected() < 100, ofTheFile.rejectedByReason()::toString);
    }

    @Test
    void shouldMoveExpiryTimesWithALaterFlow() throws IOException {
        RunFixture fixture = new RunFixture(folder).files("""
            time_ns,action,symbol,cl_ord_id,side,type,tif,price,qty,expire_ns
            1000,PHASE,ABC,,,CONTINUOUS,,,,
            2000,NEW,ABC,1,B,,GTD,10.00,10,4000
            3000,NEW,ABC,2,B,,GTD,10.00,10,9223372036854775807
            4000,UNCROSS,ABC,,,,,,,
            """, RunFixture.INSTRUMENTS);
        Instruments instruments = InstrumentsFile.read(fixture.instruments());
        FlowMarket market =
                new FlowMarket(instruments, NameTable.ofAccounts(), (seq, topic, id, buffer, offset, length) -> {});
        RowSender later = new RowSender(
                market.session, new FlowNumbers(1, 0, null, new BitSet(), TimeUnit.DAYS.toNanos(1), 0, Map.of()));
        later.defineAccount(1, "");
        List<Long> open = new ArrayList<>();
        try (FlowReader reader = FlowReader.open(fixture.flow(), instruments)) {
            for (FlowRow row = new FlowRow(); reader.read(row); ) {
                later.trySend(row);
                open.add(market.replica().openOrders());
            }
        }
        assertEquals(List.of(0L, 1L, 2L, 1L), open);
    }

    private static short valueOrNull(FlowRow row, FlowColumn term) {
        return row.get(term) == FlowRow.ABSENT ? PegType.NULL_VAL.value() : (short) row.get(term);
    }
}
