/** The unparsed data dictionary. Not an API. */
package org.tallystick.codecs.schema.internal;
