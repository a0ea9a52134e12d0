/** Recordings of crypto venues: price levels of Tardis and Binance, orders of Bitstamp, and streams with gaps. */
package org.tallystick.flow.imports.crypto;
