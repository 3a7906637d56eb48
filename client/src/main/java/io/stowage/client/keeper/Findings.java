package io.stowage.client.keeper;

import io.stowage.client.space.DiskFinding;
import io.stowage.client.space.ExtentProtocol;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Passes the keeper's unresolved problems to the heartbeat, for {@code stowage health}. */
final class Findings {
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final KeeperComponents components;
    private final DiskComparisons comparisons;
    private final Repairs repairs;
    private final Tiering tiering;
    private long reportedAtNs;

    Findings(
            final KeeperComponents components,
            final DiskComparisons comparisons,
            final Repairs repairs,
            final Tiering tiering) {
        this.components = components;
        this.comparisons = comparisons;
        this.repairs = repairs;
        this.tiering = tiering;
    }

    void poll(final ExtentProtocol protocol, final long nowNs) {
        if (Math.abs(nowNs - reportedAtNs) >= INTERVAL_NS) {
            reportedAtNs = nowNs;
            report(protocol);
        }
    }

    private void report(final ExtentProtocol protocol) {
        final Map<Integer, Long> failing = new HashMap<>(repairs.failing());
        tiering.failing().forEach((chunk, count) -> failing.merge(chunk, count, Long::sum));
        protocol.diskFindings(
                finding(components.accounting().stale()),
                finding(comparisons.lost()),
                finding(comparisons.unknown()),
                finding(failing));
        final CallFailures.Call call = components.calls().failures().worst(each -> isCovered(each, !failing.isEmpty()));
        protocol.failingCall(call.kind(), call.subject());
        tiering.obstacles().report(protocol);
    }

    private boolean isCovered(final CallFailures.Call call, final boolean areCopiesFailing) {
        return switch (call.kind()) {
            case LIST, DELETE -> !components.chunks().isAlive((int) call.subject());
            case COPY -> areCopiesFailing || !components.chunks().isAlive((int) call.subject());
            case CONVERT -> areCopiesFailing;
            default -> false;
        };
    }

    KeeperStatus status() {
        return new KeeperStatus(
                repairs.count(),
                sum(components.accounting().stale()),
                components.orphans().count(),
                sum(comparisons.lost()),
                sum(comparisons.unknown()));
    }

    private static DiskFinding finding(final Map<Integer, Long> byChunk) {
        return byChunk.isEmpty()
                ? DiskFinding.NONE
                : new DiskFinding(
                        sum(byChunk),
                        Collections.max(byChunk.entrySet(), Map.Entry.comparingByValue())
                                .getKey());
    }

    private static long sum(final Map<Integer, Long> byChunk) {
        return byChunk.values().stream().mapToLong(Long::longValue).sum();
    }
}
