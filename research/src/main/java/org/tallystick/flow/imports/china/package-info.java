/** Imports the orders and trades (level 2) of the stock exchanges of Shanghai and Shenzhen. */
package org.tallystick.flow.imports.china;
