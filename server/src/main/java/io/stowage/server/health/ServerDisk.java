package io.stowage.server.health;

import io.stowage.client.blocking.TroubleRow;
import io.stowage.codecs.TroubleKind;
import java.util.List;
import java.util.Optional;

/** The disk of the server that answers, which has less room than {@code journal.min-free-bytes}. */
public record ServerDisk(TroubleRow trouble) {
    /** Empty while there is room. */
    public static Optional<ServerDisk> full(final Observation seen) {
        return seen.troubles().stream()
                .filter(trouble -> trouble.kind() == TroubleKind.SERVER_DISK_FULL)
                .findFirst()
                .map(ServerDisk::new);
    }

    /** A server that stands alone does, and the time of its log stands still meanwhile. A member goes on until its disk takes no more. */
    public boolean refusesCommands() {
        return trouble.subject() < 0;
    }

    Finding finding() {
        // There may be enough free, and still too little to reserve the journal's next stretch.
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
