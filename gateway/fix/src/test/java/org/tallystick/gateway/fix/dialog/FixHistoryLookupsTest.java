package org.tallystick.gateway.fix.dialog;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.gateway.fix.FixFixture;

/** Requests that a feed process answers, because the session has no report that does. */
@Tag("slow")
class FixHistoryLookupsTest extends FixDialogs {
    @Override
    FixFixture newVenue() {
        return new FixFixture().startFeed();
    }

    @Test
    void findsTheEndedOrdersAndPositionsOfOtherSessions() throws IOException {
        other.place("theirs", 2, 5, "10");
        firm.place("filled", 1, 3, "10");
        firm.expect("150=F|39=2");
        String again = "|55=$S|60=$T|54=1|38=3|40=2|44=1";
        try (FixPeer desk = connect(firmName + ".desk")) {
            desk.send("H", "11=filled|790=s|55=$S|54=1").expect("150=I|39=2|11=filled|790=s|14=3|44=10.00");
            desk.send("H", "11=theirs|55=$S|54=2").expect("150=I|39=8|37=NONE");

            firm.place("polled", 1, 1, "1");
            desk.send("H", "11=polled|55=$S|54=1").expect("150=I|39=0");
            firm.cancel("41=polled|11=c|54=1").expect("150=4");
            // The status of an ended order includes the events before the session's last message.
            desk.rest();
            desk.send("H", "11=polled|55=$S|54=1").expect("150=I|39=4");

            desk.send("D", "97=Y|11=filled" + again).expect("150=I|39=2|11=filled");
            desk.send("D", "97=Y|11=new" + again).send("D", "97=Y|11=new" + again);
            desk.expect("150=0|11=new");
            desk.expect("150=I|39=0|11=new");

            desk.send("AN", "710=p|724=0|453=1|448=ME|447=D|452=1|581=1|715=20270104|60=$T|1=*");
            desk.expect("35=AO|727=1");
            desk.expect("35=AP|55=$S|704=3|705=0|708=-30.00");
            desk.expectNoMore();
        }
    }
}
