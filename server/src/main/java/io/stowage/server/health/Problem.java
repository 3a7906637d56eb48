package io.stowage.server.health;

import java.util.List;

/**
 * A finding and the findings that it causes, displayed as one item.
 *
 * @param consequences the caused findings, none more severe than the cause.
 */
public record Problem(Finding cause, List<Finding> consequences) {
    /**
     * Groups each finding under the one that causes it, unless it is more severe than that cause. All others start
     * their own group, in their original order.
     */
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
