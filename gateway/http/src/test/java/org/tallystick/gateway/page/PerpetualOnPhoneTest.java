package org.tallystick.gateway.page;

/** The same on a screen of 390 by 750 pixels. */
class PerpetualOnPhoneTest extends PerpetualTradingTest {
    @Override
    Browser view(String name) {
        return page.phone().click("#view-" + name);
    }
}
