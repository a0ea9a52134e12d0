package org.tallystick.gateway.fix.dialog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.gateway.fix.RawFixClient.field;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.client.calendar.CalendarMessage;
import org.tallystick.client.calendar.TradingCalendar;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.TradingPhase;

/** Every order type, and every kind of message that the gateway sends. {@link QuickFixCppTest} runs the same. */
@Tag("slow")
class FirmDialogsTest extends FixDialogs {
    private static final String POSITIONS = "710=p|724=0|453=1|448=ME|447=D|452=1|581=1|715=20270104|60=$T|1=";

    @Test
    void tradesLimitAndMarketOrdersOfEachTimeInForce() throws IOException {
        other.place("ask", 2, 12, "100");

        firm.order("11=day|21=1|54=1|38=2|40=2|44=100.5|15=USD|58=a note");
        firm.expect("35=8|150=0|39=0|11=day|1=main|55=$S|54=1|38=2|40=2|44=100.50|59=0|151=2|14=0|6=0|!41");
        firm.expect("150=F|39=2|11=day|32=2|31=100.00|151=0|14=2|851=2|!136");
        other.expect("150=F|39=1|11=ask|32=2|151=10|851=1");
        firm.order("11=market|54=1|38=1|40=1").expect("150=0|40=1|!44");
        firm.expect("150=F|39=2|31=100.00");
        firm.order("11=protected|54=1|38=1|40=1|44=99").expect("150=0|44=99.00");
        firm.expect("150=4|39=4|11=protected|58=MARKET_REMAINDER*");
        firm.order("11=fok|54=1|38=10|40=2|44=100|59=4").expect("150=0|59=4");
        firm.expect("150=4|14=0|151=0|58=FOK_NOT_FILLABLE*");
        firm.order("11=aon|54=1|38=10|40=2|44=100|59=3|18=G").expect("150=0|59=4");
        firm.expect("150=4|58=FOK_NOT_FILLABLE*");
        firm.order("11=min|54=1|38=20|40=2|44=100|59=3|110=10").expect("150=0|59=3|110=10");
        firm.expect("150=4|58=MIN_QTY_NOT_FILLABLE*");
        firm.order("11=post|54=1|38=1|40=2|44=100|18=6").expect("150=8|39=8|18=6|58=WOULD_TRADE*");
        firm.order("11=mtl|54=1|38=10|40=K").expect("150=0|40=K");
        firm.expect("150=F|39=1|32=9|151=1|44=100.00");
        firm.order("11=ioc|54=5|38=1|40=2|44=101|59=3").expect("150=0|54=5");
        firm.expect("150=4|58=IOC_REMAINDER*");
        firm.order("11=gtc|54=2|38=9|40=2|44=101|59=1|111=3|18=6 1").expect("150=0|59=1|111=3|18=6");
        other.rest();
        other.place("bid", 1, 3, "101");
        firm.expect("150=F|39=1|11=gtc|32=3|151=6");
        firm.expect("150=D|39=1|11=gtc|378=8|58=REFRESHED*");
        firm.order("11=gtd|54=1|38=1|40=2|44=90|59=6|126=22000101-10:00:00")
                .expect("150=0|59=6|126=22000101-10:00:00.000");
        firm.order("11=date|54=1|38=1|40=2|44=90|59=6|432=22000101").expect("150=0|126=22000102-00:00:00.000");
        venue.setUp(market -> market.phase(symbol, TradingPhase.CLOSED));
        firm.expect("150=C|39=C|11=mtl|14=9|151=0");
        firm.order("11=late|54=1|38=1|40=2|44=90").expect("150=8|103=2|58=NOT_ALLOWED_IN_PHASE*");
        firm.expectNoMore();
    }

    @Test
    void tradesStopsAndOrdersIfTouched() throws IOException {
        tradeAt("100");
        other.place("bid", 1, 50, "90");
        other.place("ask", 2, 50, "110");
        List<String> orders = List.of(
                "54=1|40=3|99=101.00",
                "54=1|40=4|99=102.00|44=110.00",
                "54=2|40=J|99=103.00|44=90.00",
                "54=1|40=J|99=97.00|44=110.00");
        List<String> elections = List.of("101", "102", "103", "97");
        for (int i = 0; i < orders.size(); i++) {
            tradeAt("100");
            firm.order("11=stop" + i + "|38=1|" + orders.get(i)).expect("150=0|636=N|" + orders.get(i));
            tradeAt(elections.get(i));
            expectElectionAndFill("stop" + i);
        }
        tradeAt("100");
        firm.order("11=offset|54=1|38=1|40=J|99=95|211=0.5").expect("150=0|40=J|99=95.00|44=95.50");
        firm.order("11=points|54=1|38=1|40=3|18=a|211=2000|836=1").expect("150=0|40=P|18=a|211=2000|836=1|99=120.00");
        firm.order("11=trail|54=2|38=1|40=P|18=a|211=-1.5").expect("150=0|40=P|18=a|211=150|836=2|99=98.50");
        tradeAt("101");
        firm.expect("150=D|11=trail|378=3|99=99.50|58=TRAILED*");
        firm.cancel("41=offset|11=c1|54=1").expect("150=4|41=offset");
        firm.cancel("41=points|11=c2|54=1").expect("150=4|41=points");
        tradeAt("99");
        expectElectionAndFill("trail");
        firm.expectNoMore();
    }

    private void expectElectionAndFill(String clOrdId) throws IOException {
        firm.expect("150=D|39=0|378=8|636=Y|58=TRIGGERED*|11=" + clOrdId);
        firm.expect("150=D|39=0|378=8|58=ACTIVATED*|11=" + clOrdId);
        firm.expect("150=F|39=2|32=1|11=" + clOrdId);
    }

    @Test
    void tradesPeggedOrders() throws IOException {
        other.place("bid", 1, 5, "98");
        other.place("ask", 2, 5, "102");

        firm.order("11=primary|54=1|38=1|40=P|18=R|211=0.01|835=0").expect("150=0|40=P|18=R|839=98.01|211=1|836=2|!44");
        firm.order("11=mid|54=1|38=1|40=P|18=M|44=100.25").expect("150=0|18=M|839=100.00|44=100.25");
        firm.order("11=market|54=1|38=1|40=P|18=P|211=-100|836=2").expect("150=0|18=P|839=101.00");
        other.place("better", 1, 5, "99");
        firm.expect("150=D|378=3|11=primary|839=99.01");
        firm.expect("150=D|378=3|11=mid|839=100.25");
        firm.replace("41=mid|11=mid2|54=1|38=1|40=P|18=M|44=100.10")
                .expect("150=5|41=mid|11=mid2|839=100.10|44=100.10");
        other.place("hit", 2, 3, "99.01");
        firm.expect("150=F|11=market|31=101.00");
        firm.expect("150=F|11=mid2|31=100.10");
        firm.expect("150=F|11=primary|31=99.01");
        firm.expectNoMore();
    }

    @Test
    void tradesInAuctions() throws IOException {
        tradeAt("100");
        firm.order("11=open|54=1|38=1|40=2|44=100|59=2").expect("150=0|59=2|636=N");
        firm.order("11=moc|54=1|38=1|40=5").expect("150=0|40=1|59=7");
        firm.order("11=loc|54=1|38=1|40=B|44=100").expect("150=0|40=2|59=7");
        firm.order("11=close|54=1|38=1|40=2|44=90|59=7").expect("150=0|59=7");
        firm.replace("41=loc|11=loc2|54=1|38=1|40=B|44=101|59=0").expect("150=5|44=101.00|59=7");

        venue.setUp(market -> market.phase(symbol, TradingPhase.OPENING_AUCTION));
        firm.expect("150=D|11=open|636=Y");
        other.place("ask", 2, 3, "100");
        venue.setUp(market -> market.uncross(symbol)
                .phase(symbol, TradingPhase.CLOSING_AUCTION)
                .uncross(symbol));

        firm.expect("150=F|11=open|31=100.00|!851");
        for (String clOrdId : List.of("moc", "loc2", "close")) {
            firm.expect("150=D|58=ACTIVATED*|11=" + clOrdId);
        }
        firm.expect("150=F|39=2|11=moc");
        firm.expect("150=F|39=2|11=loc2");
        firm.expect("150=4|11=close|58=AUCTION_REMAINDER*");
    }

    @Test
    void tradesPairsAndBrackets() throws IOException {
        String profit = "67=2|55=$S|54=2|38=5|40=2|44=110";
        String stop = "67=3|55=$S|54=2|38=5|40=3|99=90";
        firm.send("E", "66=pair|394=3|68=2|73=2|11=p1|" + profit + "|11=p2|" + stop);
        firm.expect("150=0|66=pair|11=p1|44=110.00|!5703|!1385");
        firm.expect("150=0|66=pair|11=p2|99=90.00");
        other.place("b1", 1, 5, "110");
        firm.expect("150=F|39=2|11=p1");
        firm.expect("150=4|11=p2|58=OCO*|!41");

        firm.send(
                "E",
                "66=bracket|394=3|68=3|73=3|11=in|67=1|55=$S|54=1|38=5|40=2|44=100|11=up|" + profit + "|11=down|"
                        + stop);
        firm.expect("150=0|66=bracket|11=in");
        firm.expect("150=0|66=bracket|11=up|636=N");
        firm.expect("150=0|66=bracket|11=down|636=N");
        other.order("11=s1|54=2|38=5|40=1");
        firm.expect("150=F|39=2|11=in");
        firm.expect("150=D|11=up|58=ENTRY_FILLED*");
        firm.expect("150=D|11=down|58=ENTRY_FILLED*");
        firm.expect("150=D|11=up|58=ACTIVATED*");
        other.order("11=b2|54=1|38=5|40=1");
        firm.expect("150=F|39=2|11=up|31=110.00");
        firm.expect("150=4|11=down|58=OCO*");

        firm.send("E", "66=bad|394=3|68=2|73=2|11=x1|" + profit + "|11=x2|67=2|55=$S|54=2|38=5|40=3");
        firm.expect("150=8|66=bad|11=x1|58=LINKED_ORDER_REJECTED*");
        firm.expect("150=8|66=bad|11=x2|58=STOP_PRICE_MISSING*");
        firm.send("E", "66=one|394=3|68=1|73=1|11=x3|" + profit).expect("35=j|372=E|379=one|58=BAD_GROUP*");
        firm.expectNoMore();
    }

    @Test
    void quotes() throws IOException {
        String entry = "|296=1|302=1|304=1|295=1|299=e|55=$S|";
        firm.send("i", "117=q1" + entry + "132=99|133=101|134=5|135=6").expect("35=b|117=q1|297=0|1=main|!300");
        other.place("lift", 1, 2, "101");
        String fill = firm.expect("35=8|150=F|39=1|55=$S|54=2|38=6|32=2|31=101.00");
        firm.cancel("11=c1|54=2|41=" + field(fill, 11)).expect("150=4|11=c1|37=" + field(fill, 37));
        firm.send("i", "117=q2|293=3|294=4" + entry + "132=98|133=102").expect("35=b|117=q2|297=0");
        firm.send("AF", "584=m|585=7").expect("150=I|54=1|38=3|44=98.00|911=2");
        firm.expect("150=I|54=2|38=4|44=102.00");
        firm.send("Z", "117=z1|298=1|295=1|55=$S").expect("35=b|117=z1|297=1");
        firm.send("AF", "584=m|585=7").expect("150=I|911=0");

        firm.send("i", "117=q3" + entry + "132=101|133=99|134=5|135=6").expect("35=b|117=q3|297=5|300=7");
        firm.send("i", "117=q4" + entry + "132=-1|133=101|134=5|135=6")
                .expect("297=0|300=8|58=$S bid PRICE_NOT_POSITIVE");
        firm.send("i", "117=q5" + entry.replace("$S", "NOPE") + "132=1|134=5").expect("35=b|117=q5|297=5|300=1");
        firm.send("i", "117=q6" + entry + "132=1|134=5|62=$T").expect("35=b|117=q6|297=5|58=UNSUPPORTED*");
        firm.send("i", "117=q7" + entry + "132=1|134=5").expect("35=b|117=q7|297=0");
        firm.send("Z", "117=z2|298=4").expect("35=b|117=z2|297=4|1=main");
        firm.send("Z", "117=z3|298=4").expect("35=b|117=z3|297=4|!1");
        firm.expectNoMore();
    }

    @Test
    void cancelsReplacesAndAsks() throws IOException {
        String orderId = field(firm.place("a", 1, 10, "100"), 37);
        firm.replace("41=a|11=b|54=1|38=8|40=2|44=101").expect("150=5|39=0|11=b|41=a|38=8|44=101.00|37=" + orderId);
        other.place("s", 2, 3, "101");
        firm.expect("150=F|39=1|11=b|151=5");
        firm.replace("41=b|11=c|54=1|38=8|40=2|44=-1")
                .expect("35=9|11=c|41=b|39=1|434=2|102=99|58=PRICE_NOT_POSITIVE*|37=" + orderId);
        firm.replace("41=b|11=d|54=2|38=8|40=2|44=101")
                .expect("35=9|11=d|41=b|39=1|434=2|58=FIELD_NOT_ALLOWED*|37=" + orderId);
        firm.send("H", "11=b|790=s1|55=$S|54=1").expect("35=8|150=I|17=0|39=1|11=b|790=s1|14=3|151=5");
        firm.cancel("41=b|11=e|54=1|38=8").expect("150=4|39=4|11=e|41=b|14=3|151=0|37=" + orderId);
        firm.cancel("41=b|11=f|54=1").expect("35=9|11=f|41=b|39=4|434=1|102=0|37=" + orderId);
        firm.cancel("41=never|11=g|54=1").expect("35=9|11=g|41=never|39=8|102=1|37=NONE");
        for (String clOrdId : List.of("a", "b", "e")) {
            firm.send("H", "790=s2|55=$S|54=1|11=" + clOrdId).expect("150=I|39=4|790=s2|14=3|151=0|37=" + orderId);
        }
        firm.send("H", "11=never|790=s3|55=$S|54=1").expect("150=I|39=8|11=never|790=s3|103=5|37=NONE");
        firm.order("11=h|55=NOPE|54=1|38=1|40=2|44=1").expect("150=8|39=8|11=h|55=NOPE|103=1|37=NONE");

        firm.place("buy", 1, 1, "90");
        firm.place("sell", 2, 1, "110");
        firm.send("AF", "584=m1|585=1|55=$S").expect("150=I|11=buy|584=m1|911=2|912=N");
        firm.expect("150=I|11=sell|584=m1|911=2|912=Y");
        firm.send("q", "11=m2|530=1|55=$S|54=2|60=$T").expect("150=4|11=sell|58=MASS_CANCEL*");
        firm.expect("35=r|11=m2|530=1|531=1|533=1|55=$S|54=2");
        firm.send("q", "11=m3|530=7|55=ANY|60=$T").expect("150=4|11=buy");
        firm.expect("35=r|11=m3|530=7|531=7|533=1");
        firm.send("q", "11=m4|530=1|55=NOPE|60=$T").expect("35=r|11=m4|531=0|532=1");
        firm.send("q", "11=m5|530=3|60=$T").expect("35=r|11=m5|530=3|531=0|532=0");
        firm.send("AF", "584=m6|585=7").expect("150=I|584=m6|911=0|912=Y|37=NONE");
        firm.send("AF", "584=m7|585=8").expect("35=j|372=AF|379=m7|58=UNSUPPORTED*");
        firm.send("S", "117=q|55=$S").expect("35=j|372=S|380=3");
        firm.expectNoMore();
    }

    @Test
    void endsAnOrderWithTheLocalCloseOfItsExpireDate() throws IOException {
        ZoneId zone = ZoneId.of("Pacific/Auckland");
        TradingCalendar calendar = TradingCalendar.parse(
                "auckland", "zone: " + zone + "\nweekdays: Mon-Sun\nahead: 2 weeks\nday:\n10:00-17:00 continuous");
        LocalDate date = LocalDate.now(zone).plusDays(3);
        asOperator(client -> {
            for (CalendarMessage each : calendar.messages(Instant.now().plus(Duration.ofDays(1)))) {
                client.request(() -> client.session().calendar(each.calendar(), each.fromTimeNs(), each.steps()));
            }
            return null;
        });
        commandForInstrument(OperatorCommand.of("ScheduleRequest").set("calendar", "auckland"));
        commandForInstrument(OperatorCommand.of("TradingPhaseRequest").set("phase", "continuous"));
        String order = "|54=1|38=1|40=2|44=90|59=6|432=";
        String close = DateTimeFormatter.ofPattern("yyyyMMdd-HH:mm:ss.SSS")
                .format(date.atTime(17, 0).atZone(zone).withZoneSameInstant(ZoneOffset.UTC));
        String dated = order + DateTimeFormatter.BASIC_ISO_DATE.format(date);

        firm.order("11=early" + order + "21000101").expect("150=8|58=BAD_VALUE: ExpireDate(432): the time zone*");
        asOperator(client -> client.request(() -> client.session().command(calendar.zoneCommand("auckland"))));
        firm.order("11=date" + dated).expect("150=0|126=" + close);
        firm.replace("11=same|41=date" + dated).expect("150=5");
        firm.order("11=late" + order + "22000101").expect("150=0|126=22000101-11:00:00.000");
    }

    @Test
    void seesFeesBustsAndPositions() throws IOException {
        String spot = symbol + "/USD";
        venue.setUp(market -> market.instrument(
                spot,
                ClearingTerms.spot(
                        market.asset("COIN", 0).id(), market.asset("USD", 2).id(), 1_000, 2_500)));
        deposit(firmName, "USD", 1000);
        deposit(otherName, "COIN", 4);
        firm.send("AN", POSITIONS + "main").expect("35=AO|710=p|728=2|727=0");
        other.order("11=ask|54=2|38=4|40=2|44=100|55=" + spot).expect("150=0");

        firm.order("11=much|54=1|38=40|40=2|44=100|55=" + spot).expect("150=8|103=3|58=INSUFFICIENT_FUNDS*");
        firm.order("11=bid|54=1|38=4|40=2|44=100|55=" + spot).expect("150=0");
        String spotFill = firm.expect("150=F|136=1|137=1.00|138=USD|139=4");
        other.expect("150=F|136=1|137=0.40|138=USD|139=4");
        firm.send("x", "320=l|559=0|55=" + spot).expect("35=y|146=1|15=USD");
        other.place("b", 1, 7, "10");
        firm.place("s", 2, 7, "10");
        String fill = firm.expect("150=F");
        firm.send("AN", POSITIONS + "*").expect("35=AO|728=0|729=0|727=2");
        assertEquals(
                2,
                firm.rest().stream()
                        .filter(message -> message.contains("|35=AP|"))
                        .count());
        firm.send("AN", POSITIONS + "main|55=$S").expect("35=AO|727=1");
        firm.expect("35=AP|710=p|1=main|55=$S|704=0|705=7|730=10.00|708=70.00|715=20270104|448=" + firmName);
        firm.send("AN", POSITIONS + "nope").expect("35=j|372=AN|379=p|380=1");

        commandForInstrument(OperatorCommand.of("TradeBustRequest").set("tradeId", Long.parseLong(field(fill, 527))));

        firm.expect("150=H|39=2|11=s|54=2|32=7|31=10.00|!136|19=" + field(fill, 17) + "|37=" + field(fill, 37));
        firm.send("AN", POSITIONS + "main|55=" + spot).expect("35=AO|727=1");
        firm.expect("35=AP|704=4|705=0");

        commandForInstrument(
                spot, OperatorCommand.of("TradeBustRequest").set("tradeId", Long.parseLong(field(spotFill, 527))));
        firm.expect("150=H|11=bid|136=1|137=1.00|138=USD|139=4");
    }

    @Test
    void reducesAPositionInAFuture() throws IOException {
        String future = "|55=" + symbol + "F";
        venue.setUp(market -> market.instrument(
                        symbol + "F",
                        ClearingTerms.derivative(
                                ClearingKind.FUTURE,
                                market.asset("EUR", 2).id(),
                                0,
                                0,
                                List.of(new ClearingTerms.Tier(0, 100_000, 50_000))))
                .treasury()
                .mark(symbol + "F", BigDecimal.TEN));
        deposit(firmName, "EUR", 1000);
        deposit(otherName, "EUR", 1000);
        other.order("11=ask|54=2|38=3|40=2|44=10" + future)
                .order("11=bid|54=1|38=9|40=2|44=9.9" + future)
                .rest();
        firm.order("11=in|54=1|38=3|40=1" + future).expect("150=0");
        firm.expect("150=F|39=2");

        firm.order("11=out|54=2|38=9|40=1|18=E" + future).expect("150=0|18=E");

        firm.expect("150=F|32=3|31=9.90|151=0");
        firm.order("11=more|54=2|38=1|40=1|18=E" + future).expect("150=8|58=NOT_REDUCING*");
    }

    @Test
    void readsReferenceAndMarketData() throws IOException {
        firm.send("x", "320=l1|559=0|55=$S")
                .expect("35=y|320=l1|560=0|393=1|893=Y|146=1|55=$S|561=1|562=1|58=tick=0.01 *|!969");
        firm.send("x", "320=l2|559=4").expect("35=y|320=l2|560=0|55=ABC|55=$S");
        firm.send("x", "320=l3|559=0|55=NOPE").expect("35=y|560=2");
        firm.send("x", "320=l4|559=1").expect("35=y|560=1");
        firm.send("e", "324=s1|55=$S|263=1").expect("35=f|324=s1|55=$S|326=17|625=CONTINUOUS");
        firm.send("e", "324=s2|55=NOPE|263=0").expect("35=j|372=e|379=s2|380=2");
        String all = "|264=0|267=3|269=0|269=1|269=2|146=1|55=";
        firm.send("V", "262=v0|263=0" + all + "NOPE").expect("35=Y|262=v0|281=0");
        firm.send("V", "262=v1|263=1|265=1" + all + "$S").expect("35=W|262=v1|55=$S|268=0");
        firm.send("V", "262=v1|263=1|265=1" + all + "$S").expect("35=Y|262=v1|281=1");

        other.order("11=iceberg|54=1|38=50|111=5|40=2|44=99");
        firm.expect("35=X|262=v1|268=1|279=0|269=0|55=$S|270=99.00|271=5|346=1");
        other.order("11=sell|54=2|38=2|40=2|44=99|5701=1");
        String trade = firm.expect("35=X|268=2|279=0|269=2|271=2|279=1|269=0|271=3");
        firm.send("V", "262=v2|263=0" + all + "$S");
        String snapshot = firm.expect("35=W|262=v2|268=2");
        assertTrue(snapshot.contains("|269=0|270=99.00|271=3|346=1|269=2|270=99.00|271=2|272="), snapshot);
        commandForInstrument(OperatorCommand.of("TradeBustRequest").set("tradeId", Long.parseLong(field(trade, 278))));
        firm.expect("35=X|268=1|279=2|269=2|278=" + field(trade, 278));
        other.cancel("41=iceberg|11=c|54=1");
        firm.expect("35=X|268=1|279=2|269=0|270=99.00");

        firm.send("V", "262=v1|263=2" + all + "$S").expectNoMore();
        other.order("11=unseen|54=1|38=1|40=2|44=99").rest();
        venue.setUp(market -> market.phase(symbol, TradingPhase.HALTED));
        firm.expect("35=f|324=s1|326=2|625=HALTED|325=Y|31=99.00");
        firm.expectNoMore();
    }
}
