package io.stowage.server.health;

import io.stowage.client.blocking.internal.TroubleRow;
import io.stowage.codecs.TroubleKind;
import java.util.ArrayList;
import java.util.List;

/** Creates the finding for a server or chunks whose data is on tmpfs. */
final class MemoryFindings {
    private MemoryFindings() {}

    static void add(final List<Finding> findings, final Observation seen) {
        final List<String> subjects = new ArrayList<>();
        final List<Concern> chunks = new ArrayList<>();
        long chunkCount = 0;
        for (final TroubleRow fault : seen.faults()) {
            if (fault.kind() == TroubleKind.IN_MEMORY && fault.subject() == 0) {
                subjects.add("the server's directory " + fault.text());
            } else if (fault.kind() == TroubleKind.IN_MEMORY) {
                chunks.add(Concern.of("chunk", fault.subject(), seen.fleet().chunkName(fault.subject())));
                chunkCount = fault.found();
            }
        }
        if (chunkCount > 0) {
            subjects.add(Figures.count(chunkCount, "chunk"));
        }
        if (!subjects.isEmpty()) {
            findings.add(Finding.of(
                    HealthCode.DATA_IN_MEMORY,
                    "a reboot would erase " + String.join(" and ", subjects) + ", on tmpfs",
                    chunks));
        }
    }
}
