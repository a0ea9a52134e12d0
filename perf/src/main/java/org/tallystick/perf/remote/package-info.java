/** Benchmarks of an exchange that already runs, measured as one of its clients. */
package org.tallystick.perf.remote;
