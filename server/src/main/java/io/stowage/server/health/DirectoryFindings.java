package io.stowage.server.health;

import io.stowage.client.blocking.internal.TroubleRow;
import io.stowage.codecs.DiskFault;
import io.stowage.codecs.TroubleKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Creates the findings for the faults that daemons report about their chunk directories. */
final class DirectoryFindings {
    private static final String SAME_ADDRESS_HINT =
            "two machines use one data IP, as after cloning. Stop the agent on the machine that should not have it, and keep the files"
                    + " on its disks: they may be the only copy. Then follow docs/operating/nodes.md";

    private DirectoryFindings() {}

    /** Adds the findings. One whose code is already listed is merged into that. */
    static void add(final List<Finding> findings, final Observation seen) {
        add(findings, seen, DiskFault.IO_ERROR, HealthCode.DISK_FAILING, " on a failing disk");
        add(findings, seen, DiskFault.UNRESPONSIVE, HealthCode.DISK_UNRESPONSIVE, " on an unresponsive disk");
        add(findings, seen, DiskFault.READ_ONLY, HealthCode.DISK_READ_ONLY, " on a read-only disk");
        add(findings, seen, DiskFault.NO_SPACE, HealthCode.DISK_NO_SPACE, " on a full file system");
        add(findings, seen, DiskFault.NO_PERMISSION, HealthCode.DISK_UNCHECKED, " that the agent cannot check");
        add(findings, seen, DiskFault.UNUSABLE, HealthCode.DIRECTORY_UNUSABLE, " with an unusable directory");
        add(findings, seen, DiskFault.DUPLICATE, HealthCode.CHUNK_DUPLICATE, " claimed twice");
        add(
                findings,
                seen,
                DiskFault.STATE_UNSAVED,
                HealthCode.AGENT_STATE_UNSAVED,
                " whose agent cannot save its state");
    }

    /** Returns whether the chunk's daemon has reported why the chunk is not healthy. */
    static boolean explains(final Observation seen, final int chunk) {
        return faults(seen)
                .anyMatch(fault -> (int) fault.found() == chunk
                        && fault.expected() != DiskFault.NO_PERMISSION.value()
                        && fault.expected() <= DiskFault.UNUSABLE.value());
    }

    private static void add(
            final List<Finding> findings,
            final Observation seen,
            final DiskFault kind,
            final HealthCode code,
            final String what) {
        final List<Concern> reported = faults(seen)
                .filter(fault -> fault.expected() == kind.value())
                .sorted(Comparator.comparingLong(TroubleRow::found).thenComparingInt(TroubleRow::port))
                .map(fault -> concern(seen.fleet(), fault))
                .toList();
        if (reported.isEmpty()) {
            return;
        }
        final List<Concern> all = new ArrayList<>(reported);
        findings.stream()
                .filter(finding -> finding.code() == code)
                .flatMap(finding -> finding.concerns().stream())
                .filter(listed -> reported.stream().noneMatch(concern -> concern.id() == listed.id()))
                .forEach(all::add);
        findings.removeIf(finding -> finding.code() == code);
        findings.add(new Finding(
                code,
                Level.WARN,
                Figures.count(all.size(), "chunk") + what,
                all,
                kind == DiskFault.DUPLICATE ? SAME_ADDRESS_HINT : code.hint(),
                null));
    }

    private static Concern concern(final Fleet fleet, final TroubleRow fault) {
        final int chunk = (int) fault.found();
        final String text = fault.text().replaceAll("\\p{Cc}", "?");
        return chunk == 0
                ? new Concern("port", fault.port(), fault.ip(), text)
                : new Concern("chunk", chunk, fleet.chunkName(chunk), text);
    }

    private static Stream<TroubleRow> faults(final Observation seen) {
        return seen.faults().stream().filter(fault -> fault.kind() == TroubleKind.DISK_FAULT);
    }
}
