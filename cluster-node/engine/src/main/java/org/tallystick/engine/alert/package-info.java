/** Price alerts: they watch the trades of the market, and never change it. */
package org.tallystick.engine.alert;
