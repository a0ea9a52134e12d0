/** Recognises market data of which no flow can be made. */
package org.tallystick.flow.imports.kinds;
