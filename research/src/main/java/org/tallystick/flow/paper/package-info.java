/** Paper trading: a real exchange whose other side is a flow. */
package org.tallystick.flow.paper;
