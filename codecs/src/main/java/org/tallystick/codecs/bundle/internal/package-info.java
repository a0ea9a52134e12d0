/** Rows, as the client library writes them and a node reads them. Not an API. */
package org.tallystick.codecs.bundle.internal;
