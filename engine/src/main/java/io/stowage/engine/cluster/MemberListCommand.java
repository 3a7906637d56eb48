package io.stowage.engine.cluster;

import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.SetMemberListDecoder;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.state.HostText;
import io.stowage.engine.state.MemberEntries;
import io.stowage.engine.state.MemberListTable;

/**
 * Handles {@code SetMemberList}, which assigns a host to each cluster member. The engine only stores the list; the
 * servers act on it. The first list defines the set of members, and the servers check it against their configuration.
 *
 * <p>Generations only increase, so a late or duplicate list has no effect. One list may move fewer than half of the
 * members, because those that move stop and the rest must keep a majority.
 */
public final class MemberListCommand {
    private final MemberListTable members;
    private final Replies replies;
    private final MemberEntries entries = new MemberEntries();
    private final SetMemberListDecoder setMemberList = new SetMemberListDecoder();

    public MemberListCommand(final MemberListTable members, final Replies replies) {
        this.members = members;
        this.replies = replies;
    }

    /**
     * Stores which host runs each cluster member. Refuses a list that is malformed or outdated, changes the set of
     * members, or moves half or more of them.
     */
    public void setMemberList(final CommandContext command) {
        setMemberList.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final long generation = setMemberList.generation();
        final SetMemberListDecoder.MembersDecoder sent = setMemberList.members();
        if (sent.count() == 0) {
            replies.send(command, ResultCode.MALFORMED, Reason.EMPTY, 0, 0);
        } else if (sent.count() > members.capacity()) {
            replies.send(command, ResultCode.MALFORMED, Reason.TOO_MANY_ITEMS, members.capacity(), sent.count());
        } else if (generation <= 0) {
            replies.send(command, ResultCode.MALFORMED, Reason.BAD_VALUE, 1, generation);
        } else {
            final Reason fault = entries.fill(sent);
            if (fault == Reason.NONE) {
                validateAndApply(command, generation);
            } else {
                replies.send(command, ResultCode.MALFORMED, fault, 0, entries.invalidMember());
            }
        }
    }

    private void validateAndApply(final CommandContext command, final long generation) {
        final long known = members.generation();
        final int moves = moves();
        final int limit = (entries.count() - 1) / 2;
        if (generation < known) {
            replies.send(command, ResultCode.CONFLICT, Reason.LIST_TOO_OLD, known, generation);
        } else if (known > 0 && entries.count() != members.count()) {
            replies.send(command, ResultCode.CONFLICT, Reason.MEMBER_COUNT, members.count(), entries.count());
        } else if (known > 0 && firstUnknownMember() >= 0) {
            replies.send(command, ResultCode.CONFLICT, Reason.UNKNOWN_MEMBER, 0, firstUnknownMember());
        } else if (generation == known && moves > 0) {
            replies.send(command, ResultCode.CONFLICT, Reason.LIST_TOO_OLD, known, generation);
        } else if (moves > limit) {
            replies.send(command, ResultCode.CONFLICT, Reason.TOO_MANY_MOVES, limit, moves);
        } else {
            replace(generation);
            replies.send(command, ResultCode.OK);
        }
    }

    /**
     * Returns the first member ID in the new list that differs from the ID at the same index of the current list, or -1
     * if all match.
     */
    private int firstUnknownMember() {
        for (int i = 0; i < entries.count(); i++) {
            if (entries.member(i) != members.member(i)) {
                return entries.member(i);
            }
        }
        return -1;
    }

    /**
     * Returns the number of members whose host changes. Before the first list, every host counts as empty, which means
     * that the member is reached by its own name.
     */
    private int moves() {
        int moves = 0;
        for (int i = 0; i < entries.count(); i++) {
            final boolean stays = i < members.count()
                    ? members.hasHost(i, entries.hosts(), entries.hostOffset(i))
                    : HostText.isEmpty(entries.hosts(), entries.hostOffset(i));
            moves += stays ? 0 : 1;
        }
        return moves;
    }

    private void replace(final long generation) {
        members.clear();
        for (int i = 0; i < entries.count(); i++) {
            members.add(generation, entries.member(i), entries.hosts(), entries.hostOffset(i));
        }
    }
}
