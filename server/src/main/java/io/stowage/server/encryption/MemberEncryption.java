package io.stowage.server.encryption;

import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.stowage.codecs.Role;
import io.stowage.server.config.EncryptionMode;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.lifecycle.ServerException;
import io.stowage.server.session.Secrets;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.security.InvalidKeyException;
import java.security.SecureRandom;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** What all sockets of a member or a backup share: its mode, its secrets, who may send what, and counters. Thread-safe. */
public final class MemberEncryption {
    private static final SecureRandom RANDOM = new SecureRandom();
    /** The flag in a handshake's payload with which a peer says that it requires encryption. */
    private static final int REQUIRES_ENCRYPTION = 1;

    private final Supplier<Secrets> secrets;
    private final MemberEndpoints members;
    private final MemberEndpoints.@Nullable Member self;
    private final NanoClock clock;
    private final StreamOwners owners;
    private final Map<Rejection, AtomicLong> rejected = new EnumMap<>(Rejection.class);
    private final AtomicLong handshakes = new AtomicLong();
    private final Map<Rejection, InetSocketAddress> lastSources = new ConcurrentHashMap<>();
    private volatile EncryptionMode mode;
    private final AtomicLong unanswered = new AtomicLong();

    MemberEncryption(
            final EncryptionMode mode,
            final Supplier<Secrets> secrets,
            final MemberEndpoints members,
            final MemberEndpoints.@Nullable Member self,
            final NanoClock clock) {
        this.mode = mode;
        this.secrets = secrets;
        this.members = members;
        this.self = self;
        this.clock = clock;
        owners = new StreamOwners(clock);
        for (final Rejection reason : Rejection.values()) {
            rejected.put(reason, new AtomicLong());
        }
    }

    /** Returns the encryption of a member, or of a command that acts for it. Throws if it needs a secret that is missing. */
    public static MemberEncryption ofMember(
            final EncryptionMode mode,
            final Supplier<Secrets> secrets,
            final MemberEndpoints members,
            final int member) {
        if (mode != EncryptionMode.OFF) {
            for (final int id : members.ids()) {
                if (secrets.get().accepted(Role.MEMBER, Secrets.senderOf(id)).isEmpty()) {
                    throw new ServerException(
                            "cluster.encryption needs the secrets of all members, but that of member " + id
                                    + " is missing; use the file 'secrets' that 'stowage init --members' wrote for a member");
                }
            }
        }
        return new MemberEncryption(mode, secrets, members, members.member(member), SystemNanoClock.INSTANCE).preload();
    }

    /** Returns the encryption of a backup, which authenticates with the operator secret. */
    public static MemberEncryption ofBackup(
            final EncryptionMode mode, final Secrets secrets, final MemberEndpoints members) {
        return new MemberEncryption(mode, () -> secrets, members, null, SystemNanoClock.INSTANCE).preload();
    }

    /** Loads the algorithms in the background, which would otherwise delay the media driver's first handshake. */
    private MemberEncryption preload() {
        if (isEnabled()) {
            Thread.ofPlatform().daemon().name("stowage-cipher-preload").start(() -> {
                try {
                    new NoiseHandshake(new byte[0], randomKey(), randomKey()).write(payload(0));
                } catch (final InvalidKeyException impossible) {
                    throw new IllegalStateException(impossible);
                }
            });
        }
        return this;
    }

    /** Returns whether encryption is optional or required. This never changes. */
    public boolean isEnabled() {
        return mode != EncryptionMode.OFF;
    }

    /** Returns whether plaintext is refused. Once true, it stays true. */
    public boolean isRequired() {
        return mode == EncryptionMode.REQUIRED;
    }

    public StreamOwners owners() {
        return owners;
    }

    /** Returns whether an Aeron endpoint, as {@code host:port}, is one of the configured ports of a member. */
    public boolean isMemberEndpoint(final String endpoint) {
        return members.members().stream()
                .anyMatch(member -> IntStream.range(0, MemberEndpoints.PORTS)
                        .anyMatch(offset -> endpoint.equals(member.host() + ':' + (member.port() + offset))));
    }

    /** Returns whether a peer may send an Aeron frame to a local port, and counts a rejection if not. */
    public boolean admits(
            final PeerKind peer,
            final int port,
            final UnsafeBuffer frame,
            final int length,
            final InetSocketAddress source) {
        final boolean isAdmitted;
        if (FrameDescriptor.frameType(frame, 0) == HeaderFlyweight.HDR_TYPE_EXT) {
            isAdmitted = peer == PeerKind.MEMBER || !isRequired();
        } else {
            final long key = MemberStreams.keyOf(frame);
            isAdmitted = length >= MemberStreams.MIN_FRAME_LENGTH
                    && mayUse(peer, port, MemberStreams.streamId(key))
                    && owners.claim(key, peer, isRequired());
        }
        if (!isAdmitted) {
            reject(peer == PeerKind.PLAINTEXT ? Rejection.PLAINTEXT : Rejection.FORBIDDEN, source);
        }
        return isAdmitted;
    }

    /** Returns whether a plaintext frame only tests that this member runs: a setup or heartbeat for the archive, as {@code cluster status} sends. */
    public boolean isLivenessProbe(final int port, final UnsafeBuffer frame, final int length) {
        return isRequired()
                && self != null
                && port == self.archivePort()
                && length >= DataHeaderFlyweight.HEADER_LENGTH
                && (FrameDescriptor.frameType(frame, 0) == HeaderFlyweight.HDR_TYPE_SETUP
                        || DataHeaderFlyweight.isHeartbeat(frame, length));
    }

    private boolean mayUse(final PeerKind peer, final int port, final int streamId) {
        return switch (peer) {
            case MEMBER -> true;
            case PLAINTEXT ->
                !isRequired() || (self != null && port == self.port() && streamId == MemberStreams.INGRESS);
            case BACKUP ->
                self == null
                        || (port == self.consensusPort() && streamId == MemberStreams.CONSENSUS)
                        || (port == self.archivePort() && streamId == MemberStreams.ARCHIVE_CONTROL);
        };
    }

    /** Counts a dropped datagram or message. The source is null if it is not known. */
    public void reject(final Rejection reason, final @Nullable InetSocketAddress source) {
        Objects.requireNonNull(rejected.get(reason)).incrementAndGet();
        if (source != null) {
            lastSources.put(reason, source);
        }
    }

    public long rejectedCount(final Rejection reason) {
        return Objects.requireNonNull(rejected.get(reason)).get();
    }

    /** Returns how many handshakes that peers offered were begun since one last succeeded. It keeps growing with the wrong secrets. */
    public long unansweredCount() {
        return unanswered.get();
    }

    void onInitiation() {
        unanswered.incrementAndGet();
    }

    public long handshakeCount() {
        return handshakes.get();
    }

    /** Returns and forgets the source of the last datagram that was dropped for a reason. */
    @Nullable
    InetSocketAddress takeLastSource(final Rejection reason) {
        return lastSources.remove(reason);
    }

    byte[] payload(final int sessionId) {
        return ByteBuffer.allocate(2 * Integer.BYTES)
                .putInt(sessionId)
                .putInt(isRequired() ? REQUIRES_ENCRYPTION : 0)
                .array();
    }

    void onHandshake(final PeerKind peer, final byte[] payload) {
        handshakes.incrementAndGet();
        unanswered.set(0);
        if ((peer == PeerKind.MEMBER || isBackup())
                && (ByteBuffer.wrap(payload).getInt(Integer.BYTES) & REQUIRES_ENCRYPTION) != 0) {
            mode = EncryptionMode.REQUIRED;
        }
    }

    boolean isBackup() {
        return self == null;
    }

    int owner() {
        return self == null ? PresharedKey.OPERATOR : Secrets.senderOf(self.id());
    }

    Secrets secrets() {
        return secrets.get();
    }

    long nowNs() {
        return clock.nanoTime();
    }

    static int randomId() {
        return RANDOM.nextInt();
    }

    static byte[] randomKey() {
        final byte[] key = new byte[NoiseHandshake.KEY_LENGTH];
        RANDOM.nextBytes(key);
        return key;
    }
}
