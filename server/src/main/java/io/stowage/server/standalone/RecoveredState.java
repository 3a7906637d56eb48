package io.stowage.server.standalone;

import io.stowage.engine.Engine;
import io.stowage.engine.command.ReplySink;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.LoggedLimits;
import io.stowage.server.admin.HostStatus;
import io.stowage.server.admin.LoopMeter;
import io.stowage.server.audit.AuditLog;
import io.stowage.server.config.SyncLevel;
import io.stowage.server.config.UpgradePolicy;
import io.stowage.server.host.FeatureLevelUpgrade;
import io.stowage.server.host.HostDirectory;
import io.stowage.server.host.NewChunkIds;
import io.stowage.server.ingress.RequestBatch;
import io.stowage.server.journal.Journal;
import io.stowage.server.journal.JournalAppender;
import io.stowage.server.journal.JournalDurability;
import io.stowage.server.journal.JournalReader;
import io.stowage.server.lifecycle.ServerException;
import io.stowage.server.replay.JournalReplay;
import io.stowage.server.replay.ReplayProgress;
import io.stowage.server.snapshot.LimitsFile;
import io.stowage.server.snapshot.SnapshotMaker;
import io.stowage.server.snapshot.SnapshotStore;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A standalone server's state after it has loaded the newest snapshot and replayed the rest of the journal. Recovery
 * writes {@code ClusterStart} to a new directory, and always closes the sessions of the previous run.
 *
 * @param engine the recovered engine, to be closed by the caller.
 * @param log journals and applies new commands.
 * @param batch the batch that the main loop fills.
 * @param entries the server's own pending log entries.
 * @param meter measures the batches.
 * @param upgrade raises the feature level.
 * @param clusterId the cluster that the directory belongs to.
 */
record RecoveredState(
        Engine engine,
        CommandLog log,
        RequestBatch batch,
        HostEntries entries,
        LoopMeter meter,
        FeatureLevelUpgrade upgrade,
        UUID clusterId) {
    private static final Logger LOGGER = LoggerFactory.getLogger(RecoveredState.class);

    static RecoveredState open(
            final StandaloneServer.Context ctx,
            final Journal journal,
            final HostStatus status,
            final AuditLog auditLog) {
        final ReplayProgress progress = progressReporter(journal, status);
        final String cut = journal.recovery().message();
        if (cut != null) {
            LOGGER.warn("{}", cut);
        }
        HostDirectory.requireNothingLost(ctx.directory(), journal);
        final long changed = snapshotIfLimitsChanged(ctx, journal);
        final Engine engine = restore(ctx);
        engine.auditListener(auditLog);
        boolean isOpen = false;
        try {
            if (engine.position() < changed) {
                throw new ServerException("the snapshot at position " + changed
                        + ", where the limits were changed, cannot be loaded; start with the old limits, which are recorded in "
                        + LimitsFile.of(ctx.directory()));
            }
            replay(ctx, journal, engine, progress);
            HostDirectory.requireValidState(ctx, engine, ctx.clusterId(), ctx.startAfresh().length > 0);
            // After a restore of older files, they would pass for states of the log that is written from here on.
            final Path aside = new SnapshotStore(ctx.directory()).setHistoryAsideBeyond(engine.position());
            if (aside != null) {
                LOGGER.warn("history snapshots beyond the end of the journal were set aside in {}", aside);
            }
            final UUID clusterId = clusterOf(ctx, engine);
            final long high = clusterId.getMostSignificantBits();
            final long low = clusterId.getLeastSignificantBits();
            final JournalAppender appender = journal.appender();
            final HostEntries entries = new HostEntries();
            final LoopMeter meter = new LoopMeter(ctx.nanoClock(), status.batchTimes());
            final CommandLog log = new CommandLog(
                    appender,
                    engine,
                    status.events(),
                    meter,
                    ctx.directory(),
                    ctx.journal().minFreeBytes());
            final RequestBatch batch =
                    new RequestBatch(appender, ctx.epochClock(), engine.timestampMs(), ctx.maxBatchCommands());
            if (!engine.isStarted()) {
                entries.addClusterStart(
                        batch, high, low, ctx.sessions().random().nextLong());
                if (ctx.startAfresh().length > 0) {
                    entries.addStartAfresh(batch, firstNewChunk(ctx, engine), ctx.startAfresh());
                }
            }
            final FeatureLevelUpgrade upgrade = new FeatureLevelUpgrade(ctx.upgradePolicy(), journal.lock(), engine);
            upgrade.markLoaded();
            final LoggedLimits limits = ctx.configuredLimits();
            final FeatureLevelUpgrade.Entry raise =
                    (raised, release) -> entries.addRaiseLevel(batch, raised, release, limits);
            final int level = engine.isStarted() ? upgrade.raiseStandalone(raise) : upgrade.raiseToFirstLevel(raise);
            if (engine.level() >= FeatureLevel.V0_6 && !limits.equals(engine.loggedLimits())) {
                entries.addRaiseLevel(batch, level, FeatureLevel.release(level), limits);
            }
            final boolean isCopy = journal.lock().isCopy() && engine.isStarted();
            final boolean canRaiseIds = level >= FeatureLevel.V0_3;
            if (isCopy && canRaiseIds) {
                LOGGER.info(
                        "{} is a copy, or may have lost commands: chunks that it does not know keep their ids, and new chunks get higher ids",
                        ctx.directory());
                entries.addRaiseChunkIds(batch, firstNewChunk(ctx, engine));
            } else if (isCopy) {
                LOGGER.warn(
                        "{} is a copy, and upgrade.level = hold keeps a feature level that cannot handle that:"
                                + " chunks that joined since it was made may get each other's ids; remove the setting before they start",
                        ctx.directory());
            } else if (level >= FeatureLevel.V0_9 && mayBeOutdated(ctx, engine)) {
                entries.addServerStart(batch, firstNewChunk(ctx, engine));
            }
            engine.levelHeldBy(ctx.upgradePolicy() == UpgradePolicy.HOLD ? Long.MIN_VALUE : 0);
            entries.addAllSessionsClosed(batch);
            log.process(batch, ReplySink.NONE, ctx.nanoClock().nanoTime());
            status.observe(engine);
            if (ctx.journal().syncLevel() == SyncLevel.PROCESS) {
                // Flush first: the mark file must not be updated before the cluster ID and the raised chunk IDs are
                // durable.
                JournalDurability.force(ctx.directory(), journal.recovery().position());
            }
            journal.lock().cluster(high, low);
            if (!isCopy || canRaiseIds) {
                journal.lock().sign();
            }
            if (changed > 0) {
                new SnapshotStore(ctx.directory()).changeLimits(changed);
            }
            LimitsFile.write(ctx.directory(), ctx.limits());
            isOpen = true;
            return new RecoveredState(engine, log, batch, entries, meter, upgrade, clusterId);
        } finally {
            if (!isOpen) {
                engine.close();
            }
        }
    }

    /**
     * If the engine's table size limits have changed, makes sure that a snapshot taken with the old ones covers the
     * whole journal, because a replay with the new ones could grant or refuse different commands. Returns the journal's
     * end position in that case, otherwise 0.
     */
    private static long snapshotIfLimitsChanged(final StandaloneServer.Context ctx, final Journal journal) {
        final Limits before = LimitsFile.read(ctx.directory());
        final long end = journal.recovery().position();
        if (before == null || before.equals(ctx.limits()) || end == 0) {
            return 0;
        }
        final SnapshotStore store = new SnapshotStore(ctx.directory());
        if (store.newestPosition() < end) {
            LOGGER.info("the limits have changed: first saving the state at position {} with the old limits", end);
            new SnapshotMaker(ctx.directory(), before)
                    .make(ReplayProgress.NONE)
                    .warnings()
                    .forEach(LOGGER::warn);
        }
        return end;
    }

    private static ReplayProgress progressReporter(final Journal journal, final HostStatus status) {
        final AtomicLong replayed = new AtomicLong();
        final long end = journal.recovery().position();
        status.waitsFor(() -> "the journal to be replayed: " + replayed + " of " + end + " bytes done");
        return (entries, position, timestampMs) -> replayed.set(position);
    }

    private static Engine restore(final StandaloneServer.Context ctx) {
        final SnapshotStore store = new SnapshotStore(ctx.directory());
        store.deleteUnfinished();
        final SnapshotStore.Restored restored = store.restore(ctx.limits());
        restored.warnings().forEach(LOGGER::warn);
        if (restored.engine().position() > 0) {
            LOGGER.info("loaded the snapshot at position {}", restored.engine().position());
        }
        return restored.engine();
    }

    private static void replay(
            final StandaloneServer.Context ctx,
            final Journal journal,
            final Engine engine,
            final ReplayProgress progress) {
        final long startNs = ctx.nanoClock().nanoTime();
        try (JournalReader reader = journal.reader(engine.position())) {
            final JournalReplay.Result result = JournalReplay.run(reader, engine, JournalReplay.TO_THE_END, progress);
            if (result.entries() > 0) {
                LOGGER.info(
                        "replayed {} entries to position {} in {} ms",
                        result.entries(),
                        result.position(),
                        TimeUnit.NANOSECONDS.toMillis(ctx.nanoClock().nanoTime() - startNs));
            }
        }
    }

    /** No disk knows a UUID that was just generated, and a start afresh expects the old disks. */
    private static boolean mayBeOutdated(final StandaloneServer.Context ctx, final Engine engine) {
        return engine.isStarted() || (ctx.clusterId() != null && ctx.startAfresh().length == 0);
    }

    private static long firstNewChunk(final StandaloneServer.Context ctx, final Engine engine) {
        return NewChunkIds.first(engine, ctx.epochClock().time(), ctx.sessions().random());
    }

    private static UUID clusterOf(final StandaloneServer.Context ctx, final Engine engine) {
        if (engine.isStarted()) {
            return new UUID(engine.clusterHigh(), engine.clusterLow());
        }
        final UUID wanted = ctx.clusterId();
        return wanted != null ? wanted : newCluster(ctx);
    }

    /** Returns a version 4 UUID from the configured random source. */
    private static UUID newCluster(final StandaloneServer.Context ctx) {
        final long high = (ctx.sessions().random().nextLong() & ~0xF000L) | 0x4000L;
        final long low = (ctx.sessions().random().nextLong() & ~(3L << 62)) | (1L << 63);
        return new UUID(high, low);
    }
}
