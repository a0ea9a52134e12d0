package org.tallystick.client.trading;

/**
 * The exchange says something else about an order than the client believed. The exchange is right.
 *
 * @param venue    its name at a router; otherwise empty
 * @param dialogId of the order; 0 for a {@linkplain TraderConfig#believing stored belief} without a live order
 * @param believed null if the client did not know that the order was placed
 * @param actual   null if the order is not live
 */
public record Discrepancy(String venue, long dialogId, Belief believed, Belief actual) {}
