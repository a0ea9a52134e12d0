package org.tallystick.perf;

import exchange.core2.core.common.CoreSymbolSpecification;
import exchange.core2.core.common.SymbolType;
import exchange.core2.core.common.config.LoggingConfiguration;
import exchange.core2.core.orderbook.OrderBookDirectImpl;
import exchange.core2.core.processors.MatchingEngineRouter;
import exchange.core2.core.processors.RiskEngine;
import exchange.core2.core.processors.journaling.DummySerializationProcessor;
import net.openhft.chronicle.bytes.WriteBytesMarshallable;

/**
 * Lists currency pairs with fees in exchange-core. Its own command for that needs Chronicle's serialization, which does not
 * run on JDK 17 without opening the JDK's internals. A request for a snapshot hands each engine to this class, in the
 * engine's own thread. It then makes the calls that the command would make.
 */
final class PipelineListing extends DummySerializationProcessor {
    static final int BASE = 1;
    static final int QUOTE = 2;

    /** For each unit of quantity. With a higher fee, a sell order at the lowest price would be rejected. */
    private static final long FEE = 1;

    private final int instruments;

    PipelineListing(int instruments) {
        super();
        this.instruments = instruments;
    }

    @Override
    public boolean storeData(
            long snapshotId,
            long seq,
            long timestampNs,
            SerializedModuleType type,
            int instanceId,
            WriteBytesMarshallable engine) {
        for (int id = 1; id <= instruments; id++) {
            CoreSymbolSpecification pair = CoreSymbolSpecification.builder()
                    .symbolId(id)
                    .type(SymbolType.CURRENCY_EXCHANGE_PAIR)
                    .baseCurrency(BASE)
                    .quoteCurrency(QUOTE)
                    .baseScaleK(1)
                    .quoteScaleK(1)
                    .makerFee(FEE)
                    .takerFee(FEE)
                    .build();
            if (engine instanceof RiskEngine risk) {
                risk.getSymbolSpecificationProvider().addSymbol(pair);
            } else if (engine instanceof MatchingEngineRouter matching) {
                matching.getOrderBooks()
                        .put(
                                id,
                                new OrderBookDirectImpl(
                                        pair,
                                        matching.getObjectsPool(),
                                        matching.getEventsHelper(),
                                        LoggingConfiguration.DEFAULT));
            }
        }
        return true;
    }
}
