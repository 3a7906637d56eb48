package io.stowage.server.cluster.join;

import io.aeron.protocol.HeaderFlyweight;
import io.stowage.codecs.LimitValuesDecoder;
import io.stowage.codecs.LimitValuesEncoder;
import io.stowage.engine.state.LoggedLimits;
import io.stowage.server.cluster.log.LogState.Condition;
import io.stowage.server.cluster.members.ListedHosts;
import io.stowage.server.cluster.session.InitialRules;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A query for another member's state, or its reply. Both have the same fields, after an Aeron header of the extension
 * type. Later releases may append fields.
 *
 * @param token identifies a query, and is repeated in its reply.
 * @param duplicateAddress in a reply, the address of another process that recently used the requester's member ID; otherwise empty.
 * @param offer in a reply, the level and limits with which the member would start a new cluster; null from a member up to 0.8 that holds the level.
 * @param abstains in a reply, whether the member is no candidate for now.
 */
record PeerMessage(
        boolean isReply,
        long token,
        PeerState state,
        ListedHosts hosts,
        String duplicateAddress,
        @Nullable InitialRules offer,
        boolean abstains) {
    static final int MAX_LENGTH = 8 << 10;

    /** The Aeron header: frame length 0, version 0, no flags, and the extension type. */
    private static final long HEADER = HeaderFlyweight.HDR_TYPE_EXT;

    private static final int MAGIC = 0x53_54_50_31;

    private static final int REPLY_FLAG = 1;

    /** A message with any flag is a reply, so a query has none. */
    private static final int ABSTAINS_FLAG = 2;

    static PeerMessage query(final long token, final PeerState state, final ListedHosts hosts) {
        return new PeerMessage(false, token, state, hosts, "", null, false);
    }

    @SuppressWarnings("EnumOrdinal")
    ByteBuffer encode() {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeLong(HEADER);
            out.writeInt(MAGIC);
            out.writeByte((isReply ? REPLY_FLAG : 0) | (abstains ? ABSTAINS_FLAG : 0));
            out.writeLong(token);
            out.writeInt(state.member());
            out.writeLong(state.identity().cluster().getMostSignificantBits());
            out.writeLong(state.identity().cluster().getLeastSignificantBits());
            out.writeInt(state.identity().restore());
            out.writeInt(state.identity().origin());
            out.writeByte(state.condition().ordinal());
            out.writeByte(state.activity().ordinal());
            out.writeLong(state.term());
            out.writeLong(state.logEnd());
            out.writeLong(state.votedTerm());
            out.writeLong(hosts.generation());
            out.writeByte(hosts.hosts().size());
            for (final Map.Entry<Integer, String> host : hosts.hosts().entrySet()) {
                out.writeInt(host.getKey());
                out.writeUTF(host.getValue());
            }
            out.writeUTF(duplicateAddress);
            out.writeLong(state.readableFrom());
            out.writeLong(state.lastBackupMs());
            if (offer != null) {
                final byte[] limits = new byte[LimitValuesEncoder.ENCODED_LENGTH];
                offer.limits().encode(new LimitValuesEncoder().wrap(new UnsafeBuffer(limits), 0));
                out.write(limits);
                out.writeShort(offer.level());
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        return ByteBuffer.wrap(bytes.toByteArray());
    }

    /** Decodes a message, or returns null if the bytes are not a valid one. */
    @SuppressWarnings("EnumOrdinal")
    static @Nullable PeerMessage decode(final byte[] bytes, final int length) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes, 0, length))) {
            if (in.readLong() != HEADER || in.readInt() != MAGIC) {
                return null;
            }
            final int flags = in.readUnsignedByte();
            final long token = in.readLong();
            final int member = in.readInt();
            final ClusterIdentity identity =
                    new ClusterIdentity(new UUID(in.readLong(), in.readLong()), in.readInt(), in.readInt());
            final Condition condition = Condition.values()[in.readByte()];
            final PeerState.Activity activity = PeerState.Activity.values()[in.readByte()];
            final long term = in.readLong();
            final long end = in.readLong();
            final long votedTerm = in.readLong();
            final long generation = in.readLong();
            final Map<Integer, String> hosts = new TreeMap<>();
            for (int left = in.readUnsignedByte(); left > 0; left--) {
                hosts.put(in.readInt(), in.readUTF());
            }
            final String duplicate = in.readUTF();
            final long readableFrom = in.readLong();
            final long backupMs = in.readLong();
            final PeerState state =
                    new PeerState(member, identity, condition, activity, term, end, votedTerm, readableFrom, backupMs);

            final UnsafeBuffer rest = new UnsafeBuffer(in.readNBytes(LimitValuesDecoder.ENCODED_LENGTH));
            final LoggedLimits limits = LoggedLimits.decode(new LimitValuesDecoder().wrap(rest, 0), rest.capacity());
            final InitialRules offer = limits == null ? null : new InitialRules(in.readUnsignedShort(), limits);

            return new PeerMessage(
                    flags != 0,
                    token,
                    state,
                    new ListedHosts(generation, hosts),
                    duplicate,
                    offer,
                    (flags & ABSTAINS_FLAG) != 0);
        } catch (final IOException | IndexOutOfBoundsException malformed) {
            return null;
        }
    }
}
