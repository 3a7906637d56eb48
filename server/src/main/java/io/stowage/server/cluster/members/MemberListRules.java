package io.stowage.server.cluster.members;

import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.SetMemberListDecoder;
import io.stowage.engine.command.CommandShape;
import io.stowage.server.config.MemberEndpoints;
import org.agrona.DirectBuffer;

/**
 * Validates a member list against the cluster's configuration, which the engine does not know. The list must contain
 * exactly the configured members, and may move only those that are configured with a host name of their own. All
 * members have the same configuration, so they reach the same result. The engine does all other checks.
 */
public final class MemberListRules {
    private final MemberEndpoints members;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final SetMemberListDecoder list = new SetMemberListDecoder();
    private long expected;
    private long found;

    MemberListRules(final MemberEndpoints members) {
        this.members = members;
    }

    /**
     * Checks a command that sets the member list. Returns the reason to refuse it if it has the wrong number of
     * members, names an unknown one, or moves one without a host name of its own. Otherwise returns
     * {@link Reason#NONE}, also for a malformed message, which the engine refuses.
     */
    Reason validate(final DirectBuffer buffer, final int offset, final int length) {
        expected = 0;
        if (CommandShape.check(buffer, offset, length) != Reason.NONE) {
            return Reason.NONE;
        }
        final SetMemberListDecoder.MembersDecoder entries =
                list.wrapAndApplyHeader(buffer, offset, header).members();
        if (entries.count() != members.size()) {
            expected = members.size();
            found = entries.count();
            return Reason.MEMBER_COUNT;
        }
        for (final SetMemberListDecoder.MembersDecoder entry : entries) {
            found = entry.member();
            if (members.indexOf(entry.member()) < 0) {
                return Reason.UNKNOWN_MEMBER;
            }
            if (entry.host(0) != 0 && !members.isMovable(members.member(entry.member()))) {
                return Reason.NAME_NOT_MOVABLE;
            }
        }
        return Reason.NONE;
    }

    /**
     * Returns the configured number of members if the last validation failed because the list had another number,
     * otherwise 0.
     */
    public long expected() {
        return expected;
    }

    /**
     * Returns the wrong member count or the offending member ID that made the last validation fail. Meaningless if it
     * succeeded.
     */
    public long found() {
        return found;
    }
}
