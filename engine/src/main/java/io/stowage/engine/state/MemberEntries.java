package io.stowage.engine.state;

import io.stowage.codecs.Reason;
import io.stowage.codecs.SetMemberListDecoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The validated entries of a received member list, sorted by member ID. One instance is reused. */
public final class MemberEntries {
    private final int[] members = new int[Limits.MAX_MEMBERS];
    private final byte[] bytes = new byte[Limits.MAX_MEMBERS * HostText.LENGTH];
    private final UnsafeBuffer hosts = new UnsafeBuffer(bytes);
    private final byte[] host = new byte[HostText.LENGTH];
    private final UnsafeBuffer hostBuffer = new UnsafeBuffer(host);
    private int count;
    private long invalidMember;

    /**
     * Replaces the contents with these member list entries, sorted by ID; the caller must have checked their number.
     * Returns {@link Reason#NONE}, or the first error, whose member is then in {@link #invalidMember()}.
     */
    public Reason fill(final SetMemberListDecoder.MembersDecoder entries) {
        count = 0;
        while (entries.hasNext()) {
            entries.next();
            final int member = entries.member();
            invalidMember = member;
            entries.getHost(host, 0);
            if (member < 0) {
                return Reason.UNKNOWN_MEMBER;
            }
            if (!HostText.isEmpty(hostBuffer, 0) && !HostText.isWellFormed(hostBuffer, 0)) {
                return Reason.BAD_HOST;
            }
            if (HostText.isEmpty(hostBuffer, 0)) {
                hostBuffer.setMemory(0, HostText.LENGTH, (byte) 0);
            }
            if (!insert(member)) {
                return Reason.DUPLICATE_MEMBER;
            }
        }
        return Reason.NONE;
    }

    /** Returns the ID of the member for which {@link #fill} reported an error. */
    public long invalidMember() {
        return invalidMember;
    }

    public int count() {
        return count;
    }

    public int member(final int index) {
        return members[index];
    }

    public DirectBuffer hosts() {
        return hosts;
    }

    public int hostOffset(final int index) {
        return index * HostText.LENGTH;
    }

    private boolean insert(final int member) {
        int place = count;
        while (place > 0 && members[place - 1] > member) {
            place--;
        }
        if (place > 0 && members[place - 1] == member) {
            return false;
        }
        System.arraycopy(members, place, members, place + 1, count - place);
        System.arraycopy(bytes, hostOffset(place), bytes, hostOffset(place + 1), hostOffset(count - place));
        members[place] = member;
        hosts.putBytes(hostOffset(place), host);
        count++;
        return true;
    }
}
