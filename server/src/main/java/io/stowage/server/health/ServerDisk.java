package io.stowage.server.health;

import io.stowage.client.blocking.internal.TroubleRow;
import io.stowage.codecs.TroubleKind;
import java.util.List;
import java.util.Optional;

/** The queried server's full-disk fault, raised when its journal lacks the required free space. */
public record ServerDisk(TroubleRow fault) {
    /** Returns the full-disk fault; empty if the server has enough free space. */
    public static Optional<ServerDisk> full(final Observation seen) {
        return seen.faults().stream()
                .filter(fault -> fault.kind() == TroubleKind.SERVER_DISK_FULL)
                .findFirst()
                .map(ServerDisk::new);
    }

    /**
     * Returns whether this is a standalone server, which refuses commands and stops advancing log time while its disk
     * is full. A member continues until a write fails.
     */
    public boolean refusesCommands() {
        return fault.subject() < 0;
    }

    Finding finding() {
        // The free space may be above the minimum, but too little to preallocate the next part of the journal.
        final String spaceText = "the disk of " + fault.text().replaceAll("\\p{Cc}", "?") + " has "
                + Figures.bytes(fault.found()) + " free, "
                + (fault.found() < fault.expected()
                        ? Figures.bytes(fault.expected()) + " are needed"
                        : "too little for journal.reserve-bytes");
        return refusesCommands()
                ? Finding.of(HealthCode.SERVER_DISK_FULL, "all commands are refused: " + spaceText, List.of())
                : Finding.of(
                        HealthCode.SERVER_DISK_FULL,
                        "member " + fault.subject() + " is about to stop: " + spaceText,
                        List.of(Concern.of("member", fault.subject(), "")));
    }
}
