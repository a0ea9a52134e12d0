/** What the gateway reads for its sessions: the exchange's lists, the public feed, and participants' views at a feed process. */
package org.tallystick.gateway.fix.reader;
