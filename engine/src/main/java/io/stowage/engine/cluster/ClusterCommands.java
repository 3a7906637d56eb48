package io.stowage.engine.cluster;

import io.stowage.codecs.ClusterStartDecoder;
import io.stowage.codecs.RaiseChunkIdsDecoder;
import io.stowage.codecs.RaiseLevelDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.SetConfigDecoder;
import io.stowage.codecs.SetLicenceDecoder;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.LoggedLimits;
import io.stowage.engine.state.SafetyVersion;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.SpaceLimits;
import io.stowage.engine.state.Tables;
import io.stowage.engine.state.UnknownLevelException;

/** Handles cluster-wide commands: initialization, feature level, licence and settings. */
public final class ClusterCommands {
    private final Tables tables;
    private final ClusterTable cluster;
    private final ConfigTable config;
    private final SafetyVersion safety;
    private final ChunkTable chunks;
    private final SpaceLimits limits;
    private final CandidateIndex candidates;
    private final Replies replies;
    private final ClusterStartDecoder clusterStart = new ClusterStartDecoder();
    private final SetLicenceDecoder setLicence = new SetLicenceDecoder();
    private final SetConfigDecoder setConfig = new SetConfigDecoder();
    private final RaiseLevelDecoder raiseLevel = new RaiseLevelDecoder();
    private final RaiseChunkIdsDecoder raiseChunkIds = new RaiseChunkIdsDecoder();

    public ClusterCommands(final Tables tables, final CandidateIndex candidates, final Replies replies) {
        this.tables = tables;
        cluster = tables.cluster;
        config = tables.config;
        safety = tables.safety;
        chunks = tables.chunks;
        limits = tables.limits;
        this.candidates = candidates;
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
        final Setting setting = Setting.ofCode(setConfig.keyRaw());
        if (setting == null || !setting.isKnownAt(cluster.level())) {
            replies.send(command, ResultCode.MALFORMED, Reason.UNKNOWN_KEY, 0, setConfig.keyRaw());
        } else if (value < setting.minimum()) {
            replies.send(command, ResultCode.MALFORMED, Reason.BAD_VALUE, setting.minimum(), value);
        } else if (value > setting.maximum()) {
            replies.send(command, ResultCode.MALFORMED, Reason.BAD_VALUE, setting.maximum(), value);
        } else {
            if (setting == Setting.MIN_SPREAD && config.value(setting) == 0) {
                safety.allowSharedNodes();
            }
            config.value(setting, value);
            if (SpaceLimits.dependOn(setting)) {
                limits.rebuild(chunks);
            }
            candidates.invalidate();
            replies.send(command, ResultCode.OK);
        }
    }
}
