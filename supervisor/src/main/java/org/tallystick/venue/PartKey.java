package org.tallystick.venue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.tallystick.base.Phrases;

/** The keys of a venue's parts. Each has a participant of its own, and the least roles that do the job. */
public enum PartKey {
    FEED("consumer", "view"),
    HTTP("gateway,all-traders", "view,trade,risk"),
    FIX("gateway,all-traders", "view,trade,risk"),
    BACKUP("consumer", "view"),
    /** For a backup that also purges the nodes. */
    PURGE("operator", "admin,view"),
    SEAL("consumer", "view"),
    EXPORT("consumer", "view"),
    RELAY("operator", "money");

    static final String FOLDER = "keys";

    final String participantRoles;
    final String roles;

    PartKey(String participantRoles, String roles) {
        this.participantRoles = participantRoles;
        this.roles = roles;
    }

    /** The file whose owner is the venue's user. */
    public static Path ownerFile(Path venue) {
        return venue.resolve(Files.exists(venue.resolve(FOLDER)) ? FOLDER : VenueFolder.FILE);
    }

    public String participant() {
        return "VENUE-" + name();
    }

    public Path file(Path venue) {
        return venue.resolve(FOLDER).resolve(Phrases.word(this) + ".key");
    }
}
