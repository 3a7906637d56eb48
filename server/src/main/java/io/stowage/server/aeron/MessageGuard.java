package io.stowage.server.aeron;

import io.aeron.ControlledFragmentAssembler;
import io.aeron.FragmentAssembler;
import io.aeron.Image;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.AdminRequestDecoder;
import io.aeron.cluster.codecs.BackupQueryDecoder;
import io.aeron.cluster.codecs.ChallengeResponseDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.SessionCloseRequestDecoder;
import io.aeron.cluster.codecs.SessionConnectRequestDecoder;
import io.aeron.cluster.codecs.SessionKeepAliveDecoder;
import io.aeron.cluster.codecs.SessionMessageHeaderDecoder;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.ControlledFragmentHandler.Action;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import io.stowage.server.encryption.MemberEncryption;
import io.stowage.server.encryption.MemberStreams;
import io.stowage.server.encryption.PeerKind;
import io.stowage.server.encryption.Rejection;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Keeps plaintext clients out of the members' own sessions, and backups out of elections. Aeron Cluster believes the IDs
 * in a message, whichever stream it arrives on. Checking datagrams would not be enough: fragments and overlapping
 * datagrams can hide a message. Runs on the consensus module's thread.
 */
final class MessageGuard {
    private static final VarHandle RESPONSE_STREAM =
            AeronFields.handle("io.aeron.cluster.ClusterSession", "responseStreamId");
    private static final int BODY = MessageHeaderDecoder.ENCODED_LENGTH;
    /** Every message that is allowed has at least two longs, and they include the field that is checked. */
    private static final int MIN_LENGTH = BODY + 2 * Long.BYTES;

    private final MemberEncryption encryption;
    private final Long2ObjectHashMap<?> sessions;
    private final MessageHeaderDecoder message = new MessageHeaderDecoder();
    /** Whether the current fragment is exempt from the checks. */
    private boolean isTrusted;

    private MessageGuard(final MemberEncryption encryption, final Long2ObjectHashMap<?> sessions) {
        this.encryption = encryption;
        this.sessions = sessions;
    }

    static void install(final ConsensusModule module, final MemberEncryption encryption) {
        final Object agent = AeronFields.get(module, "conductor");
        final MessageGuard guard = new MessageGuard(
                encryption, (Long2ObjectHashMap<?>) AeronFields.get(agent, "sessionManager", "sessionByIdMap"));
        guard.guardIngress(AeronFields.get(agent, "ingressAdapter"));
        guard.guardConsensus(AeronFields.get(agent, "consensusAdapter"));
    }

    private void guardIngress(final Object adapter) {
        final String field = "udpFragmentAssembler";
        final ControlledFragmentHandler next =
                ((ControlledFragmentAssembler) AeronFields.get(adapter, field)).delegate();
        final ControlledFragmentHandler checked =
                (buffer, offset, length, header) -> isTrusted || allow(isClientMessage(buffer, offset, length))
                        ? next.onFragment(buffer, offset, length, header)
                        : Action.CONTINUE;
        AeronFields.set(adapter, field, new ControlledFragmentAssembler(checked) {
            @Override
            public Action onFragment(
                    final DirectBuffer buffer, final int offset, final int length, final Header header) {
                return admitFragment(MemberStreams.INGRESS, header)
                        ? super.onFragment(buffer, offset, length, header)
                        : Action.CONTINUE;
            }
        });
    }

    private void guardConsensus(final Object adapter) {
        final String field = "fragmentAssembler";
        final FragmentHandler next = ((FragmentAssembler) AeronFields.get(adapter, field)).delegate();
        final FragmentHandler checked = (buffer, offset, length, header) -> {
            if (isTrusted || allow(isBackupMessage(buffer, offset, length))) {
                next.onFragment(buffer, offset, length, header);
            }
        };
        AeronFields.set(adapter, field, new FragmentAssembler(checked) {
            @Override
            public void onFragment(final DirectBuffer buffer, final int offset, final int length, final Header header) {
                if (admitFragment(MemberStreams.CONSENSUS, header)) {
                    super.onFragment(buffer, offset, length, header);
                }
            }
        });
    }

    /** Aeron assembles fragments by the session ID in each frame, so that must be the stream's own. */
    private boolean admitFragment(final int streamId, final Header header) {
        final int sessionId = ((Image) header.context()).sessionId();
        isTrusted = !encryption.isRequired()
                || encryption.owners().of(MemberStreams.key(streamId, sessionId)) == PeerKind.MEMBER;
        return isTrusted || allow(header.sessionId() == sessionId);
    }

    private boolean isClientMessage(final DirectBuffer buffer, final int offset, final int length) {
        final int body = offset + BODY;
        return switch (templateOf(buffer, offset, length)) {
            // The member would encrypt its reply, and send it wherever the request says.
            case SessionConnectRequestDecoder.TEMPLATE_ID ->
                !MemberStreams.contains(buffer.getInt(
                        body + SessionConnectRequestDecoder.responseStreamIdEncodingOffset(), ByteOrder.LITTLE_ENDIAN));
            case SessionMessageHeaderDecoder.TEMPLATE_ID ->
                length >= AeronCluster.SESSION_HEADER_LENGTH
                        && !isMemberSession(
                                buffer, body + SessionMessageHeaderDecoder.clusterSessionIdEncodingOffset());
            case SessionKeepAliveDecoder.TEMPLATE_ID ->
                !isMemberSession(buffer, body + SessionKeepAliveDecoder.clusterSessionIdEncodingOffset());
            case SessionCloseRequestDecoder.TEMPLATE_ID ->
                !isMemberSession(buffer, body + SessionCloseRequestDecoder.clusterSessionIdEncodingOffset());
            case AdminRequestDecoder.TEMPLATE_ID ->
                !isMemberSession(buffer, body + AdminRequestDecoder.clusterSessionIdEncodingOffset());
            case ChallengeResponseDecoder.TEMPLATE_ID -> true;
            default -> false;
        };
    }

    private boolean isBackupMessage(final DirectBuffer buffer, final int offset, final int length) {
        final int template = templateOf(buffer, offset, length);
        return template == BackupQueryDecoder.TEMPLATE_ID || template == ChallengeResponseDecoder.TEMPLATE_ID;
    }

    private int templateOf(final DirectBuffer buffer, final int offset, final int length) {
        return length >= MIN_LENGTH && message.wrap(buffer, offset).schemaId() == MessageHeaderDecoder.SCHEMA_ID
                ? message.templateId()
                : -1;
    }

    private boolean isMemberSession(final DirectBuffer buffer, final int idOffset) {
        final Object session = sessions.get(buffer.getLong(idOffset, ByteOrder.LITTLE_ENDIAN));
        return session != null && (int) RESPONSE_STREAM.get(session) == MemberStreams.EGRESS;
    }

    private boolean allow(final boolean isAllowed) {
        if (!isAllowed) {
            encryption.reject(Rejection.FORBIDDEN, null);
        }
        return isAllowed;
    }
}
