package io.stowage.server.admin;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.Exemplars;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.stowage.client.StowageException;
import io.stowage.client.blocking.BlockingQueries;
import io.stowage.server.admin.ChunkMetric.Scope;
import io.stowage.server.encryption.MemberEncryption;
import io.stowage.server.encryption.Rejection;
import io.stowage.server.lifecycle.QueuedOutput;
import io.stowage.server.tls.TlsListener;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the Prometheus collectors for the metrics pages. Only the leader exports cluster-wide metrics, so that a sum
 * over all members counts nothing twice.
 */
final class HostMetrics {
    private static final Logger LOGGER = LoggerFactory.getLogger(HostMetrics.class);
    private static final double NS_PER_SECOND = 1e9;

    private final HostStatus status;
    private final String version;
    private final StateReader reader;

    HostMetrics(final HostStatus status, final String version) {
        this.status = status;
        this.version = version;
        reader = new StateReader(status.queries());
    }

    /** Returns the collector for the metrics of the host, the cluster, and the chunks summed by rack and pool. */
    MultiCollector mainCollector() {
        return () -> {
            final MetricPage page = new MetricPage();
            final ServerCounters counters = status.counters();
            page.add(Metrics.INFO, 1, version, Objects.toString(status.cluster(), ""));
            page.add(Metrics.READY, status.notReadyReason().isEmpty() ? 1 : 0);
            page.add(Metrics.LEADS, status.isLeading() ? 1 : 0);
            page.add(Metrics.MEMBER_STATE, 1, status.memberState());
            page.add(Metrics.RECENT_ELECTIONS, status.recentElections());
            page.add(Metrics.OVERFLOWS, (double) status.overflowCount());
            final TlsListener tls = status.tls();
            page.add(Metrics.INVALID_FRAMES, status.driver == null ? 0 : (double) status.driver.invalidCount());
            page.add(Metrics.TLS_CONNECTIONS, tls == null ? 0 : tls.connectionCount());
            page.add(Metrics.TLS_REFUSED, tls == null ? 0 : (double) tls.refusedCount());
            page.add(Metrics.TLS_EXPIRY, tls == null ? 0 : (double) tls.expiry().getEpochSecond());
            final Instant caExpiry = tls == null ? null : tls.caExpiry();
            page.add(Metrics.TLS_CA_EXPIRY, caExpiry == null ? 0 : (double) caExpiry.getEpochSecond());
            page.add(Metrics.RELOAD_FAILED, status.hasReloadFailed() ? 1 : 0);
            page.add(Metrics.STORAGE_DAMAGED, status.storage.isDamaged() ? 1 : 0);
            page.add(Metrics.LOG_DROPPED, (double) QueuedOutput.droppedLines());
            page.add(Metrics.LAST_BACKUP, status.storage.lastBackupMs.get() / 1e3);
            addEncryption(page);
            if (counters != null) {
                addCounters(page, counters);
            }
            readState(page, Scope.RACK).addTo(page);
            final List<MetricSnapshot> snapshots = page.snapshots();
            if (counters != null) {
                snapshots.add(batchTimes(counters));
            }
            return new MetricSnapshots(snapshots);
        };
    }

    /** Returns the collector for the metrics of individual chunks. */
    MultiCollector chunkCollector() {
        return () -> {
            final MetricPage page = new MetricPage();
            readChunks().addTo(page);
            return new MetricSnapshots(page.snapshots());
        };
    }

    ChunkSums readChunks() {
        return readState(new MetricPage(), Scope.CHUNK);
    }

    private void addEncryption(final MetricPage page) {
        final MemberEncryption encryption = status.encryption();
        page.add(Metrics.PEER_ENCRYPTED, status.requiresEncryption() ? 1 : 0);
        page.add(Metrics.PEER_HANDSHAKES, encryption == null ? 0 : (double) encryption.handshakeCount());
        for (final Rejection reason : Rejection.values()) {
            page.add(
                    Metrics.PEER_REJECTED,
                    encryption == null ? 0 : (double) encryption.rejectedCount(reason),
                    reason.name().toLowerCase(Locale.ROOT));
        }
    }

    private static void addCounters(final MetricPage page, final ServerCounters counters) {
        for (final ServerCounter counter : ServerCounter.values()) {
            final long value = counters.get(counter);
            final Metric metric = counter.metric();
            page.add(metric, metric.metricName().endsWith("_seconds") ? value / NS_PER_SECOND : (double) value);
        }
    }

    private MetricSnapshot batchTimes(final ServerCounters counters) {
        final double seconds =
                (counters.get(ServerCounter.JOURNAL_TIME) + counters.get(ServerCounter.APPLY_TIME)) / NS_PER_SECOND;
        return new HistogramSnapshot(
                new MetricMetadata(Metrics.BATCH_TIME.metricName(), Metrics.BATCH_TIME.description()),
                List.of(new HistogramDataPointSnapshot(
                        status.batchTimes().buckets(), seconds, Labels.EMPTY, Exemplars.EMPTY, 0)));
    }

    /**
     * Returns the chunk metrics at the given scope, and for RACK adds the cluster-wide metrics to the page. Both are
     * empty on a follower, or if a query fails. Synchronized because both pages share the reader.
     */
    private synchronized ChunkSums readState(final MetricPage page, final Scope scope) {
        final UUID cluster = status.cluster();
        if (cluster == null || !status.isLeading()) {
            return new ChunkSums(scope);
        }
        final MetricPage read = new MetricPage();
        final BlockingQueries queries = reader.beginRead(cluster);
        final ClusterMetricsCollector state = new ClusterMetricsCollector(queries, read);
        try {
            if (scope == Scope.RACK) {
                state.addFindings();
                state.addCluster();
                state.addMembers();
                state.addEms();
                state.addPools();
                state.addSafety();
                state.addMoves();
            }
            final ChunkSums sums = new ChunkSums(scope).read(queries);
            page.addAll(read);
            return sums;
        } catch (final StowageException e) {
            reader.clearPoolCache();
            LOGGER.warn("cluster metrics are missing from this scrape: {}", e.getMessage());
            return new ChunkSums(scope);
        }
    }
}
