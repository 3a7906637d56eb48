package io.stowage.client.blocking;

import java.util.List;

/**
 * The hosts on which the members of a cluster should run.
 *
 * @param generation the version of the list; 0 if no list has been set, so that each member's configured name resolves
 *     normally.
 * @param rows one row for each member, ordered by id.
 */
public record MemberList(long generation, List<MemberRow> rows) {
    /** Creates a member list with an immutable copy of the rows. */
    public MemberList {
        rows = List.copyOf(rows);
    }
}
