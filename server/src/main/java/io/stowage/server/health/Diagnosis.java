package io.stowage.server.health;

import io.stowage.client.ResultText;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.internal.SilentChunk;
import io.stowage.client.blocking.internal.TroubleRow;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.SilenceHold;
import io.stowage.codecs.TroubleKind;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The health findings of a cluster, most severe first. All checks of an {@link Observation} start here. */
public record Diagnosis(List<Finding> findings) {
    /** The clock skew to warn about. It exceeds what the tick interval, a busy server and network delay can explain. */
    private static final long MAX_CLOCK_SKEW_MS = 10_000;

    public static Diagnosis of(final Observation seen) {
        final List<Finding> findings = new ArrayList<>();
        UnresponsiveFindings.ofMembers(seen.members()).ifPresent(findings::add);
        final Optional<ServerDisk> fullDisk = ServerDisk.full(seen);
        MemberFindings.add(findings, seen);
        if (seen.clockSkewMs() > MAX_CLOCK_SKEW_MS
                && fullDisk.filter(ServerDisk::refusesCommands).isEmpty()) {
            findings.add(Finding.of(
                    HealthCode.CLOCKS_DIFFER,
                    "the clocks of the cluster and of this machine are " + Figures.duration(seen.clockSkewMs())
                            + " apart",
                    List.of()));
        }
        RestoreFindings.add(findings, seen);
        LicenceFindings.add(findings, seen);
        addFaults(findings, seen);
        for (final TroubleRow limit : faults(seen, TroubleKind.LIMIT_NEAR).toList()) {
            final String state = limit.found() < limit.expected() ? " is nearly reached: " : " is reached: ";
            final String usage = Figures.count(limit.found()) + " of " + Figures.count(limit.expected());
            findings.add(Finding.of(HealthCode.LIMIT_NEAR, limit.text() + state + usage, List.of()));
        }
        AuthenticationFindings.addLockouts(findings, seen.faults());
        AuthenticationFindings.addOutdatedClients(findings, seen.faults());
        AuthenticationFindings.addMissingKeys(findings, seen.faults());
        CredentialFindings.add(findings, seen.faults());
        RecoveryFindings.add(findings, seen);
        SegmentFindings.add(findings, seen);
        SpreadFindings.add(findings, seen.safety(), seen.settings());
        if (seen.status().chunks() == 0) {
            if (faults(seen, TroubleKind.STATE_LOST).findAny().isEmpty()) {
                findings.add(Finding.of(HealthCode.NO_CHUNKS, "no chunks yet", List.of()));
            }
        } else {
            addChunks(findings, seen);
            DiskFindings.add(findings, seen);
            IdleFindings.add(findings, seen);
            OverfullFindings.add(findings, seen.fleet());
            MinSpread.addFinding(findings, seen);
            LocationFindings.add(findings, seen);
            RecoveryFindings.addMissing(findings, seen);
            addNetwork(findings, seen);
            UnprotectedFindings.add(findings, seen);
            SpaceFindings.add(findings, seen);
            BalanceFindings.add(findings, seen);
            TierFindings.add(findings, seen.tiers(), seen.settings());
        }
        DirectoryFindings.add(findings, seen);
        MemoryFindings.add(findings, seen);
        Causes.attribute(findings, seen);
        findings.sort(Comparator.comparing(
                        (final Finding finding) -> !Risk.of(finding.code()).isToData())
                .thenComparing(Finding::level, Comparator.reverseOrder())
                .thenComparing(finding -> Risk.of(finding.code())));
        return new Diagnosis(List.copyOf(findings));
    }

    /**
     * Returns the cluster's health findings, plus the warnings about who can reach the server, which
     * a cluster overview omits.
     */
    public static Diagnosis inFull(final Observation seen) {
        final List<Finding> findings = new ArrayList<>(of(seen).findings());
        AuthenticationFindings.addExposures(findings, seen.faults());
        return new Diagnosis(List.copyOf(findings));
    }

    /** Returns the findings grouped by root cause, for display. */
    public List<Problem> problems() {
        return Problem.of(findings);
    }

    /** Returns the level of the most severe finding, or OK if there is none. */
    public Level level() {
        return findings.stream()
                .map(Finding::level)
                .max(Comparator.naturalOrder())
                .orElse(Level.OK);
    }

    /** Returns the overall level and all findings, for JSON output. */
    public Map<String, @Nullable Object> page() {
        final Map<String, @Nullable Object> page = new LinkedHashMap<>();
        page.put("health", level());
        page.put("findings", findings.stream().map(Finding::json).toList());
        return page;
    }

    private static void addFaults(final List<Finding> findings, final Observation seen) {
        final List<Concern> ems = faults(seen, TroubleKind.REPORT_REFUSED)
                .map(fault -> new Concern("extent manager", fault.subject(), "", whyRefused(fault)))
                .toList();
        if (!ems.isEmpty()) {
            final boolean isAwaited =
                    ems.stream().anyMatch(em -> seen.emsThatOweReports().contains(em.id()));
            findings.add(new Finding(
                    HealthCode.REPORT_REFUSED,
                    isAwaited ? Level.ERROR : Level.WARN,
                    "the reports of " + Figures.count(ems.size(), "extent manager") + " are refused",
                    ems));
        }
        addState(
                findings,
                HealthCode.DISK_GONE,
                " without its disk",
                " without their disks",
                faults(seen, TroubleKind.DISK_GONE)
                        .map(fault -> chunk(seen, fault, fault.text().replaceAll("\\p{Cc}", "?")))
                        .toList());
        addState(
                findings,
                HealthCode.CHUNK_DUPLICATE,
                " whose id is on a second disk",
                " whose ids are on second disks",
                faults(seen, TroubleKind.REGISTRATION_REFUSED)
                        .map(fault -> chunk(
                                seen,
                                fault,
                                "refused at "
                                        + (fault.port() == 0 ? fault.ip() : Figures.address(fault.ip(), fault.port()))))
                        .toList());
    }

    private static Stream<TroubleRow> faults(final Observation seen, final TroubleKind kind) {
        return seen.faults().stream()
                .filter(fault -> fault.kind() == kind)
                .sorted(Comparator.comparingInt(TroubleRow::subject));
    }

    private static Concern chunk(final Observation seen, final TroubleRow fault, final String detail) {
        return new Concern("chunk", fault.subject(), seen.fleet().chunkName(fault.subject()), detail);
    }

    private static String whyRefused(final TroubleRow report) {
        return report.reason() == Reason.UNKNOWN_CHUNK_IN_ROW
                ? "has segments on chunk " + Integer.toUnsignedString((int) report.found()) + ", which is not known"
                : ResultText.of(ResultCode.MALFORMED, report.reason(), report.expected(), report.found());
    }

    private static void addChunks(final List<Finding> findings, final Observation seen) {
        if (!seen.emsThatOweReports().isEmpty()) {
            findings.add(Finding.of(
                    HealthCode.REPORTS_AWAITED,
                    "nothing is placed until all extent managers have reported: "
                            + Figures.count(seen.emsThatOweReports().size()) + " not yet",
                    seen.emsThatOweReports().stream()
                            .map(em -> new Concern(
                                    "extent manager",
                                    em,
                                    "",
                                    faults(seen, TroubleKind.REPORT_REFUSED).anyMatch(report -> report.subject() == em)
                                            ? "is running, but its report is refused"
                                            : ""))
                            .toList()));
        }
        if (seen.status().eligible() == 0) {
            findings.add(Finding.of(HealthCode.NO_CHUNK_USABLE, "no chunk accepts new data", List.of()));
        }
        LeavingFindings.add(findings, seen);
        addUnresponsive(findings, seen, SilenceHold.NONE, HealthCode.CHUNK_SILENT, "");
        addUnresponsive(findings, seen, SilenceHold.MASS_FAILURE, HealthCode.MASS_FAILURE, " at once");
        addUnresponsive(findings, seen, SilenceHold.MAINTENANCE, HealthCode.MAINTENANCE, " in maintenance");
        addState(
                findings,
                HealthCode.CHUNK_FAULTY,
                " reporting an error",
                " reporting errors",
                chunks(
                        seen.fleet(),
                        chunk -> chunk.health() == Health.WARNING && !DirectoryFindings.explains(seen, chunk.chunk())));
        addState(
                findings,
                HealthCode.CHUNK_ISOLATED,
                " isolated: it receives no new data",
                " isolated: they receive no new data",
                chunks(
                        seen.fleet(),
                        chunk -> chunk.isolation() == Isolation.SUBHEALTH && chunk.adminState() == AdminState.IN_USE));
    }

    private static void addState(
            final List<Finding> findings,
            final HealthCode code,
            final String one,
            final String several,
            final List<Concern> chunks) {
        if (!chunks.isEmpty()) {
            findings.add(Finding.of(
                    code, Figures.count(chunks.size(), "chunk") + (chunks.size() == 1 ? one : several), chunks));
        }
    }

    private static void addUnresponsive(
            final List<Finding> findings,
            final Observation seen,
            final SilenceHold hold,
            final HealthCode code,
            final String how) {
        final List<SilentChunk> unresponsive = seen.unresponsive().stream()
                .filter(chunk -> holdOf(chunk) == hold)
                .toList();
        if (unresponsive.isEmpty()) {
            return;
        }
        final long lostAtMs =
                unresponsive.stream().mapToLong(SilentChunk::lostAtMs).min().orElse(0);
        final Set<Integer> ids = unresponsive.stream().map(SilentChunk::chunk).collect(Collectors.toSet());
        final Outage outage = new Outage(seen.fleet(), seen.fleet().chunks(chunk -> ids.contains(chunk.chunk())));
        final String hint = switch (code) {
            case MASS_FAILURE -> "check network and power; if the chunks are permanently gone, " + outage.declareLost();
            case CHUNK_SILENT ->
                code.hint() + "; if they are permanently gone, " + outage.declareLost() + " starts the rebuild now";
            default -> code.hint();
        };
        findings.add(Finding.of(
                        code,
                        Figures.count(unresponsive.size(), "chunk") + " unresponsive" + how + ", declared lost "
                                + when(lostAtMs, seen.status().timeMs()) + outage.clause(),
                        unresponsive.stream()
                                .map(chunk -> Concern.of(
                                        "chunk", chunk.chunk(), seen.fleet().chunkName(chunk.chunk())))
                                .toList())
                .withHint(hint)
                .naming(
                        "NODE",
                        unresponsive.stream()
                                .map(chunk -> Finding.inCommand(seen.fleet().nodeName(chunk.node()), chunk.node()))
                                .distinct()
                                .toList()));
    }

    private static SilenceHold holdOf(final SilentChunk chunk) {
        return chunk.hold() == SilenceHold.MASS_FAILURE || chunk.hold() == SilenceHold.MAINTENANCE
                ? chunk.hold()
                : SilenceHold.NONE;
    }

    /** Describes when a chunk will be declared lost. A time of 0 means that only an operator does so. */
    private static String when(final long lostAtMs, final long nowMs) {
        return lostAtMs == 0
                ? "only by an operator"
                : "in " + Figures.duration(lostAtMs - nowMs) + " ("
                        + Instant.ofEpochMilli(lostAtMs).truncatedTo(ChronoUnit.SECONDS) + ")";
    }

    private static List<Concern> chunks(final Fleet fleet, final Predicate<ChunkRow> which) {
        return fleet.chunks(which).stream()
                .map(chunk -> Concern.of("chunk", chunk.chunk(), fleet.name(chunk)))
                .toList();
    }

    private static void addNetwork(final List<Finding> findings, final Observation seen) {
        if (seen.steering().poorNodes() > 0) {
            findings.add(Finding.of(
                    HealthCode.NETWORK_POOR,
                    Figures.count(seen.steering().poorNodes(), "node")
                            + " with a degraded network, too many to isolate: the fault is in the network between them",
                    List.of()));
        }
        if (seen.steering().nodesBehindUplinks() > 0) {
            findings.add(Finding.of(
                    HealthCode.UPLINK_POOR,
                    Figures.count(seen.steering().nodesBehindUplinks(), "node")
                            + " in racks that other racks can barely reach",
                    List.of()));
        }
    }
}
