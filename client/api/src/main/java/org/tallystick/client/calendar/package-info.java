/** Calendar files: a market's trading days in local time, and the messages that load a calendar into an exchange. */
package org.tallystick.client.calendar;
