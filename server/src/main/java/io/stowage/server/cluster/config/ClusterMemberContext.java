package io.stowage.server.cluster.config;

import io.stowage.codecs.Role;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.LoggedLimits;
import io.stowage.server.config.EncryptionMode;
import io.stowage.server.config.HostConfig;
import io.stowage.server.config.Key;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.config.SyncLevel;
import io.stowage.server.host.HostContext;
import io.stowage.server.lifecycle.ServerException;
import io.stowage.server.session.ClientIdentity;
import io.stowage.server.session.Secrets;
import io.stowage.server.snapshot.LimitsFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Objects;
import java.util.UUID;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The launch settings of a cluster member, which {@code ClusterMember.launch} validates and freezes.
 *
 * <p>{@link #limits}, {@link #maxCommandBytes} and {@code sessions().operatorMayActForOthers} take effect
 * through the log, once all members have them. {@link #hashIntervalBytes} must be the same on all members, and a
 * member whose value differs from the majority's stops.
 */
public final class ClusterMemberContext extends HostContext<ClusterMemberContext> {
    private final ElectionContext elections;
    private final ReplicatedLogContext log;
    private @Nullable UUID clusterId;
    private @Nullable MemberEndpoints members;
    private @Nullable Path firstState;
    private boolean isFirstStateCopy;
    private boolean hasServedBefore;
    private int memberId;

    /** Creates a context with default settings. The directory, cluster ID and members must still be set. */
    public ClusterMemberContext() {
        this(new HostConfig());
    }

    public ClusterMemberContext(final HostConfig config) {
        super(config);
        this.elections = new ElectionContext(config);
        this.log = new ReplicatedLogContext(config);
    }

    @Override
    protected ClusterMemberContext self() {
        return this;
    }

    @Override
    protected Membership membership() {
        return new Membership(clusterId(), memberId);
    }

    /** {@return the mutable election timeouts} */
    public ElectionContext elections() {
        return elections;
    }

    /** {@return the mutable settings of the replicated log} */
    public ReplicatedLogContext log() {
        return log;
    }

    /** Sets the cluster ID, which must be the same on all members. The directory of another cluster is refused. */
    public ClusterMemberContext clusterId(final UUID value) {
        requireNotConcluded();
        clusterId = value;
        return this;
    }

    /** {@return the cluster ID} */
    public UUID clusterId() {
        return Objects.requireNonNull(clusterId, "clusterId is not set");
    }

    /**
     * Sets the member list, in the format of {@link MemberEndpoints#parse}.
     *
     * @param value for example {@code 0=host0:5710,1=host1:5710,2=host2:5710}.
     * @throws ServerException if it is invalid.
     */
    public ClusterMemberContext members(final String value) {
        requireNotConcluded();
        members = MemberEndpoints.parse(value);
        return this;
    }

    /** {@return all members} */
    public MemberEndpoints members() {
        return Objects.requireNonNull(members, "members are not set");
    }

    /** Sets this member's ID, which must occur in the member list. */
    public ClusterMemberContext memberId(final int value) {
        requireNotConcluded();
        memberId = value;
        return this;
    }

    /** {@return this member's ID} */
    public int memberId() {
        return memberId;
    }

    /**
     * Sets the initial state of a new cluster, for a member that runs alone to create the cluster's first snapshot.
     *
     * @param value the data directory of a stopped standalone server, which is only read; null for an empty state.
     */
    public ClusterMemberContext firstState(final @Nullable Path value) {
        requireNotConcluded();
        firstState = value;
        return this;
    }

    /** {@return the directory whose state a new cluster begins with; null for an empty state} */
    public @Nullable Path firstState() {
        return firstState;
    }

    /**
     * Declares that the initial state is a copy that may lack recently registered chunks, so that new chunks get much
     * higher IDs.
     */
    public ClusterMemberContext firstStateIsCopy(final boolean value) {
        requireNotConcluded();
        isFirstStateCopy = value;
        return this;
    }

    /** {@return whether the initial state is a copy that may lack recently registered chunks} */
    public boolean isFirstStateCopy() {
        return isFirstStateCopy;
    }

    /** Sets whether this member is known to have served. If its directory is empty, it then forms no new cluster. */
    public ClusterMemberContext hasServedBefore(final boolean value) {
        requireNotConcluded();
        hasServedBefore = value;
        return this;
    }

    public boolean hasServedBefore() {
        return hasServedBefore;
    }

    public ClusterMemberContext node(final String value) {
        config().set(Key.CLUSTER_NODE, value);
        return this;
    }

    public String node() {
        return config().text(Key.CLUSTER_NODE);
    }

    public ClusterMemberContext encryption(final EncryptionMode value) {
        config().set(Key.CLUSTER_ENCRYPTION, value);
        return this;
    }

    public EncryptionMode encryption() {
        return config().choice(Key.CLUSTER_ENCRYPTION, EncryptionMode.class);
    }

    public ClusterMemberContext hashIntervalBytes(final long value) {
        config().set(Key.CLUSTER_HASH_INTERVAL_BYTES, value);
        return this;
    }

    public long hashIntervalBytes() {
        return config().number(Key.CLUSTER_HASH_INTERVAL_BYTES);
    }

    /**
     * Sets the durability of acknowledged commands. With PROCESS, they survive process crashes and the loss of a
     * minority of machines, but not a power loss of a majority. With BATCH they survive that too, because a majority
     * flushes each append before it is committed.
     *
     * @param value the level, which should be the same on all members.
     */
    public ClusterMemberContext syncLevel(final SyncLevel value) {
        config().set(Key.JOURNAL_SYNC, value);
        return this;
    }

    public SyncLevel syncLevel() {
        return journal().syncLevel();
    }

    public ClusterMemberContext journal(final boolean value) {
        config().set(Key.CLUSTER_JOURNAL, value);
        return this;
    }

    public boolean isJournalOn() {
        return config().isTrue(Key.CLUSTER_JOURNAL);
    }

    /**
     * Returns whether this member can authenticate to the others: it has a MEMBER secret, or no secrets are configured.
     */
    public boolean canProveItself() {
        final Secrets secrets = sessions().secrets();
        return secrets.isEmpty()
                || !secrets.accepted(Role.MEMBER, Secrets.senderOf(memberId)).isEmpty();
    }

    /** Returns the hash of the settings that must be the same on all members. */
    public long rulesHash() {
        return hash(sharedSettings());
    }

    /** Returns that hash as it is below feature level 6, where it includes the limits. */
    public long rulesHash(final LoggedLimits limits) {
        return hash("limits=" + limits.tables() + " maxCommandBytes=" + limits.maxCommandBytes()
                + " operatorMayActForOthers=" + limits.operatorMayActForOthers() + sharedSettings());
    }

    private String sharedSettings() {
        return " hashIntervalBytes=" + hashIntervalBytes() + " members="
                + members().signature();
    }

    /** {@return whether the configuration enables the datagram listener for chunks} */
    public boolean takesDatagrams() {
        return !config().text(Key.SERVER_DATAGRAM_PORT).strip().equalsIgnoreCase("none");
    }

    /**
     * Validates the settings and prevents further changes.
     *
     * @throws ServerException if they are invalid or inconsistent; the message names them.
     */
    public ClusterMemberContext conclude() {
        media().endpoint("").useEmbeddedDriver(true);
        requireDirectory();
        keepRecordedLimits();
        concludeHost();
        require(
                clusterId != null && !clusterId.equals(new UUID(0, 0)),
                "clusterId is not set: give all members the same UUID, which 'stowage init' generates");
        require(members != null, "members are not set: name all of them like 0=host0:5710,1=host1:5710,2=host2:5710");
        members().member(memberId);
        elections.conclude();
        log.conclude(media().termBufferLength());
        checkCommandLength(
                Math.min(longestCommandOfBatch(), log.maxMessageBytes()),
                "a batch of the journal and an eighth of the log's termLength");
        require(
                !sessions().secrets().isEmpty() || members().areLoopback(),
                "without secrets a member serves only this machine, but the members are " + members()
                        + ": give all of them the secrets that 'stowage init --members' writes");

        return this;
    }

    /** Raises configured limits that are below those of the data directory, because the log may need the rows. */
    private void keepRecordedLimits() {
        final Limits recorded = LimitsFile.read(directory());
        final String higher = recorded == null ? "" : LimitsFile.difference(recorded.max(limits()), limits());
        if (recorded != null && !higher.isEmpty()) {
            LoggerFactory.getLogger(ClusterMemberContext.class)
                    .warn("a cluster's limits cannot be lowered, so this member keeps {}", higher);
            limits(recorded.max(limits()));
        }
    }

    private static long hash(final String text) {
        return new UnsafeBuffer(ClientIdentity.sha256(text.getBytes(StandardCharsets.UTF_8))).getLong(0);
    }

    @Override
    public String toString() {
        return "ClusterMemberContext{clusterId=" + clusterId + ", members=" + members + ", memberId=" + memberId + ", "
                + super.toString() + '}';
    }
}
