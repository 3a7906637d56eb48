package io.stowage.system.client;

import io.stowage.system.history.Operation;
import io.stowage.system.history.Operation.Outcome;
import io.stowage.system.history.Operation.Read;
import io.stowage.system.machine.Cluster;
import io.stowage.system.machine.Timeline;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/** Takes backups and restores them. The restored registers count as a read that lasted as long as the backup. */
public final class Backups {
    private final Cluster cluster;
    private final Timeline timeline;
    private final String tlsDirectory = "backup-" + UUID.randomUUID();
    private final List<Operation> reads = new CopyOnWriteArrayList<>();

    Backups(final Cluster cluster, final Timeline timeline) {
        this.cluster = cluster;
        this.timeline = timeline;
    }

    /** Returns whether the backup reported that it is complete. Throws if it did, but cannot be restored. */
    public synchronized boolean takeAndRestore(final boolean isOverTls) {
        final String directory = isOverTls ? tlsDirectory : "backup-" + UUID.randomUUID();
        final String source = isOverTls
                ? cluster.clientFiles("operator").toString()
                : cluster.initialFiles(cluster.machines().getFirst()) + " --once";
        final long startNs = timeline.nowNs();
        try {
            final String output = cluster.stowage("cluster backup --timeout 30 --to " + directory + " --dir " + source);
            if (output.contains("may lack recent commands")) {
                timeline.log("backup: " + output);
                return false;
            }
        } catch (final IllegalStateException failure) {
            timeline.log("backup: " + failure.getMessage());
            return false;
        }
        final long endNs = timeline.nowNs();
        final String restored = "restored-" + UUID.randomUUID();
        cluster.stowage("cluster restore --from " + directory + " --dir " + restored);
        final Map<String, Long> settings = cluster.stowage("export " + restored)
                .lines()
                .filter(line -> line.contains("\"setConfig\""))
                .map(line -> JsonMapper.shared().readTree(line))
                .collect(Collectors.toMap(
                        row -> row.required("key").asString(),
                        row -> row.required("value").asLong()));
        reads.add(new Operation(
                "backup",
                Operation.NO_MEMBER,
                startNs,
                endNs,
                Outcome.ACKNOWLEDGED,
                0,
                new Read(Client.REGISTERS.stream()
                        .map(key -> settings.getOrDefault(key, 0L))
                        .toList())));
        timeline.log("restored: " + reads.getLast());
        return true;
    }

    /** Returns the history with the reads of the backups that ended before {@code timeNs}. */
    public List<Operation> addTo(final List<Operation> history, final long timeNs) {
        return Stream.concat(history.stream(), reads.stream().filter(read -> read.endNs() < timeNs))
                .sorted(Comparator.comparingLong(Operation::startNs))
                .toList();
    }
}
