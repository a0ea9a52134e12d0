"""Trials of what Tallystick ships, in a guest with its own kernel. See docs/internals/guest.md."""
