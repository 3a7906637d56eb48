package io.stowage.server.health;

import java.util.List;

/**
 * What can be wrong with a cluster. Scripts and alerts rely on the names: none may change its name or its meaning, and none may go. The table of
 * {@code docs/reference/health.md} is made of them.
 */
public enum HealthCode {
    /** Only a client can find it. */
    NO_ANSWER(
            "The server does not answer, or the cluster does not although a majority of its members runs. Nothing else is known.",
            "see that it runs, that this machine reaches it, and that members reach each other; a busy one needs a longer --timeout",
            Level.ERROR),
    /** Members do not answer. */
    MEMBER_SILENT(
            "A member of the cluster does not answer. Error: no majority does, and the cluster stands still.",
            "start what is down, and see that this machine reaches all members; 'stowage cluster status' shows them. If most are gone for good, 'stowage cluster restore'",
            Level.WARN,
            Level.ERROR),
    /** No room for the log. */
    SERVER_DISK_FULL(
            "The disk of the server, or of the member that leads, has less than `journal.min-free-bytes` free. A server refuses all commands, and loses nothing; a member stops once the disk takes no more.",
            "make room on that disk, but delete nothing in the data directory: a server goes on by itself. In a cluster look at the disks of all members, and start those again whose journal has ended",
            Level.ERROR),
    /** The log's time is not this machine's. */
    CLOCKS_DIFFER(
            "The time of the cluster and that of this machine are more than 10 s apart.",
            "see that NTP runs on this machine and on the servers",
            Level.WARN),
    /** Clients that are locked out. */
    SECRET_REFUSED(
            "Clients were refused for their secrets in the last hour, and have not got in since. Told by the server that leads, since its start; names and addresses are what the clients claim.",
            "give each the secrets file of its kind, and start it again; one that you do not know is a stranger, for the firewall",
            Level.WARN),

    /** Open to other users. */
    NO_SECRETS(
            "The server has no secrets, and several people have an account on its machine (`server.accounts-file`): each of them may act in any role. Not shown by `status` and `top`.",
            "run 'stowage init --add-secrets' as the server's user, with its --dir; programs of your own then need their secrets file",
            Level.WARN),

    /** Clients over TLS are about to be locked out. */
    CERTIFICATE_ENDS(
            "The certificate of the door for [TLS](../operating/tls.md) ends within ten days, or has ended. Of a cluster: the leader's.",
            "write a new certificate and key over the files of tls.certificate and tls.key, on each member; no restart is needed",
            Level.WARN),

    /** An empty cluster. */
    NO_CHUNKS("No chunk is registered yet.", "start 'stowage agent' on the storage nodes", Level.WARN),
    /** An extent manager runs, and what it says is not taken. */
    REPORT_REFUSED(
            "Extent managers run, and their reports are refused: what they hold is not counted as it is. Error: nothing is placed before they are taken.",
            "start the daemon of a chunk that is not known; if it is gone for good, 'stowage chunk register ADDRESS:PORT --id CHUNK'. Do not remove the extent manager",
            Level.WARN,
            Level.ERROR),
    /** After a start afresh. */
    REPORTS_AWAITED(
            "The state was started afresh, and nothing is placed before all extent managers have reported.",
            "start those that do not run. 'stowage em remove EM' is for one that is gone for good: its segments stop counting",
            Level.ERROR),
    /** After a start from a backup or copy. */
    STATE_RESTORED(
            "The state is from a backup or copy, and extent managers have not reported since, or chunks that are not LOST were not heard. What was stored since the backup is not counted yet, and its room may be promised again.",
            "wait a minute: those that run report by themselves. Start the others, also those that joined after the backup, and see that they have this server's address and secrets. Repeat what was changed of settings, pools and nodes since; only what had been removed since the backup is removed again, by 'stowage chunk remove CHUNK --wait' or 'stowage em remove EM'",
            Level.WARN),
    /** Nothing can be placed. */
    NO_CHUNK_USABLE(
            "No chunk takes new data: none is healthy, in use and not isolated.",
            "'stowage chunk list' shows the state of each",
            Level.ERROR),
    /** Daemons without their disks. */
    DISK_GONE(
            "Daemons do not find their disks. The segments there count as missing at once, unless the node is in maintenance.",
            "bring the disk back, or mount an empty one in its place, which becomes a new chunk; then 'stowage chunk replace CHUNK' forgets the old one",
            Level.WARN),
    /** Two disks of one identity. */
    CHUNK_DUPLICATE(
            "A disk carries the id of a chunk that is alive at another address, and is refused.",
            "stop the daemon of the disk that is a copy, and empty that disk; one that was just moved is taken once its old place is silent",
            Level.WARN),
    /** Lost chunks. */
    CHUNK_LOST(
            "Chunks were silent for too long, or their disks are gone: their segments count as missing, and are rebuilt elsewhere.",
            "'stowage recover status' shows how far that is; then 'stowage chunk replace CHUNK', or 'stowage chunk remove CHUNK --wait'",
            Level.WARN),
    /** Silent chunks. */
    CHUNK_SILENT(
            "Chunks are silent, and are taken for lost after `RECOVER_DELAY_MS`.",
            "start them, and look at the network of their nodes",
            Level.WARN),
    /** Many silent chunks. */
    MASS_FAILURE(
            "So many chunks are silent at once that the network or the power may have failed: they are taken for lost later than others.",
            "see to network and power; if they are gone for good, 'stowage chunk declare-lost CHUNK'",
            Level.WARN),
    /** Silent chunks of nodes in maintenance. */
    MAINTENANCE(
            "Chunks are silent while their node is in maintenance, and are not taken for lost before it ends.",
            "wait for the node, or start its daemons; once they are heard again, 'stowage node maintenance NODE off'",
            Level.WARN),
    /** Maintenance that may have been forgotten. */
    NODE_MAINTENANCE(
            "Nodes are in maintenance, and their chunks are not silent: they get nothing new.",
            "when the work is done, 'stowage node maintenance NODE off'",
            Level.WARN),
    /** The setting of a single machine has outlived it. */
    MIN_SPREAD_CHUNK(
            "The cluster has several nodes, and `MIN_SPREAD` is `CHUNK`, as `stowage up` sets it: the segments of an extent may share a node, whose failure then takes them all.",
            "'stowage config set MIN_SPREAD NODE', once there are as many nodes as an extent has segments; with fewer, new extents are refused. The setting moves no existing data",
            Level.WARN),
    /** Chunks without a first keepalive. */
    CHUNK_UNHEARD(
            "Chunks are registered, and have sent no keepalive since: they get nothing.",
            "nothing, if the daemon is just starting; else start it, and look at its log",
            Level.WARN),
    /** Chunks below the size of an extent. */
    CHUNK_TOO_SMALL(
            "No extent of `EXTENT_BYTES` fits into these chunks, even while they are empty. Error: their pool takes no new data.",
            "give them larger disks, or make extents smaller with 'stowage config set EXTENT_BYTES SIZE'",
            Level.WARN,
            Level.ERROR),
    /** Removals under way. */
    CHUNK_REMOVING(
            "Chunks are being removed, and extent managers move their segments away.",
            "wait, and keep their daemons running; 'stowage rebalance status' shows how far it is",
            Level.WARN),
    /** Removals that stand still. */
    REMOVAL_STUCK(
            "Chunks are being removed, and an extent manager that has something there is silent or runs no copy, or nothing has left them for five minutes.",
            "start the extent manager if it is silent; else its log says why it moves nothing. Add chunks if there is no room elsewhere; 'stowage chunk cancel-removal CHUNK' keeps the chunk",
            Level.WARN),
    /** Removals that wait for the operator. */
    CHUNK_EMPTIED(
            "Chunks that are being removed hold nothing any more.",
            "'stowage chunk complete-removal CHUNK', or once more the command that began to replace or remove it; then the disk may be pulled. A drained node goes with 'stowage node remove'",
            Level.WARN),
    /** Chunks that complain. */
    CHUNK_FAULTY(
            "Chunks report an error of their own: a disk or the daemon itself.",
            "look at the log of the storage daemon, and at the disk; 'stowage chunk replace CHUNK' if that fails",
            Level.WARN),
    /** Disks that say that they fail. */
    DISK_FAILING(
            "Disks have I/O errors, or say that they fail (SMART). Their chunks get new data only where no other can take it, and balance moves off what the others have room for.",
            "'stowage chunk replace CHUNK'",
            Level.WARN),
    /** Disks that are slow beside their like. */
    DISK_SLOW(
            "Disks take at least four times as long for a read as others of their model that are as busy. They get less new data; one that stays very slow is emptied.",
            "see to its cable, its controller and the kernel's log; it gets its share back by itself. Else 'stowage chunk replace CHUNK'",
            Level.WARN),
    /** Disks that may fail. */
    DISK_DOUBTFUL(
            "Disks have new media errors, a temperature out of range, or have used up their rated endurance. They count with half of their capacity.",
            "cool it if it is hot; else have a spare ready, and 'stowage chunk replace CHUNK'",
            Level.WARN),
    /** Links that have fallen. */
    LINK_SLOW(
            "The links of nodes have less than half of the best speed that they had. Their chunks get less new data.",
            "see to card, cable and switch port; 'stowage probe' on the node shows the link. If it shall stay so, restart the agent",
            Level.WARN),
    /** Chunks with a poor network. */
    CHUNK_ISOLATED(
            "Chunks get nothing new, for their network is poor, or because somebody isolated them.",
            "'stowage chunk peers CHUNK' shows the paths; 'stowage chunk isolate CHUNK off' lets one back in",
            Level.WARN),
    /** Segments to rebuild. */
    SEGMENT_MISSING(
            "Segments are to be rebuilt: those that extent managers miss, and all that the server counts on LOST chunks.",
            "'stowage recover status' shows how long that takes",
            Level.WARN),
    /** Extent managers that are away. */
    EM_SILENT(
            "Extent managers that hold space or slots have been silent for `EM_SESSION_TIMEOUT_MS`. Not told of one that has only reserved and never reported, as that of `stowage alloc`.",
            "start it; only if it is gone for good, with its volumes, 'stowage em remove EM': its segments stop counting",
            Level.WARN),
    /** Segments that cannot be rebuilt. */
    RECOVERY_STUCK(
            "None of the missing segments can be rebuilt now: all wait for space, a separate domain or a chunk to read from.",
            "add chunks, or bring back those that are silent; 'stowage em slots' shows who waits",
            Level.WARN),
    /** Segments without enough sources. */
    DATA_LOST(
            "Extents have too few segments left to be rebuilt: no replica, or fewer than k shards, on chunks that are not LOST.",
            "bring back the LOST chunks with their disks, and remove none of them; else restore the volumes from a backup. The extent manager knows which ones",
            Level.ERROR),
    /** Extents that cannot be read now. */
    DATA_UNREADABLE(
            "Extent managers report extents with too few segments that are current and reachable. The data returns with its chunks.",
            "bring back the chunks that are unresponsive or LOST, and remove none of them; 'stowage chunk list' shows them",
            Level.ERROR),
    /** Extents that a move would spread better. */
    SPREAD_POOR(
            "Extents have more segments in one zone, rack, brick or node than the topology requires, so they may survive fewer failures than they could. The finding says whether the [repair](../concepts/balance.md#spread-repair) runs.",
            "wait while it is repaired; refused moves need capacity in another failure domain. 'stowage rebalance status' shows the progress",
            Level.WARN),
    /** Spread reports that are overdue. */
    SPREAD_UNKNOWN(
            "An extent manager with data is unresponsive, or its spread report is outdated, so [what the data survives](../concepts/safety.md) is not known. Not raised for one that never reports spread.",
            "wait a few seconds after a change of the topology or of a chunk's state; otherwise start the extent manager, or read its log. 'stowage em list' shows the reports",
            Level.WARN),
    /** The last segments are not on their disks. */
    SEGMENTS_GONE(
            "Segments are gone from disks that keep alive, or are older than their extents, and too few others are left to rebuild them.",
            "see whether the disks are mounted, and are the right ones; else restore the volumes from a backup",
            Level.ERROR),
    /** Repairs that get nowhere. */
    COPIES_FAILING(
            "An extent manager tries to rebuild or move segments, and the copies fail again and again, whichever source it reads.",
            "its log says why; see whether it reaches the daemons, and whether their disks read and write",
            Level.WARN),
    /** Segments that wait to be renewed. */
    SEGMENTS_STALE(
            "Segments have missed writes, or are gone from their disks. Their extent manager renews them in their place.",
            "nothing, if their number falls; else bring their chunks back and end their maintenance, or give them up with 'stowage chunk declare-lost'",
            Level.WARN),
    /** Segments that nobody knows. */
    SEGMENTS_UNKNOWN(
            "Disks hold segments for which their extent manager's table cannot account: written under another chunk id, or newer than the table. They are not deleted.",
            "if the table was restored, look for a newer one; if the disk got a new id, see docs/operating/backup.md; once nothing is missing, delete them by hand",
            Level.WARN),
    /** Poor nodes that are needed. */
    NODE_POOR(
            "Nodes have a poor network, and still get new data: without them extents would be refused or spread less, or more than half of a rack be isolated.",
            "see to their cards and cables; 'stowage chunk peers CHUNK' shows the paths",
            Level.WARN),
    /** A poor network between the nodes. */
    NETWORK_POOR(
            "More nodes have a poor network than may be isolated: it is the network between them.",
            "see to the switches; 'stowage chunk peers CHUNK' shows the paths of a node",
            Level.WARN),
    /** A poor uplink. */
    UPLINK_POOR(
            "Racks are fine inside, and hardly reached from outside.", "see to the uplinks of these racks", Level.WARN),
    /** Little room. */
    POOL_NEARLY_FULL(
            "85 % of what a tier of a pool can take is allocated; where it holds thin data, of what it can take of that.",
            "add chunks, or free space; 'stowage plan --add 1 disk to each node' shows what further disks would give. New nodes help in full only once 'stowage rebalance status' says that the pool is even",
            Level.WARN),
    /** No room. */
    POOL_FULL(
            "95 % of what a tier of a pool can take is allocated; where it holds thin data, of what it can take of that. New data is refused, or will be soon.",
            "add chunks, or free space; 'stowage plan --add 1 disk to each node' shows what further disks would give. New nodes help in full only once 'stowage rebalance status' says that the pool is even",
            Level.ERROR),
    /** Uneven pools that stay so. */
    BALANCE_STUCK(
            "The chunks of a pool are unevenly full, and balance has moved nothing for minutes, or cannot run. Not told while it is paused, outside its window, or waits for rebuilds, spread repair or a stable topology.",
            "'stowage rebalance status' tells why, and what helps; 'stowage rebalance pause' if the pool may stay so",
            Level.WARN),
    /** Too little free space for a rebuild. */
    REBUILD_IMPOSSIBLE(
            "If another chunk of the pool were lost, or what `REBUILD_HEADROOM` names, not all of it could be rebuilt. Not told of a pool that has no more nodes than an extent has segments: it never could.",
            "add chunks on further nodes, or free space; 'stowage status' shows what the free space suffices for",
            Level.WARN);

    private final String meaning;
    private final String hint;
    private final Level level;
    private final Level worst;

    HealthCode(final String meaning, final String hint, final Level level) {
        this(meaning, hint, level, level);
    }

    HealthCode(final String meaning, final String hint, final Level level, final Level worst) {
        this.meaning = meaning;
        this.hint = hint;
        this.level = level;
        this.worst = worst;
    }

    /** What is wrong wherever it is found, in sentences. */
    public String meaning() {
        return meaning;
    }

    /** What to do, with the command that helps. */
    public String hint() {
        return hint;
    }

    /** How bad it is; several where that depends. */
    public List<Level> levels() {
        return level == worst ? List.of(level) : List.of(level, worst);
    }
}
