package io.stowage.client.keeper.internal.copy;

import io.stowage.client.keeper.internal.writes.CopyProgress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Finds the chunks on which copies hang, so that new copies avoid them. A stalled call does not say which of its chunks
 * is at fault, so one counts as hung if it is part of more stalled copies than any other.
 */
@SuppressWarnings("doclint:missing")
public final class HungDisks {
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    /** How long a stalled copy counts against its chunks, which may have recovered without completing it. */
    private static final long BLAME_NS = TimeUnit.MINUTES.toNanos(15);

    private final Set<Integer> hung = new TreeSet<>();
    private long checkedAtNs;

    Set<Integer> chunks() {
        return hung;
    }

    public void poll(final Collection<CopyProgress> copies, final long nowNs) {
        if (Math.abs(nowNs - checkedAtNs) < INTERVAL_NS) {
            return;
        }
        checkedAtNs = nowNs;
        hung.clear();
        final List<List<Integer>> stalled = copies.stream()
                .filter(copy -> copy.isStalled() && copy.idleNs() < BLAME_NS)
                .map(CopyProgress::awaitedChunks)
                .collect(Collectors.toCollection(ArrayList::new));
        while (stalled.size() > 1) {
            final Map<Integer, Long> counts = stalled.stream()
                    .flatMap(List::stream)
                    .collect(Collectors.groupingBy(chunk -> chunk, Collectors.counting()));
            final Map.Entry<Integer, Long> worst = Collections.max(counts.entrySet(), Map.Entry.comparingByValue());
            final List<List<Integer>> explained = stalled.stream()
                    .filter(each -> each.contains(worst.getKey()))
                    .toList();
            final long common = counts.keySet().stream()
                    .filter(chunk -> explained.stream().allMatch(each -> each.contains(chunk)))
                    .count();
            if (explained.size() > 1 && common == 1) {
                hung.add(worst.getKey());
            }
            stalled.removeAll(explained);
        }
    }
}
