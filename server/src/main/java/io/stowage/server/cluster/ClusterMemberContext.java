package io.stowage.server.cluster;

import io.stowage.codecs.Role;
import io.stowage.engine.Limits;
import io.stowage.server.HostContext;
import io.stowage.server.ServerException;
import io.stowage.server.cluster.members.MemberListRules;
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
 * Settings of a member. Fluent; concluded once, by {@link ClusterMember#launch}. Not thread-safe. What belongs to sessions, media
 * driver, journal, elections and the log stands in contexts of their own: {@link #sessions()}, {@link #media()}, {@link #journal()},
 * {@link #elections()}, {@link #log()}.
 *
 * <p>{@link #limits}, {@link #maxCommandBytes} and {@code sessions().operatorMayActForOthers} decide what is refused, and
 * {@link #hashIntervalBytes} where states are compared: they have to be the same on all members, and a member that finds them
 * different stops.
 */
public final class ClusterMemberContext extends HostContext<ClusterMemberContext> {
    /** Default of {@link #hashIntervalBytes(long)}. */
    public static final long HASH_INTERVAL_BYTES_DEFAULT = 64L << 20;

    private static final long MIN_HASH_INTERVAL_BYTES = 4 << 10;

    private final ElectionContext elections = new ElectionContext();
    private final ReplicatedLogContext log = new ReplicatedLogContext();
    private @Nullable UUID clusterId;
    private @Nullable MemberEndpoints members;
    private @Nullable Path firstState;
    private boolean isFirstStateCopy;
    private int memberId;
    private String node = "";
    private long hashIntervalBytes = HASH_INTERVAL_BYTES_DEFAULT;
    private SyncLevel syncLevel = SyncLevel.PROCESS;
    private boolean isJournalOn = true;
    private long rulesHash;
    private boolean takesDatagrams = true;

    /** With the defaults, and no directory, cluster or members yet. */
    public ClusterMemberContext() {
        super(Limits.defaults());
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

    /**
     * On which node of the topology this member stands: when that enters maintenance, a leader lets another member lead.
     *
     * @param value name or id of the node, as the cluster knows it; empty: nothing is watched.
     */
    public ClusterMemberContext node(final String value) {
        requireNotConcluded();
        node = value;
        return this;
    }

    /** {@return name or id of the node on which this member stands; empty: not told} */
    public String node() {
        return node;
    }

    /**
     * Bytes of log from one comparison of the members' states to the next; the same on all members. Each takes the hash of its state,
     * which holds it up for that long.
     *
     * @param value bytes; 0: members compare their states only when one begins to lead.
     */
    public ClusterMemberContext hashIntervalBytes(final long value) {
        requireNotConcluded();
        hashIntervalBytes = value;
        return this;
    }

    /** {@return bytes of log from one comparison of the members' states to the next} */
    public long hashIntervalBytes() {
        return hashIntervalBytes;
    }

    /**
     * What an acknowledged command survives. PROCESS: the death of processes, and of a minority of machines; a power loss of a
     * majority loses acknowledged commands. BATCH: that too, for every append of the log is forced on a majority before it counts.
     *
     * @param value level, best the same on all members.
     */
    public ClusterMemberContext syncLevel(final SyncLevel value) {
        requireNotConcluded();
        syncLevel = value;
        return this;
    }

    /** {@return what an acknowledged command survives} */
    public SyncLevel syncLevel() {
        return syncLevel;
    }

    /**
     * Whether the member writes what it applies into a journal of its own, so that all tools work on its directory.
     *
     * @param value true by default.
     */
    public ClusterMemberContext journal(final boolean value) {
        requireNotConcluded();
        isJournalOn = value;
        return this;
    }

    /** {@return whether the member writes a journal of its own} */
    public boolean isJournalOn() {
        return isJournalOn;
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

    /**
     * Whether chunks may speak to the member in datagrams, on the port behind its own: thousands of them cost a row each, and no streams.
     *
     * @param value default: true.
     */
    public ClusterMemberContext takesDatagrams(final boolean value) {
        requireNotConcluded();
        takesDatagrams = value;
        return this;
    }

    /** {@return whether chunks may speak to the member in datagrams} */
    public boolean takesDatagrams() {
        return takesDatagrams;
    }

    /**
     * Checks the settings; they may not be changed afterwards.
     *
     * @throws ServerException if they do not fit together, naming them.
     */
    public ClusterMemberContext conclude() {
        concludeHost();
        require(
                clusterId != null && !clusterId.equals(new UUID(0, 0)),
                "clusterId is not set: give all members the same UUID, which 'stowage init' makes");
        require(members != null, "members are not set: name all of them like 0=host0:5710,1=host1:5710,2=host2:5710");
        members().member(memberId);
        require(
                hashIntervalBytes == 0 || hashIntervalBytes >= MIN_HASH_INTERVAL_BYTES,
                "hashIntervalBytes must be 0 or at least " + MIN_HASH_INTERVAL_BYTES + ": " + hashIntervalBytes);
        elections.conclude();
        log.conclude(media().termBufferLength());
        checkCommandLength(
                Math.min(longestCommandOfBatch(), log.maxMessageBytes()),
                "a batch of the journal and an eighth of the log's termLength");
        sessions().conclude();
        media().endpoint("").useEmbeddedDriver(true).conclude(directory());
        journal().directory(directory()).syncLevel(SyncLevel.PROCESS);
        require(
                !sessions().secrets().isEmpty() || members().areLoopback(),
                "without secrets a member serves this machine only, but the members are " + members()
                        + ": give all of them the secrets that 'stowage init --members' writes");
        rulesHash = hash("limits=" + limits() + " maxCommandBytes=" + maxCommandBytes() + " operatorMayActForOthers="
                + sessions().operatorMayActForOthers() + " hashIntervalBytes=" + hashIntervalBytes + " members="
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
        return "ClusterMemberContext{clusterId=" + clusterId + ", members=" + members + ", memberId=" + memberId
                + ", node="
                + node + ", hashIntervalBytes=" + hashIntervalBytes + ", syncLevel=" + syncLevel + ", isJournalOn="
                + isJournalOn + ", " + elections + ", " + log + ", " + super.toString() + '}';
    }
}
