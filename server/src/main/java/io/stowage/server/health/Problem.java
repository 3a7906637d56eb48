package io.stowage.server.health;

import java.util.List;

/**
 * One item for people to read: a finding, and the findings that it causes.
 *
 * @param consequences never more severe than the cause.
 */
public record Problem(Finding cause, List<Finding> consequences) {
    /** Keeps the order of the findings, and contains each of them exactly once. */
    static List<Problem> of(final List<Finding> findings) {
        return findings.stream()
                .filter(finding -> findings.stream().noneMatch(other -> causes(other, finding)))
                .map(cause -> new Problem(
                        cause,
                        findings.stream().filter(other -> causes(cause, other)).toList()))
                .toList();
    }

    private static boolean causes(final Finding cause, final Finding other) {
        return other.cause() == cause.code() && other.level().compareTo(cause.level()) <= 0;
    }
}
