package io.stowage.engine.cluster;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ClusterStartDecoder;
import io.stowage.codecs.RaiseChunkIdsDecoder;
import io.stowage.codecs.RaiseLevelDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResetPoolConfigDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.ServerStartDecoder;
import io.stowage.codecs.SetConfigDecoder;
import io.stowage.codecs.SetLicenceDecoder;
import io.stowage.codecs.SetPoolConfigDecoder;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.LoggedLimits;
import io.stowage.engine.state.PoolConfigTable;
import io.stowage.engine.state.SafetyVersion;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.SpaceLimits;
import io.stowage.engine.state.SteeringTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.state.UnknownLevelException;
import io.stowage.engine.table.RowTable;
import org.jspecify.annotations.Nullable;

/** Handles cluster-wide commands: initialization, feature level, licence, settings and their overrides. */
public final class ClusterCommands {
    private final Tables tables;
    private final ClusterTable cluster;
    private final ConfigTable config;
    private final SafetyVersion safety;
    private final SpaceLimits limits;
    private final CandidateIndex candidates;
    private final EnoughNodes enoughNodes;
    private final Replies replies;
    private final ClusterStartDecoder clusterStart = new ClusterStartDecoder();
    private final SetLicenceDecoder setLicence = new SetLicenceDecoder();
    private final SetConfigDecoder setConfig = new SetConfigDecoder();
    private final SetPoolConfigDecoder setPoolConfig = new SetPoolConfigDecoder();
    private final ResetPoolConfigDecoder resetPoolConfig = new ResetPoolConfigDecoder();
    private final RaiseLevelDecoder raiseLevel = new RaiseLevelDecoder();
    private final RaiseChunkIdsDecoder raiseChunkIds = new RaiseChunkIdsDecoder();
    private final ServerStartDecoder serverStart = new ServerStartDecoder();

    public ClusterCommands(final Tables tables, final CandidateIndex candidates, final Replies replies) {
        this.tables = tables;
        cluster = tables.cluster;
        config = tables.config;
        safety = tables.safety;
        limits = tables.limits;
        this.candidates = candidates;
        enoughNodes = new EnoughNodes(tables);
        this.replies = replies;
    }

    /** Sets the ID and random seed of a new cluster. Does nothing if it has already started. */
    public void start(final CommandContext command) {
        clusterStart.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        if (!cluster.isStarted()) {
            cluster.start(clusterStart.clusterHigh(), clusterStart.clusterLow(), clusterStart.seed());
        }
    }

    /**
     * Raises the feature level and sets any given limits for all later entries. A lower level is ignored.
     *
     * @throws UnknownLevelException if this build does not support the level.
     */
    public void raiseLevel(final CommandContext command) {
        raiseLevel.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final int level = raiseLevel.level();
        if (level > FeatureLevel.NEWEST) {
            throw new UnknownLevelException(level, (int) raiseLevel.release());
        }
        if (level > cluster.level()) {
            cluster.level(level);
            config.level(level);
        }
        final LoggedLimits logged = LoggedLimits.decode(raiseLevel.limits(), raiseLevel.limit());
        if (logged != null && cluster.level() >= FeatureLevel.V0_6) {
            tables.loggedLimits.put(logged);
            tables.enforceLimits();
        }
    }

    /**
     * Raises the next chunk ID to the command's value after a backup is restored, because lower IDs may have been
     * assigned since the backup was taken.
     */
    public void raiseChunkIds(final CommandContext command) {
        raiseChunkIds.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        cluster.raiseChunkIds((int) raiseChunkIds.firstNewChunk());
        cluster.markEstablished();
    }

    /**
     * Prepares for disks that know more than this state. A state without chunks may have replaced a lost one, and any
     * other may have been rolled back with its machine.
     */
    public void serverStart(final CommandContext command) {
        serverStart.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        if (cluster.peekChunkId() == 1 && tables.chunks.count() == 0) {
            cluster.markUnproven();
        } else {
            cluster.skipChunkIdsTo((int) serverStart.firstNewChunk());
        }
    }

    /** Stores the licence limits supplied by the service manager. */
    public void setLicence(final CommandContext command) {
        setLicence.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final long maxRawBytes = setLicence.maxRawBytes();
        final long expiryMs = setLicence.expiry();
        final long maxNodes = setLicence.maxNodes();
        final long maxChunks = setLicence.maxChunks();
        if (maxRawBytes < 0 || expiryMs < 0 || maxNodes > Integer.MAX_VALUE || maxChunks > Integer.MAX_VALUE) {
            replies.send(command, ResultCode.MALFORMED, Reason.BAD_VALUE, 0, Math.min(maxRawBytes, expiryMs));
            return;
        }
        cluster.licence((int) maxNodes, (int) maxChunks, maxRawBytes, expiryMs);
        replies.send(command, ResultCode.OK);
    }

    /** Changes a cluster setting, or refuses an unknown key or a value out of range. */
    public void setConfig(final CommandContext command) {
        setConfig.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final long value = setConfig.value();
        final Setting setting = findSetting(command, setConfig.keyRaw());
        if (setting != null && isInRange(command, setting, value)) {
            if (setting == Setting.MIN_SPREAD && config.value(setting) == 0) {
                safety.allowSharedNodes();
            }
            final boolean isChanged = value != config.value(setting);
            if (setConfig.reset() == BooleanType.TRUE && value == setting.defaultValue()) {
                config.reset(setting);
            } else {
                config.set(setting, value);
            }
            if (setting == Setting.MIN_SPREAD && cluster.level() >= FeatureLevel.V0_9) {
                tables.steering.set(
                        SteeringTable.Field.IS_SPREAD_PROVISIONAL,
                        value == 0 && setConfig.untilEnoughNodes() == BooleanType.TRUE);
            }
            follow(setting, isChanged);
            replies.send(command, ResultCode.OK);
        }
    }

    /** Resets a {@code MIN_SPREAD} that was lowered only until enough nodes have joined, if they have. */
    public void endProvisionalSpread() {
        if (tables.steering.is(SteeringTable.Field.IS_SPREAD_PROVISIONAL) && enoughNodes.exist()) {
            tables.steering.set(SteeringTable.Field.IS_SPREAD_PROVISIONAL, false);
            safety.allowSharedNodes();
            config.reset(Setting.MIN_SPREAD);
            follow(Setting.MIN_SPREAD, true);
        }
    }

    /** Gives a pool its own value of a setting. It is kept even if it equals the cluster's. */
    public void setPoolConfig(final CommandContext command) {
        setPoolConfig.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final Setting setting = findPerPoolSetting(command, setPoolConfig.keyRaw());
        if (setting != null && isInRange(command, setting, setPoolConfig.value())) {
            override(command, setPoolConfig.pool(), setting, setPoolConfig.value());
        }
    }

    /** Removes a pool's own value of a setting, if it has one. */
    public void resetPoolConfig(final CommandContext command) {
        resetPoolConfig.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final Setting setting = findPerPoolSetting(command, resetPoolConfig.keyRaw());
        if (setting != null) {
            override(command, resetPoolConfig.pool(), setting, PoolConfigTable.NO_OVERRIDE);
        }
    }

    private void override(final CommandContext command, final long poolId, final Setting setting, final long value) {
        final int pool = tables.pools.findById((int) poolId);
        if (pool == RowTable.NONE) {
            replies.send(command, ResultCode.CONFLICT, Reason.UNKNOWN_POOL, 0, poolId);
            return;
        }
        final long before = config.value(setting, pool);
        tables.poolConfig.set(pool, setting, value);
        follow(setting, before != config.value(setting, pool));
        replies.send(command, ResultCode.OK);
    }

    /** Returns the setting with this code if a pool can override it. Otherwise refuses the command and returns null. */
    private @Nullable Setting findPerPoolSetting(final CommandContext command, final int code) {
        final Setting setting = findSetting(command, code);
        if (setting != null && !setting.isPerPool()) {
            replies.send(command, ResultCode.MALFORMED, Reason.CLUSTER_WIDE_SETTING, 0, code);
            return null;
        }
        return setting;
    }

    /** Returns the setting with this code, or refuses the command and returns null. */
    private @Nullable Setting findSetting(final CommandContext command, final int code) {
        final Setting setting = Setting.ofCode(code);
        if (setting == null || !setting.isKnownAt(cluster.level())) {
            replies.send(command, ResultCode.MALFORMED, Reason.UNKNOWN_KEY, 0, code);
            return null;
        }
        return setting;
    }

    /** Returns whether the setting can have this value, and refuses the command if not. */
    private boolean isInRange(final CommandContext command, final Setting setting, final long value) {
        final long nearest = Math.clamp(value, setting.minimum(), setting.maximum());
        if (nearest != value) {
            replies.send(command, ResultCode.MALFORMED, Reason.BAD_VALUE, nearest, value);
        }
        return nearest == value;
    }

    /** Updates what is derived from a setting that was just written. */
    private void follow(final Setting setting, final boolean isChanged) {
        if (SpaceLimits.dependOn(setting)) {
            limits.rebuild();
        }
        if (setting == Setting.SURVIVE_LOSS_OF && isChanged) {
            safety.outdateAll();
        }
        candidates.invalidate();
    }
}
