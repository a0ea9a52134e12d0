/** The parameters of cleared instruments and their arithmetic, which the engine and its readers share. */
package org.tallystick.codecs.clearing;
