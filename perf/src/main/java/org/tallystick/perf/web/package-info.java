/** Cheap clients of a gateway, so that a benchmark on the same machine measures the gateway. */
package org.tallystick.perf.web;
