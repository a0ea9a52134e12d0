/** The benchmark of a whole venue, which a build's own launcher starts. */
package org.tallystick.perf.venue;
