package org.tallystick.gateway.fix.dialog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.gateway.fix.RawFixClient.field;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.gateway.fix.FixFixture;
import org.tallystick.gateway.fix.FixGateway;

/** Refunds, debts, funding and lasting stops. The firm has 100 USD, and is long 5 of a perpetual at 100. */
@Tag("slow")
class FixSettlementTest extends FixDialogs {
    private static final String POSITIONS = "710=p|724=0|453=1|448=me|447=D|452=1|1=*|581=1|55=$S|715=20270101|60=$T";

    private FixGateway withoutFeed;

    @Override
    FixFixture newVenue() {
        FixFixture fixture = new FixFixture();
        withoutFeed = fixture.start();
        return fixture.startFeed();
    }

    @BeforeEach
    void openPositions() throws IOException {
        openPerpetual();
        deposit(otherName, "USD", 1000);
    }

    private void set(String message, String field, long value) {
        commandForInstrument(OperatorCommand.of(message).set(field, value));
    }

    private void index(int price) {
        venue.setUp(market -> market.treasury().index(symbol, BigDecimal.valueOf(price)));
    }

    private static String statusOf(String fill) {
        return "11=NONE|55=$S|54=2|790=s|37=" + field(fill, 37);
    }

    @Test
    void theStatusOfALiquidationHasTheChargeAfterItsOwnRefund() throws IOException {
        other.place("bid", 1, 5, "83");
        mark(84);
        String first = firm.expect("150=F|32=5|31=84|137=20.00|494=charge before refund");
        deposit(firmName, "USD", 40);
        other.order("11=again|54=2|38=5|40=2|44=84")
                .order("11=bid2|54=1|38=5|40=2|44=77")
                .rest();
        firm.place("again", 1, 5, "84");
        firm.expect("150=F");
        mark(77);
        String second = firm.expect("150=F|32=5|31=77|137=15.00");

        try (FixPeer drop = connect(firmName + ".drop");
                FixPeer plain = FixPeer.of(venue.client(firmName + ".plain").logOn(withoutFeed), symbol)) {
            for (FixPeer each : List.of(firm, drop, plain)) {
                // Closing cost 5.00, and the fee is 0.5% of 420.
                each.send("H", statusOf(first))
                        .expect("150=I|17=0|39=2|790=s|14=5|!32|137=7.10|494=charge after refund");
                each.send("H", statusOf(second)).expect("150=I|137=1.93");
            }
        }
        other.rest();
        other.send("H", statusOf(first)).expect("150=I|39=8|58=UNKNOWN_ORDER*");
        firm.send("H", statusOf(first) + "000").expect("150=I|39=8|58=UNKNOWN_ORDER*");
        firm.send("AN", POSITIONS).expect("35=AO");
        firm.expect("35=AP|704=0|58=currency=USD balance=15.97 available=15.97 debt=0.00");
    }

    @Test
    void aPositionReportStatesADebt() throws IOException {
        String hedge = "H" + symbol;
        venue.definePerpetual(hedge);
        other.order("11=h|54=1|38=2|40=2|44=100|55=" + hedge).rest();
        firm.order("11=h|54=2|38=2|40=2|44=100|55=" + hedge).rest();

        mark(70);

        firm.expect("150=F|32=5|31=70|!136|!494");
        firm.send("AN", POSITIONS).expect("35=AO");
        firm.expect("35=AP|58=currency=USD balance=10.00 available=-10.00 debt=60.00");
    }

    @Test
    void theMarkPriceCarriesTheNextFunding() throws IOException {
        String request = "264=1|267=1|269=6|146=1|55=$S|";
        index(100);
        other.send("V", request + "262=a|263=1").expect("35=W|269=6|270=100|!58");

        LocalDate before = LocalDate.now(ZoneOffset.UTC);
        set("FundingTermsRequest", "fundingIntervalMs", Duration.ofDays(1).toMillis());
        String flat = field(other.expect("35=X|279=1|269=6|270=100|58=nextFundingRate=0 nextFundingTime=*"), 58);
        assertTrue(
                before.datesUntil(LocalDate.now(ZoneOffset.UTC).plusDays(1))
                        .map(day -> DateTimeFormatter.BASIC_ISO_DATE.format(day.plusDays(1)))
                        .anyMatch(day -> flat.endsWith("=" + day + "-00:00:00.000")),
                flat);

        index(101);
        other.expect("35=X|279=1|269=6|270=101|58=nextFundingRate=0 nextFundingTime=*");
        mark(100);
        String discount = field(other.expect("35=X|279=1|269=6|270=100|58=nextFundingRate=-0.0*"), 58);
        assertEquals(discount, field(other.send("V", request + "262=b|263=0").expect("35=W|269=6"), 58));

        set("FinalPriceRequest", "price", 100);
        assertTrue(List.of(other.read(), other.read()).stream()
                .anyMatch(each -> "X".equals(field(each, 35)) && field(each, 58) == null));
    }

    @Test
    void aStopWaitsAtABand() throws IOException {
        index(100);
        commandForInstrument(OperatorCommand.of("ProtectionRequest").set("dynamicBand", "2"));
        other.place("far", 1, 5, "90");
        firm.order("11=stop|54=2|38=5|40=3|99=98|18=E|35005=Y").expect("150=0");

        mark(98);
        firm.expect("150=D|58=TRIGGERED*");
        firm.expect("150=D|58=ACTIVATED*");
        firm.expect("150=D|11=stop|378=8|39=0|151=5|636=N|58=PRICE_BAND*");
        firm.send("H", "11=stop|55=$S|54=2").expect("150=I|39=0|636=N");

        other.place("near", 1, 5, "98");
        assertEquals(List.of("98"), fillPrices());
    }

    private List<String> fillPrices() throws IOException {
        return firm.rest().stream()
                .filter(each -> "F".equals(field(each, 150)))
                .map(each -> field(each, 31))
                .toList();
    }

    @Test
    void aNewTickRestatesStopsAndSparesAPartner() throws IOException {
        try (FixPeer drop = connect(firmName + ".drop", "35004=Y")) {
            firm.send(
                    "E",
                    "66=p|394=3|68=2|73=2|11=profit|67=1|18=E|55=$S|54=2|38=5|40=2|44=111"
                            + "|11=loss|67=2|18=E|55=$S|54=2|38=5|40=4|44=87|99=93");
            firm.order("11=trail|54=2|38=5|40=P|18=a E|211=7").rest();
            drop.expect("150=0|11=profit");
            drop.expect("150=0|11=loss|5703=*");
            drop.expect("150=0|11=trail|211=7|99=93");

            set("AmendRequest", "tickSize", 5);

            for (FixPeer each : List.of(firm, drop)) {
                each.expect("150=4|11=profit|58=AMENDED*");
                each.expect("150=D|11=loss|378=3|44=90|99=90|636=N|!5703|58=AMENDED*");
                each.expect("150=D|11=trail|378=3|211=2|836=2|99=90|58=AMENDED*");
            }
        }
        firm.replace("11=less|41=trail|54=2|38=4|40=P|18=a E|211=10").expect("150=5|38=4");
    }

    @Test
    void aReduceOnlyMarketOrderClosesInAnAuction() throws IOException {
        venue.setUp(market -> market.phase(symbol, TradingPhase.CLOSING_AUCTION));
        firm.order("11=open|54=1|38=1|40=1").expect("150=8");
        firm.order("11=close|54=2|38=5|40=1|18=E").expect("150=0|636=Y|!44");
        other.place("bid", 1, 5, "99");

        venue.setUp(market -> market.uncross(symbol));

        firm.expect("150=D|11=close|44=99|58=ACTIVATED*");
        firm.expect("150=F|11=close|39=2|32=5|31=99");
    }
}
