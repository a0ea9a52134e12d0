package org.tallystick.gateway.fix.dialog;

import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.math.BigDecimal;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.tallystick.client.clearing.MoneyRefusedException;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.gateway.fix.FixFixture;
import org.tallystick.testing.Polling;

/** What version 4 of the rules adds for derivatives. The exchange begins with version 3, and is upgraded while the gateway runs. */
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class FixDerivativesTest extends FixDialogs {
    private static final String STOP_ON_MARK = "11=stop|54=2|38=5|40=3|99=98|18=E|35005=Y";

    @Override
    FixFixture newVenue() {
        return new FixFixture(genesis -> genesis.rulesVersion(3)).startFeed();
    }

    private void upgrade() {
        asOperator(client -> {
            Polling.await("the upgrade", () -> {
                client.connection().sendRulesUpgrade(4);
                return client.request(client.session().listing()::requestPage)
                                .first(ListEndDecoder::new)
                                .rulesVersion()
                        == 4;
            });
            return null;
        });
    }

    @Test
    @Order(1)
    void anUpgradeBringsProtectionAndOneReportOfEachLiquidation() throws IOException {
        String list = "320=list|559=0|55=$S";
        openPerpetual();
        venue.setUp(market -> market.treasury().index(symbol, BigDecimal.valueOf(100)));
        other.send("x", list).expect("35=y|870=1|871=99|872=unprotected");
        firm.order(STOP_ON_MARK).expect("150=8|103=11|58=UNSUPPORTED_RULES: TriggerOnMark(35005) needs version 4*");

        // As the newest session, the drop copy itself gets the report of a position from before the upgrade.
        try (FixPeer drop = connect(firmName + ".drop")) {
            upgrade();
            firm.order(STOP_ON_MARK).expect("150=0");
            drop.expect("150=0|!35005");
            other.send("x", list).expect("35=y|!870");
            mark(80);
            drop.expect("35=4|123=Y");
            drop.expect("150=F|32=5|31=80|58=CLOSE_OUT*|!11");
            drop.expect("150=4|11=stop|58=CLOSE_OUT*");
            drop.expectNoMore();
            other.expect("150=F|54=1|32=5|58=DELEVERAGING: the position is now 0|!136");
        }
    }

    @Test
    void reduceOnlyOrdersFollowThePositionAndTheMarkTriggersAStop() throws IOException {
        upgrade();
        openPerpetual();
        firm.order("11=wrong|54=1|38=1|40=2|44=90|18=E").expect("150=8|58=NOT_REDUCING*");
        firm.order("11=limit|54=1|38=1|40=2|44=90|35005=Y").expect("150=8|58=UNSUPPORTED*");
        firm.order("11=exit|54=2|38=9|40=2|44=110|18=E").expect("150=0|38=5|151=5|18=E");
        firm.order(STOP_ON_MARK).expect("150=0|636=N|35005=Y");
        firm.replace("11=r1|41=stop|54=2|38=5|40=3|99=98|35005=N").expect("35=9|58=FIELD_NOT_ALLOWED*");
        firm.replace("11=r2|41=exit|54=2|38=5|40=2|44=110|18=6").expect("35=9|58=FIELD_NOT_ALLOWED*");

        other.place("bid", 1, 5, "97");
        firm.place("sale", 2, 2, "97");
        firm.expect("150=F|31=97");
        firm.expect("150=D|11=exit|378=5|38=3|151=3|58=POSITION_REDUCED*");
        firm.expect("150=D|11=stop|378=5|151=3|636=N");
        firm.expectNoMore();

        mark(98);
        firm.expect("150=D|11=stop|58=TRIGGERED*");
        firm.expect("150=D|11=stop|58=ACTIVATED*");
        firm.expect("150=F|11=stop|32=3|39=2");
        firm.expect("150=4|11=exit|58=NOT_REDUCING*");
    }

    @Test
    void theLegsOfAListTakeBothFlagsAndStalePricesStopNewRisk() throws IOException {
        upgrade();
        openPerpetual();
        firm.send(
                "E",
                "66=b|394=3|68=3|73=3|11=in|67=1|55=$S|54=1|38=1|40=2|44=90"
                        + "|11=profit|67=2|55=$S|54=2|38=1|40=2|44=110"
                        + "|11=loss|67=3|18=E|55=$S|54=2|38=1|40=3|99=80|35005=Y");
        firm.expect("150=0|11=in|59=0|!18");
        firm.expect("150=0|11=profit|59=1|18=E|!35005");
        firm.expect("150=0|11=loss|59=1|18=E|35005=Y");

        String oneLeg = "66=%s|394=3|1385=2|68=2|73=2|11=%<s1|67=1|55=$S|54=%s|38=1|40=2|44=%s|11=%1$s2|67=2|%s";
        firm.send("E", oneLeg.formatted("c", 1, 90, "55=$S|54=2|38=1|40=3|99=80"))
                .expect("150=0|11=c1");
        firm.expect("150=0|11=c2|59=1|18=E");
        firm.send("E", oneLeg.formatted("d", 1, 90, "55=$S|54=2|38=1|40=3|99=80|59=0|77=O"))
                .expect("150=0|11=d1");
        firm.expect("150=0|11=d2|59=0|!18");
        firm.send("E", oneLeg.replace("67=1", "67=1|18=E").formatted("e", 2, 110, "55=$S|54=1|38=1|40=3|99=120"))
                .expect("35=j|379=e|58=BAD_BRACKET: a leg of a reduce-only entry*");

        venue.setUp(market -> market.treasury().priceGuard(symbol, BigDecimal.TEN));
        assertThrows(MoneyRefusedException.class, () -> mark(50));
        firm.order("11=more|54=1|38=1|40=2|44=90").expect("150=8|103=0|58=STALE_PRICE*");
        firm.replace("11=r|41=in|54=1|38=2|40=2|44=90").expect("35=9|102=2|58=STALE_PRICE*");
        firm.place("less", 2, 1, "105");
    }
}
