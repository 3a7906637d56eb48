package io.stowage.server.cluster.log;

import io.stowage.server.cluster.members.MemberNameResolver;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.encryption.MemberEncryption;
import io.stowage.server.session.Secrets;
import java.util.List;

/**
 * The cluster from which a log is copied, and how to connect to it.
 *
 * @param members the members to contact.
 * @param names resolves the host names in the members' replies.
 * @param isLeaderOnly whether to copy only from the leader, whose log is never behind.
 * @param secrets must include the operator's secret, if the cluster uses secrets.
 * @param encryption that of a backup, or of the member that the copy is for.
 * @param host this machine's address, as reachable from the members.
 * @param segmentBytes the length of the copy's log files, at least the log's term length.
 * @param timeoutNs how long the copy may make no progress before it fails.
 */
public record LogCopySource(
        List<MemberEndpoints.Member> members,
        MemberNameResolver names,
        boolean isLeaderOnly,
        Secrets secrets,
        MemberEncryption encryption,
        String host,
        int segmentBytes,
        long timeoutNs) {
    public LogCopySource {
        members = List.copyOf(members);
    }
}
