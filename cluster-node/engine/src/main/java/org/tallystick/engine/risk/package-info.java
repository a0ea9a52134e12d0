/** The interfaces through which a rule checks an order before it trades, or is notified of the trade. */
package org.tallystick.engine.risk;
