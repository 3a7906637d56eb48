package io.stowage.tools.demo;

import io.stowage.common.text.Json;
import io.stowage.common.text.Text;
import java.util.HexFormat;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The results of a demo run.
 *
 * @param allocationsPerSecond the rate during the workload.
 * @param p50Ns the median round trip of an allocation.
 * @param p99Ns its 99th percentile.
 * @param maxNs its maximum.
 * @param refused the number of refused requests, mostly for lack of space.
 * @param overcommitted the number of chunk tiers ever seen above their space limit.
 * @param underCounted the number of chunk tiers for which the server ever counted less than the actual usage.
 * @param stateHash the server's state hash when it stopped.
 * @param replayMatches whether replaying the journal gives the same state.
 * @param commands the number of commands in the log.
 * @param checks how often all chunks were checked.
 * @param difference the first mismatch between the server and the actual usage at the end; empty if there is none.
 */
record DemoReport(
        long allocations,
        long allocationsPerSecond,
        long p50Ns,
        long p99Ns,
        long maxNs,
        long refused,
        long overcommitted,
        long underCounted,
        long journalBytes,
        long stateHash,
        boolean replayMatches,
        long commands,
        long checks,
        String difference) {
    boolean isGood() {
        return overcommitted == 0 && underCounted == 0 && replayMatches && difference.isEmpty();
    }

    Map<String, @Nullable Object> json() {
        return Json.object(
                "allocations", allocations,
                "allocationsPerSecond", allocationsPerSecond,
                "rttNs", Json.object("p50", p50Ns, "p99", p99Ns, "max", maxNs),
                "refused", refused,
                "overcommitted", overcommitted,
                "underCounted", underCounted,
                "journalBytes", journalBytes,
                "stateHash", HexFormat.of().toHexDigits(stateHash),
                "replayMatches", replayMatches);
    }

    String text() {
        return "allocations     " + Text.count(allocations) + ", " + Text.count(allocationsPerSecond) + " a second; "
                + Text.count(refused) + " requests refused\n"
                + "round trip      p50 " + Text.latency(p50Ns) + ", p99 " + Text.latency(p99Ns) + ", max "
                + Text.latency(maxNs) + "\n"
                + "never over      "
                + (overcommitted == 0
                        ? "no chunk was ever seen above its limit"
                        : overcommitted + " CHUNKS WERE OVERCOMMITTED")
                + " (" + checks + " checks of all chunks)\n"
                + "never under     "
                + (underCounted == 0
                        ? "no chunk was ever counted below its actual usage"
                        : underCounted + " CHUNKS WERE UNDER-COUNTED")
                + "\n"
                + "at the end      "
                + (difference.isEmpty() ? "the server's view equals the actual usage, byte for byte" : difference)
                + "\n"
                + "journal         " + Text.count(commands) + " commands, " + Text.bytes(journalBytes) + "\n"
                + "state hash      " + HexFormat.of().toHexDigits(stateHash) + "; the replay of the journal "
                + (replayMatches ? "gives the same" : "gives ANOTHER ONE");
    }
}
