/** The market as the event stream tells it: books, trades, orders and positions, and their recent changes. */
package org.tallystick.gateway.market;
