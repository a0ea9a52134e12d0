/** Keys, their roles and files, and the bytes with which a client proves that it has one. */
package org.tallystick.codecs.keys;
