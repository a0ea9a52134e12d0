/** The floor of a replicated round trip: processes that only block on UDP, write, sync and answer at a majority. */
package org.tallystick.perf.floor;
