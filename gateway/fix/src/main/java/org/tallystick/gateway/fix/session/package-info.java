/** FIX sessions: logon, the session protocol, and the numbers that the exchange keeps for them. */
package org.tallystick.gateway.fix.session;
