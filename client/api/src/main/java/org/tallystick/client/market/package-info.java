/** The market as the event stream tells it: instruments, books, trades, live orders, drop copies and positions. */
package org.tallystick.client.market;
