/** Calendar files: the trading days of a market in local time, and the messages that load them into an exchange. */
package org.tallystick.client.calendar;
