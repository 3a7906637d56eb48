package io.stowage.console;

import io.stowage.server.health.HealthCode;

/** What a finding means for data and requests. Most codes say that in their meaning; those here only define themselves there. */
final class Effects {
    private Effects() {}

    static String of(final HealthCode code) {
        return switch (code) {
            case NO_ANSWER -> "Nothing is known of the cluster from here.";
            case MEMBER_SILENT ->
                "The cluster serves only while a majority of its members runs, and they reach each other.";
            case SERVER_DISK_FULL ->
                "A server refuses all commands, and loses nothing; a member stops once its disk takes no more.";
            case SECRET_REFUSED -> "These clients cannot work. Names and addresses are what they claim.";
            case NO_SECRETS -> "Everybody with an account on the server's machine may act in any role.";
            case NO_CHUNKS, NO_CHUNK_USABLE -> "Every request for space is refused.";
            case CHUNK_LOST -> "What was stored there has fewer copies, until it is rebuilt on other chunks.";
            case CHUNK_SILENT ->
                "What stands there may be out of reach, and is not rebuilt before the chunks are taken for lost.";
            case SEGMENT_MISSING -> "Until they are rebuilt, their data outlives fewer failures than it should.";
            case RECOVERY_STUCK ->
                "The data stays with fewer copies: all rebuilds wait for space, a separate domain or a chunk to read from.";
            case EM_SILENT ->
                "It is the program that knows where its data stands: without it no lost copy is made again, and no drain of its data ends.";
            case REMOVAL_STUCK -> "The drain does not end, and the disks cannot be pulled: they still hold data.";
            case SPREAD_POOR ->
                "Until they are moved, these extents may survive fewer failures than the topology allows.";
            case SPREAD_UNKNOWN -> "The data may survive fewer failures than it should, and Stowage would not notice.";
            case POOL_NEARLY_FULL -> "Requests are still granted; once the pool is full, new data is refused.";
            case POOL_FULL -> "New data is refused, or will be soon.";
            case BALANCE_STUCK -> "The chunks stay unevenly full, so the fullest run out of room before the pool does.";
            case REBUILD_IMPOSSIBLE ->
                "After one more failure, some data would stay with fewer copies until there is more room.";
            default -> code.meaning().replace("`", "");
        };
    }
}
