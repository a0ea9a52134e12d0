/** Money: assets, balances, positions, statements, and what an order costs. */
package org.tallystick.client.clearing;
