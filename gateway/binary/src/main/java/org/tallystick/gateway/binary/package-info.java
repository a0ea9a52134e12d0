/** The binary gateway: relays order entry and market data between TLS clients and the private network. */
package org.tallystick.gateway.binary;
