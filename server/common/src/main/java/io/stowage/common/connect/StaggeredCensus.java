package io.stowage.common.connect;

import io.stowage.server.health.MemberCensus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Gets a census from one of several members. Each can probe all members, and each that is asked costs a TLS handshake and
 * a round of probes. The others are therefore asked only if the first one fails, finds no leader, or is slow.
 */
final class StaggeredCensus {
    private StaggeredCensus() {}

    /**
     * Returns the first result that has a leader, or else the one with the most running members.
     *
     * @param members asks one member each; not empty.
     * @param headStart how long only the first member is asked.
     * @throws NoAnswerException if no member provides a result.
     */
    static MemberCensus take(final List<Supplier<MemberCensus>> members, final Duration headStart) {
        final List<CompletableFuture<MemberCensus>> pending = new ArrayList<>();
        pending.add(ask(members.getFirst()));
        final boolean isFirstEnough = pending.getFirst()
                .handle((census, _) -> census != null && census.hasLeader())
                .completeOnTimeout(false, headStart.toNanos(), TimeUnit.NANOSECONDS)
                .join();
        if (!isFirstEnough) {
            members.stream().skip(1).map(StaggeredCensus::ask).forEach(pending::add);
        }
        return best(pending);
    }

    private static CompletableFuture<MemberCensus> ask(final Supplier<MemberCensus> member) {
        return CompletableFuture.supplyAsync(member, RequestThreads::start);
    }

    private static MemberCensus best(final List<CompletableFuture<MemberCensus>> pending) {
        final CompletableFuture<MemberCensus> firstWithLeader = new CompletableFuture<>();
        final CompletableFuture<?>[] seen = pending.stream()
                .map(each -> each.handle(
                        (census, _) -> census != null && census.hasLeader() && firstWithLeader.complete(census)))
                .toArray(CompletableFuture<?>[]::new);
        CompletableFuture.anyOf(firstWithLeader, CompletableFuture.allOf(seen)).join();
        if (firstWithLeader.isDone()) {
            return firstWithLeader.resultNow();
        }
        return pending.stream()
                .filter(each -> !each.isCompletedExceptionally())
                .map(CompletableFuture::resultNow)
                .max(Comparator.comparingInt(census -> census.running().size()))
                .orElseThrow(() -> new NoAnswerException("no member answers over TLS. "
                        + pending.stream()
                                .map(each -> each.exceptionNow().getMessage())
                                .collect(Collectors.joining(". "))));
    }
}
