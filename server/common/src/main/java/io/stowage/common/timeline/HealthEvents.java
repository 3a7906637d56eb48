package io.stowage.common.timeline;

import static io.stowage.common.timeline.EventKind.HEALTH;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.codecs.ResetPoolConfigDecoder;
import io.stowage.codecs.SetConfigDecoder;
import io.stowage.codecs.SetLicenceDecoder;
import io.stowage.codecs.SetPoolConfigDecoder;
import io.stowage.common.journal.AppliedCommand;
import io.stowage.server.health.Concern;
import io.stowage.server.health.Diagnosis;
import io.stowage.server.health.Finding;
import io.stowage.server.health.HealthCode;
import io.stowage.server.health.Level;
import io.stowage.server.health.Observation;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Reports when a finding of {@code stowage health} began, became more severe, or ended. */
final class HealthEvents implements EventSource {
    private static final long CHECK_INTERVAL_MS = 60_000;

    /** Limits the checks after a series of changes, because each examines the whole cluster. */
    private static final long CHANGE_CHECK_INTERVAL_MS = 1_000;

    private static final int MAX_CONCERNS = 2;

    /** Other sources report these changes, with their exact times. */
    private static final Set<HealthCode> TOLD_ELSEWHERE = EnumSet.of(
            HealthCode.NO_CHUNKS,
            HealthCode.CHUNK_SILENT,
            HealthCode.CHUNK_LOST,
            HealthCode.DISK_GONE,
            HealthCode.CHUNK_FAULTY,
            HealthCode.CHUNK_ISOLATED,
            HealthCode.MAINTENANCE,
            HealthCode.NODE_MAINTENANCE,
            HealthCode.CHUNK_REMOVING,
            HealthCode.CHUNK_EMPTIED,
            HealthCode.SEGMENT_MISSING,
            HealthCode.RECOVERY_BLOCKED,
            HealthCode.RECOVERY_STUCK);

    /** A finding that gives way to a worse one has not ended. */
    private static final Map<HealthCode, HealthCode> WORSE = Map.of(
            HealthCode.POOL_NEARLY_FULL, HealthCode.POOL_FULL,
            HealthCode.LICENCE_NEARLY_FULL, HealthCode.LICENCE_FULL,
            HealthCode.LICENCE_EXPIRING, HealthCode.LICENCE_EXPIRED);

    private final Summary summary;
    private final Interval checks = new Interval(CHECK_INTERVAL_MS);
    private final Interval changeChecks = new Interval(CHANGE_CHECK_INTERVAL_MS);
    private Map<HealthCode, Finding> active = Map.of();

    HealthEvents(final Summary summary) {
        this.summary = summary;
    }

    @Override
    public void onStart(final BlockingQueries state) {
        active = findings(state);
        active.values().forEach(finding -> add(finding, "Health already reports "));
    }

    @Override
    public void afterEntry(final AppliedCommand command, final BlockingQueries state) {
        // A setting or licence can cause a finding that ends within a minute.
        final boolean isChange = command.templateId() == SetConfigDecoder.TEMPLATE_ID
                || command.templateId() == SetPoolConfigDecoder.TEMPLATE_ID
                || command.templateId() == ResetPoolConfigDecoder.TEMPLATE_ID
                || command.templateId() == SetLicenceDecoder.TEMPLATE_ID;
        if (!checks.isDue(command.timeMs()) && !(isChange && changeChecks.isDue(command.timeMs()))) {
            return;
        }
        final Map<HealthCode, Finding> before = active;
        active = findings(state);
        for (final HealthCode code : before.keySet()) {
            final boolean persists = active.containsKey(code) || active.containsKey(WORSE.getOrDefault(code, code));
            if (!persists && !TOLD_ELSEWHERE.contains(code)) {
                summary.add(
                        Topic.ofSentences(HEALTH, Level.OK, code + " ended"), "Health no longer reports " + code + '.');
            }
        }
        for (final Finding finding : active.values()) {
            final Finding known = before.get(finding.code());
            final boolean isNews = known == null || finding.level().compareTo(known.level()) > 0;
            if (isNews && !TOLD_ELSEWHERE.contains(finding.code())) {
                add(finding, "Health reports ");
            }
        }
    }

    private void add(final Finding finding, final String lead) {
        // The summary names a single pool itself.
        final List<Concern> concerns = finding.concerns().size() == 1
                        && finding.concerns().getFirst().kind().equals("pool")
                ? List.of()
                : finding.concerns();
        final String affected = concerns.stream()
                        .limit(MAX_CONCERNS)
                        .map(concern -> Concern.of(concern.kind(), concern.id(), concern.name())
                                .text())
                        .collect(Collectors.joining(", "))
                + (concerns.size() > MAX_CONCERNS ? " and others" : "");
        summary.add(
                Topic.ofSentences(HEALTH, finding.level(), "Health reported " + finding.code()),
                lead + finding.text() + (concerns.isEmpty() ? "" : "; affected: " + affected) + '.');
    }

    /** Returns the most severe finding of each code. */
    private static Map<HealthCode, Finding> findings(final BlockingQueries state) {
        final Map<HealthCode, Finding> findings = new EnumMap<>(HealthCode.class);
        for (final Finding finding : Diagnosis.of(Observation.ofPast(state)).findings()) {
            findings.putIfAbsent(finding.code(), finding);
        }
        return findings;
    }
}
