package org.tallystick.flow.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.flow.imports.crypto.CryptoFormat;
import org.tallystick.flow.imports.crypto.CryptoImporter;
import org.tallystick.flow.imports.internal.ContractKind;

final class ContractKindTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            INVERSE, '', BTC-PERPETUAL XBTUSD XBTH25 ETHUSDM22_ETH BTCUSD_PERP bnbusd_250328 BTC-USD-SWAP ETH-USD-250328
            INVERSE, '', BTC_CQ PI_XBTUSD FI_ETHUSD_250328 XBTUSDM XBTMH25 BTCUSD_DMCBL BTCUSDH25 BTCUSD@bybit
            LINEAR,  '', BTCUSD BTC-USD BTC-28MAR25 BTCUSDT_250328 BTCBUSD_210129 PF_XBTUSD FF_XBTUSD_250328 XBT/USD ESH24
            LINEAR,  '', BTC-USDT-SWAP BTC-USD_UM-SWAP BTC-USD-SWAP-LIN BTCUSD-PERP BTC-PERP BTC-USD-250328-50000-C
            INVERSE, deribit, BTC-28MAR25 ETH-7MAR25 BTC-FS-28MAR25_PERP
            LINEAR,  deribit, BTC_USDC-PERPETUAL BTC_USDC BTC-28MAR25-50000-C
            QUANTO,  bitmex, ETHUSD ETHUSDH25 USDCHF
            LINEAR,  bitmex, XBTUSDT XBTUSDTH25 XBT_USDT ETHH25
            INVERSE, bybit, BTCUSD ETHUSDH25
            LINEAR,  bybit, BTCUSDT BTCPERP BTC-28MAR25 BTCUSD@bitstamp
            INVERSE, huobi-dm-swap, BTC-USD
            INVERSE, huobi-dm, LTC_NW BTC200925
            LINEAR,  huobi-dm-linear-swap, BTC-USDT
            INVERSE, gate-io-futures, BTC_USD
            QUANTO,  gate-io-futures, ETH_USD
            LINEAR,  gate-io-futures, BTC_USDT
            INVERSE, kucoin-futures, DOTUSDM
            LINEAR,  kucoin-futures, XBTUSDTM XBTUSDCM
            INVERSE, bitget-futures, ETHUSD
            INVERSE, phemex, BTCUSD cETHUSD
            LINEAR,  phemex, uBTCUSD ETHUSD COMPUSD sBTCUSDT
            """)
    void shouldKnowAContractByVenueAndSymbol(ContractKind kind, String venue, String symbols) {
        for (String symbol : symbols.split(" ")) {
            assertEquals(kind, ContractKind.of(venue, symbol), symbol);
        }
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            true,  '', BTC-USDT-SWAP eth-usdc-swap BTC-USDT-250328 BTC-USD_UM-SWAP BTC-USD-250328-50000-C
            true,  '', XBTUSDTM ETHUSDCM XBTUSDT XBTUSDTH25 BTC_USDT@gate-io-futures
            false, '', BTCUSDT BTC-USDT BTC_USDT BTC-USD-SWAP BTC-USD-250328 XBTUSD XBTUSDM BTCUSDT_250328 ESH24
            true,  okex-futures, ETH-USD_UM_XPERP-310404
            false, okex-swap, BTC-USD-SWAP BTCUSDT@bybit
            false, okex, BTC-USDT
            false, okex-spreads, BTC-USDT_BTC-USDT-SWAP
            true,  gate-io-futures, BTC_USDT
            false, gate-io-futures, BTC_USD ETH_USD
            false, gate-io, BTC_USDT
            true,  kucoin-futures, SOLUSDTM
            false, kucoin, BTC-USDT
            true,  huobi-dm-linear-swap, BTC-USDT BTC-USDT-211231
            false, huobi-dm-swap, BTC-USD
            true,  mexc-futures, BTC_USDT
            false, mexc, BTCUSDT
            true,  bitmex, ETHUSDT ETHH25
            false, bitmex, XBTUSD ETHUSD XBT_USDT
            true,  delta, BTCUSDT C-BTC-30000-280723
            false, delta, BTCUSD BTC_USDT
            true,  phemex, uBTCUSD ETHUSD
            false, phemex, BTCUSD BTCUSDT sBTCUSDT
            true,  bitnomial, BUIH23 PBUCZ50
            false, binance-futures, BTCUSDT 1000PEPEUSDT
            false, bybit, BTCUSDT BTCPERP BTC-28MAR25
            false, deribit, BTC_USDC-PERPETUAL BTC-28MAR25-50000-C
            false, cryptofacilities, PF_XBTUSD
            false, kraken, XBTUSDT
            false, bitget-futures, BTCUSDT BTCUSDT_UMCBL
            false, hyperliquid, BTC
            false, dydx-v4, BTC-USD
            """)
    void shouldKnowWhereQuantitiesAreContracts(boolean isNeeded, String venue, String symbols) {
        for (String symbol : symbols.split(" ")) {
            assertEquals(isNeeded, ContractKind.needsMultiplier(venue, symbol), symbol);
        }
    }

    @Test
    void shouldImportAnInverseContractWithAWarning(@TempDir Path folder) throws IOException {
        String log = "{'e':'depthUpdate','E':1704067200000,'s':'BTCUSD_PERP','u':1,'b':[['1','1']],'a':[]}\n";

        Imported imported =
                Imported.of(folder, log, file -> new CryptoImporter(CryptoFormat.BINANCE, file, null, Set.of(), null));

        List<String> remarks = imported.summary().counts().remarks;
        assertTrue(remarks.toString().contains("warning: BTCUSD_PERP: inverse contract"), remarks::toString);
    }
}
