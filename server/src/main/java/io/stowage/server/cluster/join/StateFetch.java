package io.stowage.server.cluster.join;

import io.aeron.exceptions.AeronException;
import io.stowage.codecs.wire.FileErrors;
import io.stowage.codecs.wire.HostPort;
import io.stowage.probe.linux.Errno;
import io.stowage.probe.linux.SystemCallException;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.cluster.log.LogCopy;
import io.stowage.server.cluster.log.LogCopySource;
import io.stowage.server.cluster.log.LogFiles;
import io.stowage.server.cluster.log.LogState;
import io.stowage.server.cluster.log.LogState.Condition;
import io.stowage.server.cluster.log.RecordedLog;
import io.stowage.server.cluster.members.MemberNameResolver;
import io.stowage.server.cluster.session.MemberCredentials;
import io.stowage.server.host.HostDirectory;
import io.stowage.server.lifecycle.DiskFaults;
import io.stowage.server.lifecycle.ServerException;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One attempt to copy the leader's state and to install it. It blocks; only {@link #abandon} may be called meanwhile. */
public final class StateFetch {
    private static final Logger LOGGER = LoggerFactory.getLogger(StateFetch.class);
    private static final long COPY_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(20);
    private static final long SECRET_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final ClusterMemberContext ctx;
    private final OwnState own;
    private final MemberNameResolver names;
    private final PeerProbe probe;
    private @Nullable StagedCopy staged;
    private volatile boolean isAbandoned;

    StateFetch(
            final ClusterMemberContext ctx, final OwnState own, final MemberNameResolver names, final PeerProbe probe) {
        this.ctx = ctx;
        this.own = own;
        this.names = names;
        this.probe = probe;
    }

    /** Copies the leader's snapshot and log into the staging directory. Returns false if another attempt may succeed. */
    public boolean copy(final JoinRules.Fetch leader) throws IOException {
        requireAcceptedSecret(leader.source());
        staged = new StagedCopy(ctx.directory());
        try {
            if (isIntact()) {
                makeSpace();
            }
            return copy(staged, leader);
        } catch (final IOException | ServerException | AeronException e) {
            discard();
            if (isFatal(e)) {
                throw e;
            }
            LOGGER.warn("member {} could not fetch the state: {}", ctx.memberId(), FileErrors.describe(e));
            return false;
        }
    }

    /** Replaces the member's log with the finished copy. Returns false if the copy is unusable. */
    public boolean install(final ClusterIdentity identity, final long votedTerm) throws IOException {
        final StagedCopy copy = Objects.requireNonNull(staged);
        try {
            final LogState copied = copy.verify();
            HostDirectory.writeMemberNumber(ctx.directory(), ctx.memberId());
            copy.install(identity, votedTerm, names.list());
            own.identity(identity);
            own.log(copied);
            LOGGER.info("member {} has fetched the state, up to log position {}", ctx.memberId(), copied.end());
            return true;
        } catch (final IOException | ServerException | AeronException e) {
            if (copy.isInstalling() || isFatal(e)) {
                throw e;
            }
            LOGGER.warn("member {} could not fetch the state: {}", ctx.memberId(), FileErrors.describe(e));
            return false;
        } finally {
            discard();
        }
    }

    /** Makes a running or later copy return false. */
    public void abandon() {
        isAbandoned = true;
    }

    /** Deletes what was copied and not installed. */
    public void discard() {
        if (staged != null) {
            staged.discard();
        }
    }

    /** A failing disk would fail the next attempt too. */
    private boolean isFatal(final Exception failure) {
        return failure instanceof IOException && !isIntact();
    }

    /** A member with an intact log fetches the state only to save time, and starts with that log if it cannot. */
    private boolean isIntact() {
        return own.log().condition() == Condition.INTACT;
    }

    /**
     * Throws if the source member rejects this member's secret. The copy itself needs only the operator's secret, so a
     * member with a wrong secret would otherwise join, and fail in a later election.
     */
    private void requireAcceptedSecret(final int source) {
        if (!isIntact()
                && ctx.canProveItself()
                && RecordedLog.rejects(RecordedLog.remoteContext(
                                ctx.media().aeronDirectoryName(),
                                ctx.members().member(source).archive(),
                                ctx.members().member(ctx.memberId()).host(),
                                SECRET_TIMEOUT_NS)
                        .credentialsSupplier(new MemberCredentials(ctx.clusterId(), ctx.memberId(), ctx.sessions())))) {
            throw new ServerException(
                    "member " + source + " rejects the secret of member " + ctx.memberId()
                            + ", which a rotation, restore or adopt may have replaced; copy the file 'secrets' from another member");
        }
    }

    /**
     * Deletes this member's old log if disk space runs low while the leader's log is copied. That is safe, because a
     * majority confirms the leader without this member. Throws if there is no old log and the disk is full.
     */
    private void makeSpace() throws IOException {
        final long freeBytes = ctx.directory().toFile().getUsableSpace();
        if (freeBytes >= Math.max(ctx.journal().minFreeBytes(), DiskFaults.FULL_BYTES)) {
            return;
        }
        if (isIntact()) {
            throw new ServerException("its disk is nearly full");
        }
        final LogFiles files = new LogFiles(ctx.directory());
        if (own.log().condition() != Condition.EMPTY && Files.exists(files.archive())) {
            final String cause = "its log was deleted to make space for the leader's";
            LOGGER.warn("member {}: {}", ctx.memberId(), cause);
            files.markUnusable(cause);
            own.log(LogState.unusable(cause));
            IoUtil.delete(files.archive().toFile(), false);
        } else if (freeBytes < DiskFaults.FULL_BYTES) {
            // The cause needs its number, because the disk is no longer full once the copy has been discarded.
            throw new IOException(new SystemCallException("copying the leader's state", Errno.ENOSPC.code()));
        }
    }

    private boolean copy(final StagedCopy staged, final JoinRules.Fetch leader) throws IOException {
        final LogCopySource source = new LogCopySource(
                List.of(ctx.members().member(leader.source())),
                names,
                true,
                ctx.sessions().secrets(),
                probe.encryption(),
                HostPort.bracketed(probe.address().getHostAddress()),
                ctx.log().segmentBytes(),
                COPY_TIMEOUT_NS);
        try (LogCopy copy = staged.start(source)) {
            while (!isAbandoned) {
                if (copy.isComplete()) {
                    return true;
                }
                if (copy.work() == 0) {
                    makeSpace();
                    LockSupport.parkNanos(IDLE_NS);
                }
            }
            return false;
        }
    }
}
