/** The past, from a store that the exporter feeds. */
package org.tallystick.gateway.history;
