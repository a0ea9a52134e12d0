/** The benchmark of the FIX gateway, with its client and the acceptor that it is compared with. */
package org.tallystick.perf.fix;
