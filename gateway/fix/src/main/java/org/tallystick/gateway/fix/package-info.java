/** The FIX gateway. It keeps nothing of its own: the numbers of its sessions are in the exchange's log. */
package org.tallystick.gateway.fix;
