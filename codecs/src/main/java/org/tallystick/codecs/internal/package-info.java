/** What Tallystick's own modules share. It is not part of the API, and may change in any release. */
package org.tallystick.codecs.internal;
