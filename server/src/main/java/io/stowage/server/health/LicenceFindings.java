package io.stowage.server.health;

import io.stowage.client.blocking.Licence;
import io.stowage.codecs.TroubleKind;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Creates the findings for a licence that is expiring or near its limits. */
public final class LicenceFindings {
    private static final long NOTICE_MS = TimeUnit.DAYS.toMillis(30);
    private static final double NEARLY_FULL = 0.9;

    private LicenceFindings() {}

    static void add(final List<Finding> findings, final Observation seen) {
        final Licence licence = seen.licence();
        final long nowMs = seen.status().timeMs();
        if (seen.isLicenceExpired()) {
            findings.add(Finding.of(
                    HealthCode.LICENCE_EXPIRED,
                    "the licence " + expiry(licence, nowMs) + ": new data is refused",
                    List.of()));
        } else if (licence.expiryMs() != 0 && licence.expiryMs() - nowMs <= NOTICE_MS) {
            findings.add(Finding.of(HealthCode.LICENCE_EXPIRING, "the licence " + expiry(licence, nowMs), List.of()));
        }
        addLimits(findings, seen);
    }

    /** Describes a licence's expiry, such as {@code expires in 3 d 4 h (2027-12-31T23:59:59Z)}. */
    public static String expiry(final Licence licence, final long nowMs) {
        if (licence.expiryMs() == 0) {
            return "never expires";
        }
        final String distance = Figures.duration(Math.abs(licence.expiryMs() - nowMs));
        return (licence.isExpiredAt(nowMs) ? "expired " + distance + " ago" : "expires in " + distance) + " ("
                + Instant.ofEpochMilli(licence.expiryMs()).truncatedTo(ChronoUnit.SECONDS) + ')';
    }

    private static void addLimits(final List<Finding> findings, final Observation seen) {
        final List<Concern> uncovered = seen.faults().stream()
                .filter(fault -> fault.kind() == TroubleKind.CAPACITY_UNLICENSED)
                .map(fault -> new Concern(
                        "chunk",
                        fault.subject(),
                        seen.fleet().chunkName(fault.subject()),
                        Figures.bytes(fault.found()) + " unused"))
                .sorted(Comparator.comparingInt(Concern::id))
                .toList();
        final List<String> full = new ArrayList<>(inUse(seen, LicenceLimit::isReached));
        if (!uncovered.isEmpty()) {
            full.add("the licence does not cover the capacity of " + Figures.count(uncovered.size(), "chunk"));
        }
        if (!full.isEmpty()) {
            findings.add(Finding.of(HealthCode.LICENCE_FULL, String.join("; ", full), uncovered));
        }
        inUse(seen, limit -> limit.share() >= NEARLY_FULL && !limit.isReached())
                .forEach(summary -> findings.add(Finding.of(HealthCode.LICENCE_NEARLY_FULL, summary, List.of())));
    }

    /**
     * Returns a list with one phrase that gives the usage of all licence limits matching {@code which}, or an empty
     * list if none matches.
     */
    private static List<String> inUse(final Observation seen, final Predicate<LicenceLimit> which) {
        final String limits = LicenceLimit.of(seen.licence()).stream()
                .filter(which)
                .map(LicenceLimit::text)
                .collect(Collectors.joining(", "));
        return limits.isEmpty() ? List.of() : List.of("licence in use: " + limits);
    }
}
