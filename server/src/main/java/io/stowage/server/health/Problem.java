package io.stowage.server.health;

import java.util.List;

/**
 * A finding and the findings that it causes, displayed as one item.
 *
 * @param consequences the caused findings, none more severe than the cause.
 */
public record Problem(Finding cause, List<Finding> consequences) {
    /** Groups findings by cause. The order is kept, and each finding appears exactly once. */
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
