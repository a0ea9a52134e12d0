/** Measures a machine without an exchange: its disk, its scheduler, and the CPU time that it withholds. */
package org.tallystick.perf.machine;
