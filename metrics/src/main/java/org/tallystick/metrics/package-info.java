/** The metrics of nodes and of all other servers, written with Prometheus' client. */
package org.tallystick.metrics;
