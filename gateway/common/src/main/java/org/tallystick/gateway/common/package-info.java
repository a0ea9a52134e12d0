/** What all servers share: credentials, login limits, TLS, probes and metrics. */
package org.tallystick.gateway.common;
