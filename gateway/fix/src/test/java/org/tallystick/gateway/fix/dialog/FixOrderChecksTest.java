package org.tallystick.gateway.fix.dialog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.gateway.fix.RawFixClient.field;

import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.gateway.fix.RawFixClient;

/** What the gateway makes of odd, bad and forbidden requests. */
class FixOrderChecksTest extends FixDialogs {
    private static final String BUY = "54=1|38=1|40=2|44=1";

    /** Each line has the fields of a request, and those of its response. */
    private void answers(String type, String before, String lines) throws IOException {
        int count = 0;
        for (String line : lines.lines().toList()) {
            String[] sides = line.split(" +-> ");
            String id = "11=" + type + count++;
            String instrument = sides[0].startsWith("55=") ? "" : "|55=$S";
            firm.send(type, id + instrument + "|60=$T|" + before + sides[0])
                    .expect(sides[1] + (sides[1].contains("35=3") ? "" : "|" + id));
        }
        firm.expectNoMore();
    }

    @Test
    void refusesTagsThatMeanAnotherOrder() throws IOException {
        venue.definePerpetual("XBT-PERP", firmName);
        venue.setUp(market -> market.instrument("EUR/USD").instrument("ESH7"));
        String refused = """
                $S 167=OPT 167=WAR 167=REPO 65=WI 461=OCXXXX 461=RWXXXX 200=203003 541=20300315 201=0 202=50 223=5
                $S 48=ABC|22=5 48=XYZ|22=8 48=ABC 63=6 63=7 64=22000101 423=1 423=9 236=5 121=Y 775=1 232=1|233=MINQTY 849=5
                $S 432=22000101|59=1 432=22000101|59=6|126=21000101-00:00:00 120=JPY|15=USD
                EUR/USD 15=JPY 15=USD 120=JPY 167=CS 167=FUT 460=5 231=100 854=1 193=22000101
                ESH7 200=202706
                XBT-PERP 167=CS 167=PS 167=FOR 200=202703 15=JPY 231=5""";
        for (String line : refused.lines().toList()) {
            String[] words = line.split(" ");
            for (int i = 1; i < words.length; i++) {
                String answer = firm.order("11=no|" + BUY + "|55=" + words[0] + "|" + words[i])
                        .expect("150=8");
                assertTrue(answer.contains("tag " + words[i].split("=")[0]), answer);
            }
        }
        firm.order(
                        "11=a|" + BUY
                                + "|167=CS|461=ESVUFR|460=5|48=US0378331005|22=4|15=USD|120=USD|63=0|231=1.0|854=0|423=2|202=0|114=N|21=1")
                .expect("150=0");
        firm.order("11=b|" + BUY + "|55=EUR/USD|15=EUR|167=FOR|460=4").expect("150=0");
        firm.order("11=c|" + BUY + "|55=ESH7|167=FUT|200=202703|854=1").expect("150=0");
        firm.order("11=d|" + BUY + "|55=XBT-PERP|167=FUT|15=USD|231=1").expect("150=0");

        firm.order("11=e|" + BUY + "|59=6|432=22000101|126=22000102-04:00:00")
                .expect("150=0|126=22000102-04:00:00.000");

        firm.replace("11=r|41=a|" + BUY + "|167=OPT").expect("35=9|39=0|58=UNKNOWN_INSTRUMENT: tag 167*");
        firm.send("E", "66=l|394=3|68=2|73=2|11=e|67=1|55=$S|" + BUY + "|11=f|67=2|55=$S|65=WI|" + BUY)
                .expect("35=j|380=2");
        firm.send("i", "117=q|296=1|302=1|304=1|295=1|299=1|55=$S|201=1|132=1|134=1")
                .expect("35=b|297=5|300=1");
        firm.send("q", "11=m|530=7|55=[N/A]|167=FUT|60=$T").expect("35=r|531=0");
        firm.send("q", "11=m|530=1|55=$S|336=NIGHT|60=$T").expect("35=r|531=0");
        firm.send("Z", "117=z|298=4|336=NIGHT").expect("35=b|297=5");
        firm.send("AF", "584=s|585=7|311=ABC").expect("35=j");
        firm.send("V", "262=v|263=0|264=0|267=1|269=0|146=1|55=$S|167=OPT").expect("35=Y|281=0");
        firm.send("x", "320=x|559=4|167=FOR").expect("35=y|146=1|55=EUR/USD");
        firm.cancel("11=x|41=a|54=1|167=OPT").expect("35=9|39=0|58=UNKNOWN_INSTRUMENT: tag 167*");
        firm.cancel("11=x|41=a|54=1|167=CS").expect("150=4");
    }

    @Test
    void acceptsTagsThatContradictNothing() throws IOException {
        for (String suffix : "-MAR2027 2709 -50-C 270319P00050000 .B".split(" ")) {
            define(symbol + suffix, "", InstrumentKind.SPOT);
        }
        define(symbol + "S", "167=CS 63=2", InstrumentKind.SPOT);
        String spotDate = DateTimeFormatter.BASIC_ISO_DATE.format(
                LocalDate.now(ZoneOffset.UTC).plusDays(4));

        answers("D", BUY + "|", """
                55=$SS|63=3 -> 150=8
                55=$SS|461=FXXXXX -> 150=8
                55=$SS|63=2 -> 150=0
                63=3|64=%s -> 150=0
                167=FUT|461=FFICSX|460=7|200=202706|231=50|854=1|63=6 -> 150=0
                167=FUT|200=202703 -> 150=8|58=UNKNOWN_INSTRUMENT: tag 200*
                167=CORP|541=20300315|223=4.5|423=1 -> 150=0
                167=PS|48=037833100 -> 150=0
                55=$S-MAR2027|167=FUT|200=202703|541=20270222 -> 150=0
                55=$S-MAR2027|167=FUT|200=202702 -> 150=8|58=UNKNOWN_INSTRUMENT: tag 200*
                55=$S2709|167=FUT|200=202709 -> 150=0
                55=$S-50-C|167=OPT|201=1|202=50 -> 150=0
                55=$S-50-C|167=OPT|201=0 -> 150=8|58=UNKNOWN_INSTRUMENT: tag 201*
                55=$S-50-C|167=OPT|202=55 -> 150=8|58=UNKNOWN_INSTRUMENT: tag 202*
                55=$S270319P00050000|167=OPT|201=0|202=50|541=20270319 -> 150=0
                55=$S.B|65=B -> 150=0
                """.formatted(spotDate));
        firm.order("11=a|" + BUY).expect("150=0");
        firm.replace("11=r|41=a|" + BUY + "|167=FUT|63=3").expect("150=5");
        firm.send("V", "262=v|263=0|264=0|267=1|269=0|146=1|55=$S|167=FUT").expect("35=W");
    }

    @Test
    void comparesTagsWithWhatTheOperatorHasDeclared() throws IOException {
        define(symbol + "C", "Call 167=OPT 201=1 202=50 15=USD", InstrumentKind.SPOT);
        define(symbol + "S", "48=US0378331005 207=XTLY 100=XTLY", InstrumentKind.SPOT);

        answers("D", BUY + "|", """
                55=$SC|167=CS -> 150=8|58=UNKNOWN_INSTRUMENT: tag 167*
                55=$SC|201=0 -> 150=8|58=UNKNOWN_INSTRUMENT: tag 201*
                55=$SC|202=55 -> 150=8|58=UNKNOWN_INSTRUMENT: tag 202*
                55=$SC|15=JPY -> 150=8|58=UNKNOWN_INSTRUMENT: tag 15*
                55=$SC|167=OPT|201=1|202=50.0|15=USD|207=XNAS|100=XLON -> 150=0
                55=$SS|48=US5949181045|22=4 -> 150=8|58=UNKNOWN_INSTRUMENT: tag 48*
                55=$SS|207=XNAS -> 150=8|58=UNKNOWN_INSTRUMENT: tag 207*
                55=$SS|100=XLON -> 150=8|58=UNKNOWN_INSTRUMENT: tag 100*
                55=$SS|48=US0378331005|22=4|207=XTLY|100=XTLY -> 150=0
                """);
    }

    @Test
    void readsTimesWithAnyDecimals() throws IOException {
        for (int digits = 1; digits < 15; digits++) {
            String decimals = ".5" + "0".repeat(digits - 1);
            String past = "20200101-00:00:00" + decimals;
            firm.send(
                            "D",
                            "43=Y|122=" + past + "|627=1|628=HUB|629=" + past + "|11=t" + digits + "|55=$S|" + BUY
                                    + "|60=" + past + "|59=6|126=22000101-00:00:00" + decimals)
                    .expect("150=0|126=22000101-00:00:00.500");
        }
    }

    @Test
    void aMalformedFieldConsumesItsNumber() throws IOException {
        answers("D", BUY + "|", """
                354=40|355=abc -> 35=3|371=354
                354=6|355=abc|59=3 -> 35=3|371=354
                354=x|355=abc -> 35=3|371=354
                355=abc -> 35=3|371=354
                453=x -> 35=3|371=453|373=6
                58=a|b -> 35=3|373=0
                354=3|355=a|c -> 150=0
                """);
        firm.send("0", "43=Y|122=20200101-00:00:00|212=99|213=x").expect("35=3|371=212");
        firm.send("4", "123=Y|36=x").expect("35=3|371=36");
        firm.expectNoMore();
    }

    @Test
    void aSpreadTradesAtZeroAndBelow() throws IOException {
        defineSpread(symbol + "SP");

        firm.order("11=a|55=$SSP|54=1|38=2|40=2|44=-1.25").expect("150=0|44=-1.25");
        firm.order("11=b|55=$SSP|54=1|38=2|40=2|44=0").expect("150=0|44=0.00");
        firm.send("V", "262=v|263=0|264=0|267=1|269=0|146=1|55=$SSP").expect("35=W|268=2|270=0.00|270=-1.25");
        other.order("11=c|55=$SSP|54=2|38=4|40=2|44=-2").expect("150=0");

        firm.expect("150=F|11=b|31=0.00");
        firm.expect("150=F|11=a|31=-1.25");
        other.expect("150=F|31=0.00");
        other.expect("150=F|31=-1.25|39=2");
    }

    @Test
    void readsNumbersExactly() throws IOException {
        answers("D", "54=1|40=2|", """
                38=1.000|44=001.2300 -> 150=0|38=1|44=1.23
                38=1.|44=.5 -> 150=0|38=1|44=0.50
                38=1|44=1.0000000000000000000000000 -> 150=0|44=1.00
                38=1000000000000000|44=92233720368547758.07 -> 150=0|44=92233720368547758.07
                38=1|44=1.001 -> 150=8|103=99|58=PRICE_OFF_TICK*
                38=1.5|44=1 -> 150=8|103=13|38=1.5|58=QUANTITY_OFF_LOT*
                38=0|44=1 -> 150=8|103=13|151=0|58=QUANTITY_NOT_POSITIVE
                38=-1|44=1 -> 150=8|103=13|151=0|58=QUANTITY_NOT_POSITIVE
                38=1000000000000001|44=1 -> 150=8|103=13|58=QUANTITY_ABOVE_MAXIMUM: 1000000000000000
                38=99999999999999999999|44=1 -> 150=8|58=BAD_VALUE*
                38=-9223372036854775808|44=1 -> 150=8|58=BAD_VALUE*
                38=1|44=92233720368547758.08 -> 150=8|58=BAD_VALUE*
                38=1|44=0 -> 150=8|58=PRICE_NOT_POSITIVE
                38=1|44=-1 -> 150=8|44=-1.00|58=PRICE_NOT_POSITIVE
                38=1 -> 150=8|58=PRICE_MISSING*
                44=1 -> 150=8|58=MISSING_FIELD*
                38=1|44=1e3 -> 35=3|371=44|373=6
                38=1|44=1|111=0 -> 150=8|58=QUANTITY_NOT_POSITIVE (tag 111)
                38=1|44=1|2362=0 -> 150=8|58=BAD_VALUE*
                38=1|44=1|5702=-1 -> 150=8|58=BAD_VALUE*
                38=1|44=1|59=6|126=20000101-00:00:00 -> 150=8|103=4
                38=1|44=1|59=6|126=99991231-00:00:00 -> 150=8|58=BAD_VALUE*
                38=1|44=1|59=6|126=22000231-25:00:00 -> 150=8|58=BAD_VALUE*
                38=1|44=1|59=6|126=soon -> 35=3|371=126|373=6
                38=1|44=1|59=6|432=soon -> 150=8|58=BAD_VALUE*
                38=1|44=1|59=6 -> 150=8|58=EXPIRY_MISSING*
                """);
    }

    @Test
    void takesZeroForNoValueAndRefusesWhatItCannotDo() throws IOException {
        answers("D", "38=1|", """
                54=1|40=2|44=1|99=0|110=0|211=0|152=0 -> 150=0|!99|!110|!211
                54=1|40=3|44=0.00|99=5 -> 150=0|!44
                54=1|40=2|44=1|453=1|448=JOE|447=D|452=11|528=A|77=O|167=CS|207=X|526=x -> 150=0
                54=3|40=2|44=1 -> 150=8|103=11|54=3
                54=1|40=D|44=1 -> 150=8|103=11
                54=1|40=P -> 150=8|103=11
                54=1|40=P|18=a -> 150=8|58=BAD_TRAIL_OFFSET*
                54=1|40=P|18=R|211=0.001 -> 150=8|58=PRICE_OFF_TICK*
                54=1|40=P|18=R|211=1|836=1 -> 150=8|103=11
                54=1|40=P|18=R M -> 150=8|103=11
                54=1|40=J|99=1 -> 150=8|58=PRICE_MISSING*
                54=1|40=5|59=1 -> 150=8|103=11
                54=1|40=2|44=1|59=5 -> 150=8|103=11
                54=1|40=2|44=1|18=G -> 150=8|103=11
                54=1|40=2|44=1|18=S -> 150=8|103=11
                54=1|40=2|44=1|18=E|59=3 -> 150=8|103=11|18=E
                54=1|40=2|44=1|168=$T -> 150=8|58=UNSUPPORTED: the exchange does not support tag 168
                54=1|40=2|44=1|1=nope -> 150=8|103=15|1=nope
                """);
        firm.order("11=market|54=2|38=1|40=1|44=0").expect("150=0|!44");
    }

    @Test
    void aReplaceNeverPassesOverAChange() throws IOException {
        firm.order("11=a|54=1|38=9|40=2|44=10|111=3|18=6|59=6|432=22000101");
        // The replace does not wait for the order's report.
        firm.replace("41=a|11=early|54=2|38=9|40=2|44=10").expect("150=0");
        firm.expect("35=9|11=early|39=0|58=FIELD_NOT_ALLOWED*");
        answers("G", "41=a|54=1|38=9|44=10|", """
                40=1 -> 35=9|39=0
                40=2|59=1 -> 35=9|39=0
                40=2|18=1 -> 35=9|39=0
                40=2|111=4 -> 35=9|39=0
                40=2|432=22000102 -> 35=9|39=0
                40=2|211=1 -> 35=9|39=0
                40=2|99=1 -> 35=9|39=0
                40=2|210=1 -> 35=9|39=0
                40=2|99=0|110=0|111=3|18=6|59=6|432=22000101 -> 150=5|41=a
                """);
        firm.order("11=stop|54=1|38=1|40=4|99=20|44=21").expect("150=0");
        firm.replace("41=stop|11=s1|54=1|38=1|40=2|44=21").expect("35=9|41=stop");
        firm.replace("41=stop|11=a|54=1|38=1|40=4|99=22|44=23").expect("35=9|102=6|11=a|41=stop|39=0");
        firm.replace("41=stop|11=s2|54=1|38=2|40=4|99=22|44=23").expect("150=5|38=2|99=22.00|44=23.00");
        firm.order("11=whole|54=1|38=4|40=2|44=11|111=4").expect("150=0");
        firm.replace("41=whole|11=w1|54=1|38=4|40=2|44=12|111=4").expect("150=5");
        other.place("s", 2, 2, "12");
        firm.expect("150=F|11=w1");
        firm.replace("41=w1|11=w2|54=1|38=2|40=2|44=12").expect("150=5|39=2|11=w2|41=w1|38=2|14=2");
        firm.send("H", "11=w2|55=$S|54=1").expect("150=I|39=2|11=w2|38=2|14=2");
        firm.replace("41=w1|11=w3|54=1|38=9|40=2|44=12").expect("35=9|102=0|434=2|39=2");
    }

    @Test
    void keepsIdsAsTheyAre() throws IOException {
        for (String id : List.of("x".repeat(36), "a b=c;'\"<~>", " padded ", "007", "NONE")) {
            firm.place(id, 1, 1, "1");
            firm.order("11=" + id + "|" + BUY).expect("150=8|103=6|37=NONE|11=" + id);
            firm.cancel("54=1|11=c|41=" + id).expect("150=4|11=c|41=" + id);
        }
        for (String id : List.of("x".repeat(37), "caf\u00e9", "tab\t")) {
            firm.order("11=" + id + "|" + BUY).expect("150=8|58=BAD_TEXT*|11=" + id);
            firm.cancel("54=1|11=c|41=" + id).expect("35=9|39=8|41=" + id);
        }
        firm.order("11=" + "x".repeat(5000) + "|" + BUY).expect("150=8|11=" + "x".repeat(64));
        String orderId = field(firm.place("byId", 1, 1, "1"), 37);
        firm.replace("41=NONE|11=r|54=2|38=1|40=2|44=2|37=" + orderId).expect("35=9|39=0|37=" + orderId);
        other.cancel("41=NONE|11=c|54=1|37=" + orderId).expect("35=9|39=8|!14");
        other.send("H", "11=NONE|55=$S|54=1|37=" + orderId).expect("150=I|39=8|37=NONE|!44");
        firm.cancel("41=NONE|11=c|54=1|37=" + orderId).expect("150=4|11=c|41=byId");
    }

    @Test
    void findsTheAccountOfAnOrder() throws IOException {
        venue.setUp(market -> market.participant(firmName, "second").instrument(symbol + "X", 4, 5, 3, 10));

        firm.order("11=a|1=second|54=1|38=0.25|40=2|44=1.0005|55=$SX").expect("150=0|1=second|38=0.250|44=1.0005");
        firm.order("11=b|" + BUY).expect("150=8|103=15");
        firm.order("11=c|1=second|" + BUY).cancel("41=c|11=d|54=1").expect("150=0");
        firm.expect("150=4|1=second|41=c");
        firm.order("11=e|1=main|" + BUY).expect("150=0|1=main");
        firm.cancel("41=e|11=f|54=1|55=$SX").expect("35=9|58=INSTRUMENT_MISMATCH*");
        firm.send("AF", "584=m|585=7|1=second").expect("150=I|11=a|911=1");
        firm.send("q", "11=q|530=7|1=main|60=$T").expect("150=4|11=e");
        firm.expect("35=r|533=1");
    }

    @Test
    void reachesTheOrdersOfOtherSessions() throws IOException {
        try (FixPeer desk = connect(firmName + ".desk")) {
            desk.place("a", 1, 1, "1");
            desk.place("b", 1, 1, "1");

            firm.send("H", "11=a|55=$S|54=1").expect("150=I|39=0|11=a");
            firm.cancel("41=a|11=c|54=1").expect("150=4|11=c|41=a");
            desk.expect("150=4|11=a|!41");
            firm.send("q", "11=q|530=7|60=$T");
            desk.expect("150=4|11=b");
            assertEquals(
                    List.of("1"),
                    firm.rest().stream()
                            .filter(each -> each.contains("|35=r|"))
                            .map(each -> field(each, 533))
                            .toList());
        }
    }

    @Test
    void cancelsMoreQuotesThanOneCommandHas() throws IOException {
        List<String> symbols =
                IntStream.range(0, 27).mapToObj(i -> symbol + "Q" + i).toList();
        venue.setUp(market -> symbols.forEach(market::instrument));
        for (String each : symbols) {
            firm.send("i", "117=q|296=1|302=1|304=1|295=1|299=e|55=" + each + "|132=1|134=1")
                    .expect("297=0");
        }
        firm.place("order", 1, 1, "1");

        firm.send("Z", "117=all|298=4").expect("35=b|117=all|297=4");

        firm.expect("35=b|117=all|297=4");
        firm.send("AF", "584=m|585=7").expect("150=I|11=order|911=1");
    }

    @Test
    void hasTheRolesOfTheExchange() throws IOException {
        firm.place("a", 1, 1, "1");
        try (FixPeer reader = withRole(KeyRole.READ);
                FixPeer risk = withRole(KeyRole.RISK)) {
            reader.order("11=b|" + BUY).expect("150=8|103=0|58=MISSING_ROLE*");
            reader.cancel("41=a|11=c|54=1").expect("35=9|102=2|58=MISSING_ROLE*");
            reader.send("q", "11=q|530=7|60=$T").expect("35=r|531=0|58=MISSING_ROLE*");
            reader.send("Z", "117=z|298=4").expect("35=b|297=5|300=9");
            reader.send("AF", "584=m|585=7").expect("150=I|11=a");
            reader.send("H", "11=a|55=$S|54=1").expect("150=I|39=0");
            risk.replace("41=a|11=r|" + BUY).expect("35=9|58=MISSING_ROLE*");
            risk.cancel("41=a|11=c|54=1").expect("150=4");
        }
    }

    private FixPeer withRole(KeyRole role) throws IOException {
        return FixPeer.of(new RawFixClient(firmName + "." + role, venue.token(firmName, role)).logOn(gateway), symbol);
    }

    @Test
    void hasTheLimitsOfTheExchange() throws IOException {
        commandForFirm(OperatorCommand.of("LimitRequest")
                .set("limitKind", "order-quantity")
                .set("limitValue", "5"));
        firm.order("11=big|54=1|38=6|40=2|44=1").expect("150=8|103=3|58=LIMIT_EXCEEDED*");
        firm.place("a", 1, 5, "1");
        firm.replace("41=a|11=b|54=1|38=6|40=2|44=1").expect("35=9|102=2|39=0|58=LIMIT_EXCEEDED*");

        commandForFirm(OperatorCommand.of("LimitRequest")
                .set("limitKind", "message-rate")
                .set("limitValue", "0"));
        firm.order("11=fast|" + BUY).expect("150=8|103=3|58=LIMIT_EXCEEDED*");

        commandForFirm(OperatorCommand.of("KillRequest"));
        firm.expect("150=4|11=a|58=KILLED*");
        firm.order("11=blocked|" + BUY).expect("150=8|103=0|58=BLOCKED*");
    }

    @Test
    void sendsExtraTagsOnlyOnRequest() throws IOException {
        String terms = "|5701=4|2362=7|5702=42";
        firm.order("11=a|" + BUY + terms).expect("150=0|!5701|!2362|!5702");
        try (FixPeer extended = connect(firmName + ".extra", "35004=Y")) {
            extended.order("11=b|" + BUY + terms).expect("150=0" + terms);
            extended.send("x", "320=l|559=0|55=$S").expect("969=0.01|1140=1000000000000000");
            extended.send(
                    "E",
                    "66=l|394=3|1385=2|68=2|73=2|11=in|67=1|55=$S|" + BUY + "|11=out|67=2|55=$S|54=2|38=1|40=2|44=2");
            String entry = extended.expect("150=0|11=in|1385=2");
            extended.expect("150=0|11=out|636=N|1385=2|5704=" + field(entry, 37));
        }
    }

    @Test
    void entersAnOrderWithPossResendOnce() throws IOException {
        firm.place("ended", 1, 1, "1");
        firm.cancel("41=ended|11=c|54=1").expect("150=4");
        String again = "|55=$S|60=$T|" + BUY;
        firm.send("D", "97=Y|11=ended" + again).expect("150=I|39=4|11=ended");
        // Only a feed process knows the orders of other sessions.
        firm.send("D", "97=Y|11=new" + again).expect("150=8|58=HISTORY_LOST*");
        firm.expectNoMore();
    }
}
