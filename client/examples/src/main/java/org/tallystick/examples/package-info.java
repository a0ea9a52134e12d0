/** Programs on the client library. Each is one file that Java runs as source. */
package org.tallystick.examples;
