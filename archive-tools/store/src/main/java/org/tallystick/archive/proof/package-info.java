/** The tree and the folder of a seal, and the proofs that are made from them. Nothing here reads the signing key. */
package org.tallystick.archive.proof;
