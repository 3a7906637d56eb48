package io.stowage.server.health;

import java.util.List;

/**
 * The codes of health findings. Scripts and alerts rely on them, so none may be renamed, removed or given another
 * meaning. The table in {@code docs/reference/health.md} is generated from them.
 */
public enum HealthCode {
    /** The server or cluster does not respond. Raised only by clients. */
    NO_ANSWER(
            "The server does not respond, or the cluster does not although a majority of its members is running. Nothing else is known.",
            "check that the server is running, that this machine can reach it, and that members can reach each other; a busy server needs a longer --timeout",
            Level.ERROR),
    MEMBER_SILENT(
            "A cluster member does not respond, or has not joined the leader. Error: no majority responds, and the cluster is unavailable.",
            "start the members that are down, and check that this machine can reach all members; 'stowage cluster status' lists them. If one is running, see its log, and check the firewalls between the members. If a majority is permanently lost, 'stowage cluster restore --from BACKUP'",
            Level.WARN,
            Level.ERROR),
    SERVER_DISK_FULL(
            "The disk of the server, or of any member, has less than `journal.min-free-bytes` free. A standalone server refuses all commands and loses nothing; a member stops when its disk is full.",
            "free space on that disk, but delete nothing in the data directory: a server or member resumes automatically. In a cluster, check the disks of all members",
            Level.ERROR),
    LARGE_PACKETS_LOST(
            "A member answers the leader's small packets, but none of its last 16 full-size ones. It cannot receive large commands.",
            "raise the path's MTU or let IP fragments pass; see 'MTU' in docs/operating/cluster.md",
            Level.WARN),
    ELECTIONS_REPEATED(
            "The leader has seen six or more elections in ten minutes, planned hand-overs included. Each one pauses all clients.",
            "look for 'changes from leading' in the members' logs, and check the network, disk and load of those that lose the leadership; if machines pause, raise cluster.election-timeout",
            Level.WARN),
    MEMBER_DISK_SLOW(
            "Flushes on a member's disk have taken 250 ms or more, or have failed, for about 6 s. Commands wait for that disk while the member leads or is needed for a majority.",
            "check that disk for errors, throttling and other load; 'stowage cluster status' shows the flush latency of each member",
            Level.WARN),
    MEMBER_STORAGE_DAMAGED(
            "A member has found a checksum error in its log, its snapshots or their indexes. Its state in memory is not affected.",
            "check its disk; it repairs itself, by a restart if necessary, once a majority can serve without it",
            Level.WARN),
    MEMBER_LAGGING(
            "A running member has not applied log entries that another member applied 30 s ago. A failover may have to wait until it has caught up.",
            "wait if it has just started; otherwise check its log, disk and network. 'stowage cluster status' shows the lag",
            Level.WARN),
    ENTRIES_MAY_BE_LOST(
            "A majority of the members may have lost log entries in a power cut, and the cluster restarted from the most complete log. Shown for 24 hours.",
            "repeat the changes made shortly before the power cut, and set journal.sync = batch on all members. To dismiss this warning, delete the file entries-may-be-lost in these members' data directories",
            Level.WARN),
    CLOCKS_DIFFER(
            "The clocks of the cluster and of this machine differ by more than 10 s.",
            "check that NTP is running on this machine and on the servers",
            Level.WARN),
    SECRET_REFUSED(
            "Clients failed authentication in the last hour and have not connected since. Covers the current leader since its start; names and addresses are unverified.",
            "give each client the secrets file for its role, and restart it; block unknown clients in the firewall",
            Level.WARN),

    NO_SECRETS(
            "The server has no secrets, so every user of its machine can act in any role. Not shown by `status` and `top`.",
            "run 'stowage init --add-secrets' as the server's user, with its --dir; programs of other users then need their secrets file",
            Level.WARN),

    ACCESS_UNPROTECTED(
            "The server or leader is unprotected without a setting that says so: it has no login on its admin listener, remote clients without TLS, or no encryption between members. A setting that you choose explicitly is not reported. Not shown by `status` and `top`.",
            "prepare the clients, and change the named setting on every server, as 'Secure an older installation' in docs/operating/security.md describes",
            Level.WARN),

    CERTIFICATE_ENDS(
            "The [TLS](../operating/security.md#enable-tls) certificate of the server or of any member expires within ten days, or has expired.",
            "replace the files named by tls.certificate and tls.key on each member; no restart is needed",
            Level.WARN),

    CERTIFICATE_NAME_MISMATCH(
            "A member's TLS certificate is not valid for its host in `cluster.members`, or for `tls.member-name` if that is set. Clients that use this name cannot connect while the member leads.",
            "install a certificate that includes the name; no restart is needed. If clients reach the member by another name, set tls.member-name to that name",
            Level.WARN),

    CLIENT_CERTIFICATE_EXPIRES(
            "The certificate of a client that was connected to the leader in the last two minutes expires within ten days. Up to 16 clients are named.",
            "run 'stowage init --renew-certificates', and copy each client.crt to its machine; a running client loads it when it next connects, at expiry or after a restart",
            Level.WARN),

    CLIENT_OUTDATED(
            "A connected client is too old for the newest feature level, and holds it back. Up to 16 clients are named. Or, within the last day, an extent manager has sent an HTTPS command without the [key that makes a retry safe](../coding/https.md#retries-and-idempotency).",
            "install this version on the client's machine, or rebuild its program with this SDK; docs/operating/upgrade.md has the steps",
            Level.WARN),

    CA_EXPIRES(
            "A CA expires within ten days, or has expired: one in `tls.client-ca`, or the one in the data directory's `ca.crt` that issued the server's certificate.",
            "rotate the CA as docs/operating/security.md describes, and remove the old one from the files",
            Level.WARN),

    RELOAD_FAILED(
            "The TLS files or the secrets file of the server or of a member have changed, and cannot be loaded. The previous contents remain in use, and a restart may fail.",
            "find the cause in that server's log, and repair the file or its permissions; it is retried every second",
            Level.WARN),

    NO_CHUNKS(
            "No chunk is registered yet.",
            "start the agent on the storage nodes, with their disks in agent.chunk-directories",
            Level.WARN),
    REPORT_REFUSED(
            "The space reports of running extent managers are refused, so their usage is counted incorrectly. Error: nothing is placed until the reports are accepted.",
            "start the daemon of the unknown chunk; if it is permanently gone, 'stowage chunk register ADDRESS:PORT --id CHUNK'. Do not remove the extent manager",
            Level.WARN,
            Level.ERROR),
    STATE_LOST(
            "The server or all members started empty, and a disk shows that the cluster had a state before. Every command is refused.",
            "stop the servers. Mount their data directories if these still exist. Otherwise restore a backup, or start afresh; see docs/operating/backup.md",
            Level.ERROR),
    REPORTS_AWAITED(
            "The server started with an empty state, and nothing is placed until all extent managers have reported.",
            "start those that are not running. Use 'stowage em remove EM' only for one that is permanently gone: its segments are no longer counted",
            Level.ERROR),
    STATE_RESTORED(
            "The state was restored from a backup or copy, and since then some extent managers have not reported, or some chunks that are not LOST have sent no keepalive. Data stored after the backup is not counted yet. Allocations and rebuilds wait for the reports, unless RESTORE_WAIT_MS has ended the wait.",
            "wait a minute: running clients report automatically. Start the others, including those that joined after the backup, and check that they have this server's address and secrets. Repeat later revocations and changes to settings, pools and nodes; remove only what was removed after the backup, with 'stowage chunk remove CHUNK --wait' or 'stowage em remove EM'",
            Level.WARN),
    NO_CHUNK_USABLE(
            "No chunk accepts new data: none is healthy, in use and not isolated.",
            "'stowage chunk list' shows the state of each",
            Level.ERROR),
    DISK_GONE(
            "Storage daemons cannot find their disks. The segments there count as missing immediately, unless the node is in maintenance.",
            "bring the disk back, or mount an empty one in its place, which becomes a new chunk; then 'stowage chunk replace CHUNK' removes the old one",
            Level.WARN),
    CHUNK_DUPLICATE(
            "A disk is refused because it has the id of a chunk that is running at another address, or on another machine with the same address.",
            "a disk that was just moved is accepted once its old address times out. Otherwise take the refused disk out of its daemon's configuration, and keep its files: they may be the only copy. See docs/operating/nodes.md",
            Level.WARN),
    DISK_MAYBE_EMPTY(
            "A disk without an id is refused, because it [may hold the segments](../coding/storage-daemon.md#replace-a-disk) of the chunk at its address. Its daemon keeps trying.",
            "check that the chunk's disk is mounted, and restart its daemon. If the disk was replaced, 'stowage chunk declare-lost CHUNK'",
            Level.WARN),
    DISK_UNRESPONSIVE(
            "Reads or writes do not complete. The chunks receive no new data; one that cannot be read is declared lost after `RECOVER_DELAY_MS`.",
            "check the kernel log, the cable and the controller, and whether the file system is frozen; the chunk returns automatically. Otherwise 'stowage chunk replace CHUNK'",
            Level.WARN),
    DISK_READ_ONLY(
            "File systems or directories are read-only, often after an error. The chunks receive no new data, but remain sources for copies.",
            "look for the cause in the kernel log, repair the file system if it has errors, and make it writable; the chunk returns automatically. Otherwise 'stowage chunk replace CHUNK'",
            Level.WARN),
    DISK_NO_SPACE(
            "File systems or quotas have no free blocks or inodes. The chunks receive no new data, but remain sources for copies.",
            "check 'df' and 'df -i' on the node; move other programs' files away, or enlarge the file system or quota. The chunk returns automatically",
            Level.WARN),
    DISK_UNCHECKED(
            "Agents lack the permission or the resources to check directories. The storage daemon may have them, so running chunks still receive data.",
            "give the agent's user read and write access to the directory; if it should only read, set agent.write-probe = false. If it lacks file descriptors or memory, raise its limits",
            Level.WARN),
    DIRECTORY_UNUSABLE(
            "Chunk directories cannot be used, for example because no disk is mounted there or two paths lead to one directory. Other directories are not affected.",
            "mount the right disk or repair the directory; or correct agent.chunk-directories, and reload the agent. Its log has the full message",
            Level.WARN),
    DATA_IN_MEMORY(
            "The data directory of the server or leader, or the directories of chunks, are on tmpfs. A reboot erases them. Not raised in a [trial](../operating/nodes.md#trials).",
            "stop the server or daemon, copy its directory to a disk, and start it there; for a trial, start it with trial.enabled",
            Level.WARN),
    AGENT_STATE_UNSAVED(
            "Agents cannot read or write `agent.json`. They serve their existing chunks, but create no new ones.",
            "check the free space and permissions of the agent's data directory; if the file is damaged, restore or remove it while all disks are mounted, and restart the agent",
            Level.WARN),
    CHUNK_LOST(
            "Chunks were unresponsive for too long, or their disks are gone. Their segments count as missing and are rebuilt elsewhere.",
            "'stowage recover status' shows the progress; then 'stowage chunk replace CHUNK', or 'stowage chunk remove CHUNK --wait'",
            Level.WARN),
    CHUNK_SILENT(
            "Chunks are unresponsive, and are declared lost after `RECOVER_DELAY_MS`.",
            "start their daemons, and check the network of their nodes",
            Level.WARN),
    MASS_FAILURE(
            "So many chunks are unresponsive at once that the network or power may have failed. They are declared lost later than usual.",
            "check network and power; if the chunks are permanently gone, 'stowage node declare-lost --rack RACK'",
            Level.WARN),
    MAINTENANCE(
            "Chunks are unresponsive while their node is in maintenance. They are not declared lost until it ends.",
            "wait for the node, or start its daemons; once they have reconnected, 'stowage node maintenance NODE off'",
            Level.WARN),
    NODE_MAINTENANCE(
            "Nodes are in maintenance while their chunks are responsive. They receive no new data.",
            "when the work is done, 'stowage node maintenance NODE off'",
            Level.WARN),
    MIN_SPREAD_CHUNK(
            "The cluster has several nodes, and `MIN_SPREAD` is `CHUNK`: if only one node has space, it gets all segments of an extent. Where `stowage up` set it, it ends once three nodes work.",
            "'stowage config set MIN_SPREAD NODE', once there are as many nodes as an extent has segments; with fewer, new extents are refused. The setting moves no existing data",
            Level.WARN),
    LOCATION_UNKNOWN(
            "Nodes have no zone or rack, while their pool has several. They [get data only as a last resort](../concepts/placement.md#unknown-locations). If they hold any, the survival of racks and zones is not known.",
            "set agent.zone and agent.rack, or your daemon's location, and restart it; or 'stowage node move NODE --zone ZONE --rack RACK'",
            Level.WARN),
    LOCATION_DIFFERS(
            "A daemon reports a location that was [not applied](../operating/nodes.md#correct-a-location), or none for a node that is in the old default `zone-1` or `rack-1`.",
            "if the daemon is right, 'stowage node move NODE --zone ZONE --rack RACK'; otherwise correct its location, and restart it",
            Level.WARN),
    CHUNK_UNHEARD(
            "Chunks are registered but have not sent a keepalive yet. They receive no data.",
            "wait if the daemon is starting; otherwise start it, and check its log",
            Level.WARN),
    CHUNK_TOO_SMALL(
            "These chunks are too small for an extent of `EXTENT_BYTES`, even when empty. Error: their pool accepts no new data.",
            "give them larger disks, or make extents smaller with 'stowage config set EXTENT_BYTES SIZE'",
            Level.WARN,
            Level.ERROR),
    CHUNK_OVERFULL(
            "More space is allocated on these chunks than they have. Their capacity has shrunk, or thin data has outgrown it. Writes to their extents can fail.",
            "check 'df' on the node, and move other programs' files away or enlarge the disk. Otherwise move its data off with 'stowage chunk drain CHUNK'",
            Level.WARN),
    CHUNK_REMOVING(
            "Chunks are being removed, and extent managers are moving their segments off.",
            "wait, and keep their daemons running; 'stowage rebalance status' shows the progress",
            Level.WARN),
    REMOVAL_STUCK(
            "Chunks are being removed, but an extent manager with data there is unresponsive or is not copying, or nothing has moved for five minutes.",
            "start the extent manager if it is unresponsive; otherwise check its log. Add chunks if there is no free space elsewhere, or allow the pool's other tier in the extents' policies; 'stowage chunk cancel-removal CHUNK' keeps the chunk",
            Level.WARN),
    CHUNK_EMPTIED(
            "Chunks that are being removed are now empty.",
            "'stowage chunk complete-removal CHUNK', or repeat the command that started the replacement or removal; then the disk can be pulled, unless it holds other chunks. A node without chunks can then be removed too",
            Level.WARN),
    CHUNK_FAULTY(
            "Chunks report an error in their disk or daemon.",
            "check the storage daemon's log and the disk; 'stowage chunk replace CHUNK' if the disk is failing",
            Level.WARN),
    DISK_FAILING(
            "Disks have I/O errors, or SMART predicts their failure. Their chunks receive new data only as a last resort, and balance moves off as much as fits elsewhere.",
            "'stowage chunk replace CHUNK'",
            Level.WARN),
    DISK_SLOW(
            "Reads take at least four times as long as on equally busy disks of the same model. These disks receive less new data; one that stays very slow is emptied.",
            "check the cable, the controller and the kernel log; the score recovers automatically. Otherwise 'stowage chunk replace CHUNK'",
            Level.WARN),
    DISK_DOUBTFUL(
            "Disks have new media errors, a temperature out of range, or have used up their rated endurance. Placement counts half of their capacity.",
            "cool the disk if it is hot; otherwise get a spare, and run 'stowage chunk replace CHUNK'",
            Level.WARN),
    LINK_SLOW(
            "Network links run at less than half of their best observed speed. The chunks of these nodes receive less new data.",
            "check the NIC, cable and switch port; 'stowage probe' on the node shows the link. If the lower speed is intended, restart the agent",
            Level.WARN),
    CHUNK_ISOLATED(
            "Chunks receive no new data because their network is degraded or an operator isolated them.",
            "'stowage chunk peers CHUNK' shows the paths; 'stowage chunk isolate CHUNK off' ends the isolation",
            Level.WARN),
    SEGMENT_MISSING(
            "Segments need to be rebuilt: those that extent managers report missing, and all segments on LOST chunks.",
            "'stowage recover status' shows the time left",
            Level.WARN),
    EM_SILENT(
            "Extent managers that hold space or slots have been unresponsive for `EM_SESSION_TIMEOUT_MS`. Not raised for one that has only reserved and never reported, such as that of `stowage alloc`.",
            "start it; only if it and its volumes are permanently gone, 'stowage em remove EM': its segments are no longer counted",
            Level.WARN),
    RECOVERY_STUCK(
            "None of the missing segments can be rebuilt now: all wait for space, a separate domain or a chunk to read from.",
            "add chunks, bring back the unresponsive ones, or allow the pool's other tier in the extents' policies; 'stowage em slots' shows which extent managers are waiting",
            Level.WARN),
    RECOVERY_BLOCKED(
            "Segments are missing, and the server lets no rebuild start: `REPOSITION_LIMIT_PER_CHUNK` is 0, its disk is full, or it is waiting for space reports.",
            "remove the cause that the finding names; the rebuild then starts automatically",
            Level.WARN),
    RECOVERY_SLOTS_IDLE(
            "An extent manager has held back the rebuild of its missing segments for two minutes, and most slots are unused. Not raised if a link, the cap or space is the limit, for postponed rebuilds, or for a keeper's adaptive pace.",
            "raise its limit on concurrent copies; 'stowage recover status' names the limit and its remedy",
            Level.WARN),
    DATA_LOST(
            "Extents have too few segments left to be rebuilt: no replica, or fewer than k shards, on chunks that are not LOST.",
            "bring back the LOST chunks with their disks, and remove none of them; else restore the volumes from a backup. The extent manager knows which ones",
            Level.ERROR),
    DATA_UNREADABLE(
            "Extent managers report extents with too few segments that are current and reachable. The data returns with its chunks.",
            "bring back the chunks that are unresponsive or LOST, and remove none of them; 'stowage chunk list' shows them",
            Level.ERROR),
    DATA_AT_RISK(
            "Extents have lost all their redundancy: one more failure makes them unreadable, and may destroy them.",
            "stop no further node; bring back the chunks that are unresponsive or lost, which 'stowage chunk list' shows. 'stowage recover status' shows the rebuild",
            Level.WARN),
    SURVIVAL_RULE_UNMET(
            "The current segments of extents would not survive the loss that the [survival rule](../concepts/placement.md#required-survival) names. The extents have stale segments, or were placed during an outage, by a rebuild, or before the rule was set.",
            "wait while they are refreshed or spread repair moves them; otherwise bring back the domain that is down, or free or add space in the domains that hold the fewest segments",
            Level.WARN),
    SPREAD_POOR(
            "Extents have more segments in one zone, rack, brick or node than the topology requires, so they may survive fewer failures than they could. The finding says whether the [repair](../concepts/balance.md#spread-repair) runs.",
            "wait while it is repaired; refused moves need capacity in another failure domain. 'stowage rebalance status' shows the progress",
            Level.WARN),
    SPREAD_UNKNOWN(
            "An extent manager with data is unresponsive, or its spread report is outdated, so [what the data survives](../concepts/safety.md) is not known. Not raised for one that never reports spread.",
            "wait a few seconds after a change of the topology or of a chunk's state; otherwise start the extent manager, or read its log. 'stowage em list' shows the reports",
            Level.WARN),
    SINK_BLOCKED(
            "Extents are due to [sink](../concepts/tiers.md), and their reservations in the pool's CAPACITY tier are refused. The PERFORMANCE tier fills up.",
            "add CAPACITY disks to the pool, on enough nodes for the extents' replicas or shards, or free space there",
            Level.WARN),
    PIN_BLOCKED(
            "Extents of [pinned](../concepts/tiers.md) volumes get no PRIORITIZED space in the pool's PERFORMANCE tier.",
            "unpin a volume, raise PRIORITIZED_SHARE_PPM, or add PERFORMANCE disks; bring back chunks that are unresponsive or in maintenance",
            Level.WARN),
    LOCALITY_BLOCKED(
            "Extents have no replica on the node where their volume is attached, and no [locality move](../concepts/balance.md#locality) is granted. Their reads cross the network.",
            "add disks to the nodes of these volumes, or attach some volumes elsewhere: a node takes local replicas only up to LOCALITY_LOAD_PPM, and only where the spread is kept",
            Level.WARN),
    SEGMENTS_GONE(
            "Segments on responsive chunks are missing or stale, and too few others are left to rebuild them.",
            "check that the right disks are mounted; otherwise restore the volumes from a backup",
            Level.ERROR),
    COPIES_FAILING(
            "An extent manager's rebuilds, moves or conversions fail repeatedly, from every source.",
            "check its log, whether it can reach the daemons, and whether their disks can be read and written",
            Level.WARN),
    /** An extent manager's calls to application code, such as its extent table, keep failing or hang. */
    CALLS_FAILING(
            "An extent manager's [calls to its table, its daemons or a listener](../coding/java.md#when-your-code-fails) have failed for 15 seconds, or one has not ended for five minutes. For an asynchronous change of its table, the limit is 15 seconds. Repairs and writes may be waiting.",
            "read the exception in its log, and check its metadata store or the named chunk; failed calls are retried, but one that hangs on a daemon needs a restart of the extent manager",
            Level.WARN),
    /** An extent manager cannot apply the storage policies of some extents. */
    POLICY_NOT_APPLIED(
            "An extent manager cannot apply the [policies](../coding/policies.md) of some extents: its daemons cannot convert extents, the space is refused, a conversion would lower the spread, they keep their replica count, erasure code, pool, segment size or thin provisioning, or their node or zone no longer exists.",
            "remove the obstacle that the finding names, or change the policies",
            Level.WARN),
    SEGMENTS_STALE(
            "Segments have missed writes, or are missing from their disks. Their extent manager rewrites them in place.",
            "wait if their number is falling; otherwise bring their chunks back and end their maintenance, or abandon one that is unresponsive with 'stowage chunk declare-lost CHUNK'",
            Level.WARN),
    SEGMENTS_UNKNOWN(
            "Disks hold segments that are not in their extent manager's table: written under another chunk id, or newer than the table. They are not deleted, and [block removals and stop checks](../operating/table-recovery.md#unexplained-segments).",
            "if the table was restored, look for a newer one; if the disk got a new id, see docs/operating/backup.md; once nothing is missing, delete them by hand",
            Level.WARN),
    SAFEGUARD_MISSING(
            "Extent managers with segments have no table identity or no fencing, or daemons do not store their chunk's ID. They stay admitted, but a wrong table, a second process or an empty disk can destroy data.",
            "add the missing safeguard to the program, or waive it there, and restart it; see docs/coding/interfaces.md",
            Level.WARN),
    TABLE_REFUSED(
            "An extent manager was started with an [outdated, foreign or empty table](../operating/table-recovery.md#a-start-is-refused), and refused. Nothing was changed.",
            "check the mount and start it with its newest table; if that is lost, rebuild it from the disks; only if you cannot, 'stowage em accept-table EM NAME'",
            Level.WARN),
    TABLE_INCOMPLETE(
            "An extent manager restarted, and then reported fewer segments than it had. Its table is [probably empty or old](../operating/table-recovery.md#a-table-is-incomplete). The missing segments block removals and stop checks, but their space counts as free. After a restore of the server, [the right table can cause it too](../operating/backup.md#after-a-restore).",
            "stop it, check the mount, and start it with its newest table. If the server was restored from a backup, the table may be right, and lack only what was deleted or moved since that backup; verify the data in that case. Only if the segments were deleted, moved or given up, 'stowage em accept-loss EM SEGMENTS'",
            Level.ERROR),
    TABLE_SUSPECT(
            "The disks contradict an extent manager's table, so it is probably old or foreign. Until its restart, it deletes and overwrites nothing on its own.",
            "restart it with its newest table, or rebuild that from the disks; if this is the right one, restart it once repairs have ended and lost extents are deleted",
            Level.ERROR),
    SHARDS_DIFFER(
            "Too few shards of some extents have the same generation. All are kept, and none is copied.",
            "bring back the missing disks; otherwise rewrite or delete these extents",
            Level.ERROR),
    REFRESH_UNPROTECTED(
            "Within the last minute, stale segments were overwritten in place while the others had no redundancy, because no other chunk could take them.",
            "add a node, or implement Disks.replacesAtomically in the extent manager",
            Level.WARN),
    BLOCKS_DAMAGED(
            "Within the last day, reads or the scrub have found damaged blocks. Each is repaired from another replica. If none has it intact, reads of it fail. The named chunk has the most.",
            "check the named chunk's disk, and replace it if the count grows: 'stowage chunk drain CHUNK'",
            Level.WARN),
    DISKS_UNLISTED(
            "Responsive chunks have not listed their segments since an extent manager's start, so its table has not been compared with them.",
            "check the daemon and the disk of the named chunk, and that the extent manager can reach it",
            Level.WARN),
    NODE_POOR(
            "Nodes have a degraded network but still receive new data. Without them, extents would be refused or less spread, or more than half of a rack would be isolated.",
            "check their NICs and cables; 'stowage chunk peers CHUNK' shows the paths",
            Level.WARN),
    NETWORK_POOR(
            "More nodes have a degraded network than may be isolated, which points to the network between them.",
            "check the switches; 'stowage chunk peers CHUNK' shows the paths of a node",
            Level.WARN),
    UPLINK_POOR(
            "The network works within some racks, but other racks can barely reach them.",
            "check the uplinks of these racks",
            Level.WARN),
    LICENCE_EXPIRING(
            "The licence expires within 30 days.",
            "renew it in the service manager, or run 'stowage licence set --expires DATE'",
            Level.WARN),

    LICENCE_EXPIRED(
            "The licence has expired. New data, nodes and chunks are refused; rebuilds and moves continue.",
            "renew it in the service manager, or run 'stowage licence set --expires DATE'",
            Level.ERROR),

    LICENCE_NEARLY_FULL(
            "At least 90 % of the licensed nodes, chunks or raw capacity are in use.",
            "extend the licence before you add hardware; 'stowage licence show' lists its limits", Level.WARN),

    LICENCE_FULL(
            "All licensed nodes, chunks or raw capacity are in use, or chunks report capacity that the licence does not cover. Further hardware is refused or stays unused, even as a replacement.",
            "extend the licence in the service manager or with 'stowage licence set OPTIONS', or remove nodes and chunks that are no longer needed",
            Level.WARN),

    LIMIT_NEAR(
            "At least 80 % of a [table limit](../operating/checklist.md#table-limits) is in use. At the limit, commands that need another row are refused.",
            "raise the setting in every server's stowage.conf, and restart them one at a time", Level.WARN),
    POOL_NEARLY_FULL(
            "A tier of a pool is 85 % full, measured against its usable space or, if it holds thin data, its thin limits.",
            "add chunks, or free space; 'stowage plan --add 1 disk to each node' shows the effect of more disks. New nodes are fully usable only once 'stowage rebalance status' shows the pool as even",
            Level.WARN),
    POOL_FULL(
            "A tier of a pool is 95 % full, measured against its usable space or, if it holds thin data, its thin limits. New data is refused, or will be soon.",
            "add chunks, or free space; 'stowage plan --add 1 disk to each node' shows the effect of more disks. New nodes are fully usable only once 'stowage rebalance status' shows the pool as even",
            Level.ERROR),
    SURVIVAL_IMPOSSIBLE(
            "A pool has too few failure domains or nodes for its [survival rule](../concepts/placement.md#required-survival), or holds extents without redundancy. New extents of these layouts are refused, whatever the free space. Error: that applies to every layout in use.",
            "add the nodes or failure domains that are missing, or correct their locations with 'stowage node move NODE --rack RACK'; otherwise use a layout that the pool can protect, or end the rule with 'stowage config set SURVIVE_LOSS_OF NONE'",
            Level.WARN,
            Level.ERROR),
    BALANCE_STUCK(
            "The chunks of a pool are unevenly full, and balance has moved nothing for minutes or cannot run. Not raised while it is paused, outside its window, or waiting for rebuilds, spread repair or a stable topology.",
            "'stowage rebalance status' shows the cause and the fix; 'stowage rebalance pause' if the imbalance is acceptable",
            Level.WARN),
    REBUILD_IMPOSSIBLE(
            "If another chunk, or the domain that `REBUILD_HEADROOM` names, were lost, it could not be fully rebuilt. Not raised for a pool with no more nodes than an extent has segments, which can never rebuild.",
            "add chunks on other nodes, or free space; 'stowage status' shows what can be rebuilt",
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

    /** Returns the general description of the problem, as printed in the manual. */
    public String meaning() {
        return meaning;
    }

    /** Returns the default advice, including any command to run. */
    public String hint() {
        return hint;
    }

    /** Returns the severity levels that findings with this code can have, lowest first. */
    public List<Level> levels() {
        return level == worst ? List.of(level) : List.of(level, worst);
    }
}
