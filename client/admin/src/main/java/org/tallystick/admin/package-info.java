/** Administration of an exchange of several shards: placement, common ids and partial results. */
package org.tallystick.admin;
