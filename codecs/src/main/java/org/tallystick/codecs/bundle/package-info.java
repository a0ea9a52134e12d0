/** Bundles: several messages in one, without the bytes that they have in common. */
package org.tallystick.codecs.bundle;
