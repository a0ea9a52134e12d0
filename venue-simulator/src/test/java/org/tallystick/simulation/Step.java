package org.tallystick.simulation;

/** One action on one shard, with the seed of its choices. It can be played after any other steps. */
record Step(String action, int shard, int dice) {
    /** The inverse of {@link #toString}. */
    static Step parse(String text) {
        if (!text.matches("[\\w-]+:[01]:\\d{1,9}")) {
            throw new IllegalArgumentException("'" + text + "' is not a step like restart:0:17");
        }
        String[] words = text.split(":");
        return new Step(words[0], Integer.parseInt(words[1]), Integer.parseInt(words[2]));
    }

    @Override
    public String toString() {
        return action + ":" + shard + ":" + dice;
    }
}
