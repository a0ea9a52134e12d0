/** What a rule implements to be asked before an order can trade, or told after it has. */
package org.tallystick.engine.risk;
