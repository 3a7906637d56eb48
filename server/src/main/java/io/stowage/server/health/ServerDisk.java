package io.stowage.server.health;

import io.stowage.client.blocking.TroubleRow;
import io.stowage.codecs.TroubleKind;
import java.util.List;
import java.util.Optional;

/** The queried server's full-disk fault, raised when its journal lacks the required free space. */
public record ServerDisk(TroubleRow trouble) {
    /** Returns the full-disk fault; empty if the server has enough free space. */
    public static Optional<ServerDisk> full(final Observation seen) {
        return seen.troubles().stream()
                .filter(trouble -> trouble.kind() == TroubleKind.SERVER_DISK_FULL)
                .findFirst()
                .map(ServerDisk::new);
    }

    /**
     * Returns whether this is a standalone server, which refuses commands and stops advancing log time while its disk
     * is full. A member continues until a write fails.
     */
    public boolean refusesCommands() {
        return trouble.subject() < 0;
    }

    Finding finding() {
        // The free space may be above the minimum, but too little to preallocate the next part of the journal.
        final String room = "the disk of " + trouble.text().replaceAll("\\p{Cc}", "?") + " has "
                + Figures.bytes(trouble.found()) + " free, "
                + (trouble.found() < trouble.expected()
                        ? Figures.bytes(trouble.expected()) + " are needed"
                        : "too little for journal.reserve-bytes");
        return refusesCommands()
                ? Finding.of(HealthCode.SERVER_DISK_FULL, "all commands are refused: " + room, List.of())
                : Finding.of(
                        HealthCode.SERVER_DISK_FULL,
                        "member " + trouble.subject() + " is about to stop: " + room,
                        List.of(Concern.of("member", trouble.subject(), "")));
    }
}
