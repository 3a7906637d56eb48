package io.stowage.console;

import io.stowage.server.health.Finding;
import io.stowage.server.health.Level;

/**
 * Describes the impact of a health finding on data and requests. It supplies a text for each code whose standard
 * description omits the impact, and uses that description for the rest.
 *
 * <p>A text must be true whenever its finding appears. It must not say that something else is working, or that a rebuild
 * is pending: only other findings know that.
 */
final class Effects {
    private Effects() {}

    static String of(final Finding finding) {
        return switch (finding.code()) {
            case NO_ANSWER -> "The cluster's state cannot be determined from here.";
            case MEMBER_SILENT ->
                "The cluster is available only while a majority of its members is running and connected.";
            case SERVER_DISK_FULL ->
                "A standalone server refuses all commands and loses nothing; a member stops when its disk is full.";
            case SECRET_REFUSED -> "These clients cannot connect. Their names and addresses are unverified.";
            case NO_SECRETS -> "Everybody with an account on the server's machine may act in any role.";
            case CLIENT_CERTIFICATE_EXPIRES -> "These clients are disconnected when their certificates expire.";
            case ACCESS_UNPROTECTED -> "Others may read or forge what should need a credential.";
            case CLIENT_OUTDATED ->
                "A client older than 0.8 holds the feature level, and one without idempotency keys cannot retry safely.";
            case CA_EXPIRES -> "Once it has expired, no certificate that it issued is accepted.";
            case NO_CHUNKS, NO_CHUNK_USABLE -> "Every request for space is refused.";
            case CHUNK_LOST -> "The space of a lost chunk cannot be used.";
            case DISK_GONE -> "These chunks cannot be read or written.";
            case CHUNK_REMOVING -> "These chunks receive no new data. Their disks must stay until they are empty.";
            case LICENCE_EXPIRED ->
                "New data, nodes and chunks are refused. The licence does not stop rebuilds or moves.";
            case RECOVERY_BLOCKED -> "No copy can start, so the missing segments stay missing.";
            case RECOVERY_SLOTS_IDLE -> "The data stays with fewer copies for longer than necessary.";
            case CHUNK_SILENT ->
                "Their data may be unreachable, and is not rebuilt until the chunks are declared lost.";
            case SEGMENT_MISSING -> "Until they are rebuilt, their data survives fewer failures than it should.";
            case RECOVERY_STUCK ->
                "The data stays with fewer copies: all rebuilds wait for space, a separate domain or a chunk to read from.";
            case EM_SILENT ->
                "Only the extent manager knows where its data is. Without it, lost copies are not rebuilt and drains do not finish.";
            case REMOVAL_STUCK -> "The drain does not end, and the disks cannot be pulled: they still hold data.";
            case TABLE_REFUSED -> "The refused process has not started, and has changed nothing.";
            case SEGMENTS_UNKNOWN ->
                "They are not deleted. Their chunks cannot be removed, and do not pass a stop check.";
            case SURVIVAL_RULE_UNMET ->
                "Until they are repaired, these extents do not survive the failure that the pool requires.";
            case SPREAD_POOR ->
                "Until they are moved, these extents may survive fewer failures than the topology allows.";
            case SPREAD_UNKNOWN -> "The data may survive fewer failures than it should, and Stowage would not notice.";
            case POOL_NEARLY_FULL -> "Once the pool is full, new data is refused. These sizes count all replicas.";
            case POOL_FULL -> "New data is refused, or will be soon. These sizes count all replicas.";
            case BALANCE_STUCK ->
                "The chunks stay unevenly full, so the fullest run out of space before the pool does.";
            case REBUILD_IMPOSSIBLE ->
                "After one more failure, some data would stay with fewer copies until there is more free space.";
            default -> fromManual(finding);
        };
    }

    /** Returns the manual's description without its markup, and without the part about a level that does not apply. */
    private static String fromManual(final Finding finding) {
        final String text = finding.code().meaning().replace("`", "").replaceAll("\\[([^]]+)]\\([^)]+\\)", "$1");
        return finding.level() == Level.ERROR ? text : text.replaceAll(" Error: .*", "");
    }
}
