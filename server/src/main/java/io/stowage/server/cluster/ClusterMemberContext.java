package io.stowage.server.cluster;

import io.stowage.codecs.Role;
import io.stowage.server.HostContext;
import io.stowage.server.ServerException;
import io.stowage.server.cluster.members.MemberListRules;
import io.stowage.server.config.HostConfig;
import io.stowage.server.config.Key;
import io.stowage.server.journal.SyncLevel;
import io.stowage.server.session.Secrets;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Objects;
import java.util.UUID;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * What a member is launched with; concluded by {@link ClusterMember#launch}.
 *
 * <p>{@link #limits}, {@link #maxCommandBytes} and {@code sessions().operatorMayActForOthers} decide what is refused, and
 * {@link #hashIntervalBytes} where states are compared: they have to be the same on all members, and a member that finds them
 * different stops.
 */
public final class ClusterMemberContext extends HostContext<ClusterMemberContext> {
    private final ElectionContext elections;
    private final ReplicatedLogContext log;
    private @Nullable UUID clusterId;
    private @Nullable MemberEndpoints members;
    private @Nullable Path firstState;
    private boolean isFirstStateCopy;
    private int memberId;
    private long rulesHash;

    /** With the defaults, and no directory, cluster or members yet. */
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

    /** {@return how long members wait for each other, to be changed there} */
    public ElectionContext elections() {
        return elections;
    }

    /** {@return how the log that members agree on is sent and kept, to be changed there} */
    public ReplicatedLogContext log() {
        return log;
    }

    /** The cluster, the same for all members. A directory of another cluster is refused. */
    public ClusterMemberContext clusterId(final UUID value) {
        requireNotConcluded();
        clusterId = value;
        return this;
    }

    /** {@return the cluster} */
    public UUID clusterId() {
        return Objects.requireNonNull(clusterId, "clusterId is not set");
    }

    /**
     * All members, as {@link MemberEndpoints#parse}.
     *
     * @param value like {@code 0=host0:5710,1=host1:5710,2=host2:5710}.
     * @throws ServerException if it cannot be read.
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

    /** Which of the members this is. */
    public ClusterMemberContext memberId(final int value) {
        requireNotConcluded();
        memberId = value;
        return this;
    }

    /** {@return which of the members this is} */
    public int memberId() {
        return memberId;
    }

    /**
     * The state that a cluster begins with, where this member alone makes its first snapshot.
     *
     * @param value data directory of a server that stands alone, and is stopped; it is only read. Null: an empty state.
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

    /** Says that chunks may have joined since the first state was written, so that new ones get ids from far above. */
    public ClusterMemberContext firstStateIsCopy(final boolean value) {
        requireNotConcluded();
        isFirstStateCopy = value;
        return this;
    }

    /** {@return whether chunks may have joined since the first state was written} */
    public boolean isFirstStateCopy() {
        return isFirstStateCopy;
    }

    public ClusterMemberContext node(final String value) {
        config().set(Key.CLUSTER_NODE, value);
        return this;
    }

    public String node() {
        return config().text(Key.CLUSTER_NODE);
    }

    public ClusterMemberContext hashIntervalBytes(final long value) {
        config().set(Key.CLUSTER_HASH_INTERVAL_BYTES, value);
        return this;
    }

    public long hashIntervalBytes() {
        return config().number(Key.CLUSTER_HASH_INTERVAL_BYTES);
    }

    /**
     * What an acknowledged command survives. PROCESS: the death of processes, and of a minority of machines; a power loss of a
     * majority loses acknowledged commands. BATCH: that too, for every append of the log is forced on a majority before it counts.
     *
     * @param value level, best the same on all members.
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

    /** Whether the others accept this member as one of them, and not only as an address. */
    public boolean canProveItself() {
        final Secrets secrets = sessions().secrets();
        return secrets.isEmpty()
                || !secrets.accepted(Role.MEMBER, Secrets.senderOf(memberId)).isEmpty();
    }

    /** Over the settings that decide what is refused. */
    public long rulesHash() {
        return rulesHash;
    }

    /** {@return whether chunks may speak to the member in datagrams} */
    public boolean takesDatagrams() {
        return !config().text(Key.SERVER_DATAGRAM_PORT).strip().equalsIgnoreCase("none");
    }

    /**
     * Checks the settings; they may not be changed afterwards.
     *
     * @throws ServerException if they do not fit together, naming them.
     */
    public ClusterMemberContext conclude() {
        media().endpoint("").useEmbeddedDriver(true);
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
        rulesHash = hash("limits=" + limits() + " maxCommandBytes=" + maxCommandBytes() + " operatorMayActForOthers="
                + sessions().operatorMayActForOthers() + " hashIntervalBytes=" + hashIntervalBytes() + " members="
                + MemberListRules.signature(members()));
        return this;
    }

    private static long hash(final String text) {
        try {
            final byte[] digest = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return new UnsafeBuffer(digest).getLong(0);
        } catch (final NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    @Override
    public String toString() {
        return "ClusterMemberContext{clusterId=" + clusterId + ", members=" + members + ", memberId=" + memberId + ", "
                + super.toString() + '}';
    }
}
