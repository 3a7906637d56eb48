<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!--
  The contract of Stowage: every message between clients and the chunk manager, and every entry of its log.

  Rules of evolution: fields are only ever appended at the end of a block, with sinceVersion set and a null value that
  means "not sent"; groups and variable data are never added to an existing message: that takes a new template id. Ids
  are never used twice. Receivers skip unknown templates.

  Template ids: 1-19 sessions, 20-49 topology and chunks, 50-79 extent managers and space, 80-99 control and
  configuration, 140-149 members of a cluster (in its log, never in the state), 150-199 queries (never logged), 200-249 replies to commands, 250-299 replies to queries, 300-349
  events, 400-449 entries that the server writes into the log.

  Units: sizes are bytes, times are milliseconds of the log's clock unless the field says otherwise, ids are positive
  and 0 means none. Byte order is little endian.
-->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe" package="io.stowage.codecs" id="5707" version="9"
                   semanticVersion="0.9.0" description="Stowage protocol and log" byteOrder="littleEndian">
  <types>
    <composite name="messageHeader" description="Precedes every message and gives its type and block length">
      <type name="blockLength" primitiveType="uint16" description="Length of the root block, bytes"/>
      <type name="templateId" primitiveType="uint16" description="Message type"/>
      <type name="schemaId" primitiveType="uint16" description="Always this schema's id"/>
      <type name="version" primitiveType="uint16" description="Schema version that the sender was built with"/>
    </composite>
    <composite name="groupSizeEncoding" description="Precedes every repeating group">
      <type name="blockLength" primitiveType="uint16" description="Length of one entry's block, bytes"/>
      <type name="numInGroup" primitiveType="uint16" description="Number of entries"/>
    </composite>
    <composite name="varStringEncoding" description="UTF-8 text of variable length; never in a hot message">
      <type name="length" primitiveType="uint32" maxValue="65535" description="Length, bytes"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8" description="The text"/>
    </composite>
    <composite name="varDataEncoding" description="Bytes of variable length">
      <type name="length" primitiveType="uint32" maxValue="65535" description="Length, bytes"/>
      <type name="varData" primitiveType="uint8" length="0" description="The bytes"/>
    </composite>
    <type name="Name" primitiveType="char" length="64" characterEncoding="UTF-8" description="A name, UTF-8, at most 64 bytes, padded with zeros; all zeros: not given"/>
    <type name="Nonce" primitiveType="uint8" length="32" description="Random bytes of a challenge"/>
    <type name="Seal" primitiveType="uint8" length="16" description="First half of an HMAC-SHA-256 under the key of a session"/>
    <type name="Proof" primitiveType="uint8" length="32" description="HMAC-SHA-256 of a challenge under the secret of the role"/>
    <type name="DeviceName" primitiveType="char" length="16" characterEncoding="UTF-8" description="The name of a device, padded with zeros; all zeros: not given"/>
    <type name="Text128" primitiveType="char" length="128" characterEncoding="UTF-8" description="A host name, an address or a short text, UTF-8, padded with zeros"/>
    <type name="Text512" primitiveType="char" length="512" characterEncoding="UTF-8" sinceVersion="5" description="A line of text, UTF-8, padded with zeros"/>
    <enum name="BooleanType" encodingType="uint8" description="Yes or no">
      <validValue name="FALSE" description="No">0</validValue>
      <validValue name="TRUE" description="Yes">1</validValue>
    </enum>
    <enum name="Selection" encodingType="uint8" description="The chunks to which a listing is restricted">
      <validValue name="PROBLEMS" description="Those that are not HEALTHY, are isolated or being removed, have a degraded disk or link, are too small for an extent, or have more allocated than their capacity">0</validValue>
      <validValue name="CHUNK" description="The chunk with the given id">1</validValue>
      <validValue name="NODE" description="Those on the node with the given id">2</validValue>
      <validValue name="POOL" description="Those in the pool with the given id">3</validValue>
    </enum>
    <enum name="ThinLimit" encodingType="uint8" sinceVersion="7" description="The setting that makes a pool's tier accept less thin data than thick">
      <validValue name="NONE" description="The tier holds no thin data, or accepts as much thin data as thick">0</validValue>
      <validValue name="WATERMARK" description="THIN_WATERMARK_PPM">1</validValue>
      <validValue name="OVERSUBSCRIPTION" description="OVERSUBSCRIPTION_PPM">2</validValue>
    </enum>
    <enum name="Role" encodingType="uint8" description="The sender's role, which determines what it may send">
      <validValue name="EXTENT_MANAGER" description="Owns a shard of the extent table">1</validValue>
      <validValue name="CHUNK" description="A storage daemon">2</validValue>
      <validValue name="SERVICE_MANAGER" description="Supplies the licence and places service replicas">3</validValue>
      <validValue name="OPERATOR" description="A person or a deployment tool">4</validValue>
      <validValue name="MEMBER" description="A cluster member that sends to the other members">5</validValue>
      <validValue name="READ_ONLY" sinceVersion="5" description="Monitoring and dashboards: all queries, and no commands">6</validValue>
    </enum>
    <enum name="CredentialKind" encodingType="uint8" sinceVersion="5" description="How a client authenticated">
      <validValue name="NONE" description="The server had no secrets, or a leader before version 0.5 opened the session">0</validValue>
      <validValue name="ROLE_SECRET" description="The secret that all clients of its role share">1</validValue>
      <validValue name="SHARED_CERTIFICATE" description="A certificate without a name of its own, or one for any node or any extent manager">2</validValue>
      <validValue name="NAMED_CERTIFICATE" description="The certificate of one named client">3</validValue>
      <validValue name="SERVER_SECRET" description="A member's secret, which only servers hold">4</validValue>
      <validValue name="RELAY" description="The server's own TLS listener, for a client that it has authenticated">5</validValue>
    </enum>
    <enum name="RevocationKind" encodingType="uint8" sinceVersion="5" description="What a revocation applies to">
      <validValue name="NAME" description="Every certificate with this common name, ignoring spaces and the case of ASCII letters">0</validValue>
      <validValue name="KEY" description="Every certificate for one public key, given as its SHA-256 in 64 lower-case hexadecimal digits">1</validValue>
      <validValue name="SHARED" description="All role secrets and shared certificates; the subject is empty">2</validValue>
    </enum>
    <enum name="Tier" encodingType="uint8" description="Class of media that a chunk offers">
      <validValue name="CAPACITY" description="Large and slow">0</validValue>
      <validValue name="PERFORMANCE" description="Small and fast">1</validValue>
    </enum>
    <enum name="Provision" encodingType="uint8" description="When a segment consumes its space">
      <validValue name="THICK" description="The nominal size is guaranteed from allocation on">0</validValue>
      <validValue name="THIN" description="Only what was written is consumed">1</validValue>
    </enum>
    <enum name="Priority" encodingType="uint8" description="Whether data is pinned to the performance tier">
      <validValue name="NORMAL" description="Not pinned">0</validValue>
      <validValue name="PRIORITIZED" description="Pinned, subject to a separate limit">1</validValue>
    </enum>
    <enum name="Purpose" encodingType="uint8" description="The purpose of an allocation">
      <validValue name="NEW" description="New data of a volume">0</validValue>
      <validValue name="SINK" description="Moving down from PERFORMANCE to CAPACITY">1</validValue>
      <validValue name="ELEVATE" description="Moving up from CAPACITY to PERFORMANCE">2</validValue>
      <validValue name="TEMPORARY" description="Replacement for a replica that dropped out while data is written">3</validValue>
      <validValue name="RECLASSIFY" sinceVersion="4" description="Changes the priority or provision of segments without moving them: one extent, on exactly its existing chunks and in their order. Needs feature level 4">4</validValue>
    </enum>
    <enum name="BalanceState" encodingType="uint8" sinceVersion="3" description="Whether a tier of a pool is being balanced, or why not">
      <validValue name="EVEN" description="No chunk is far enough off its target">0</validValue>
      <validValue name="STARTING" description="Balance starts with the next plan">1</validValue>
      <validValue name="RUNNING" description="Segments are being moved">2</validValue>
      <validValue name="BLOCKED" description="Balance is running, but nothing has moved for minutes">3</validValue>
      <validValue name="PAUSED" description="An operator has paused balance">4</validValue>
      <validValue name="OUTSIDE_WINDOW" description="Waiting for the balance window to open">5</validValue>
      <validValue name="REPORTS_OWED" description="Space reports are missing, so the usage of the chunks is unknown">6</validValue>
      <validValue name="NO_SLOTS" description="MOVE_SLOTS_PER_CHUNK or REPOSITION_LIMIT_PER_CHUNK is 0">7</validValue>
      <validValue name="NO_MOVERS" description="No extent manager that holds data is connected and accepts moves">8</validValue>
      <validValue name="CHUNKS_UNUSABLE" description="The source or destination chunks are unresponsive, isolated or report an error">9</validValue>
      <validValue name="TOPOLOGY_CHANGING" description="It starts when the topology has been unchanged for TOPOLOGY_STABLE_MS">10</validValue>
      <validValue name="WAITS_FOR_RECOVERY" sinceVersion="4" description="Rebuilds in the pool come first">11</validValue>
      <validValue name="WAITS_FOR_SPREAD" sinceVersion="4" description="Moves that repair poor spread come first">12</validValue>
      <validValue name="WAITS_FOR_LOCALITY" sinceVersion="4" description="Moves that bring replicas to their volumes' nodes come first">13</validValue>
      <validValue name="TOO_FULL" sinceVersion="4" description="For locality only: the tier is so full that balance takes precedence">14</validValue>
    </enum>
    <enum name="BalanceRole" encodingType="uint8" sinceVersion="3" description="The role of a chunk in the balance plan">
      <validValue name="SHARES" description="The chunk should be as full as the others">0</validValue>
      <validValue name="BOUND" description="The chunk's domain must stay fuller or emptier than the others to preserve spread">1</validValue>
      <validValue name="LEFT_OUT" description="An operator has excluded the chunk from balance">2</validValue>
      <validValue name="LEAVES" description="The chunk is being removed">3</validValue>
      <validValue name="LOST" description="The chunk's data is rebuilt elsewhere">4</validValue>
      <validValue name="AILING" description="The chunk's health score is lowered, so no data moves to it. At score 0, its data moves away as far as other chunks have space">5</validValue>
    </enum>
    <enum name="Ailment" encodingType="uint8" sinceVersion="3" description="Why the health score of a chunk is lowered">
      <validValue name="NONE" description="The score is not lowered">0</validValue>
      <validValue name="FAILING" description="The disk reports that it is failing, or has I/O errors">1</validValue>
      <validValue name="SLOW" description="The disk is slower than comparable disks">2</validValue>
      <validValue name="LINK" description="The node's link runs at less than half of its highest observed speed">3</validValue>
      <validValue name="MEDIA_ERRORS" description="The disk has had new media errors within the last day">4</validValue>
      <validValue name="TEMPERATURE" description="The disk reports that it is too hot or too cold">5</validValue>
      <validValue name="WORN" description="The disk has used up its rated endurance">6</validValue>
    </enum>
    <enum name="RepositionKind" encodingType="uint8" description="Why a segment is copied to another chunk">
      <validValue name="RECOVER" description="The segment is missing">0</validValue>
      <validValue name="MIGRATE" description="Balance, evacuation, topology or locality repair">1</validValue>
    </enum>
    <enum name="Feasibility" encodingType="uint8" sinceVersion="4" description="Whether a drain can complete">
      <validValue name="NO" description="The data does not fit, wherever its segments are, or needs space that rebuilds take first">0</validValue>
      <validValue name="YES" description="The drain completes, wherever its segments are">1</validValue>
      <validValue name="NOT_KNOWN" description="That depends on where the segments are, which the server does not know">2</validValue>
    </enum>
    <enum name="MoveGoal" encodingType="uint8" sinceVersion="4" description="What a move has to achieve">
      <validValue name="NONE" description="No specific goal">0</validValue>
      <validValue name="SPREAD" description="The preferred zone must gain a segment that it lacks, or the segment must share a zone, rack, brick or node with fewer segments of its extent, without getting worse at any level">1</validValue>
      <validValue name="LOCALITY" description="The replica must go to localNode, which has none, and keep the spread and the preferred zone's share">2</validValue>
    </enum>
    <enum name="SpreadReportState" encodingType="uint8" sinceVersion="4" description="Whether the spread report of an extent manager can be relied on">
      <validValue name="NO_DATA" description="The extent manager has neither segments nor reservations, so no report is needed">0</validValue>
      <validValue name="CURRENT" description="The report was computed after the last change of the topology or of the reachable chunks, and is under three minutes old">1</validValue>
      <validValue name="OUTDATED" description="The report is no longer CURRENT, or the first one has not arrived yet">2</validValue>
      <validValue name="UNRESPONSIVE" description="The extent manager has sent nothing for EM_SESSION_TIMEOUT_MS">3</validValue>
      <validValue name="NOT_SUPPORTED" description="The extent manager does not send spread reports">4</validValue>
    </enum>
    <enum name="TableState" encodingType="uint8" sinceVersion="6" description="What an extent manager's table holds">
      <validValue name="NONE" description="The table cannot store an identity; it is always accepted, and the record is kept">0</validValue>
      <validValue name="IDENTIFIED" description="It has an identity">1</validValue>
      <validValue name="UNMARKED" description="It has extents, but no identity yet">2</validValue>
      <validValue name="EMPTY" description="It has no identity and no extents, and no listed disk has segments of the extent manager">3</validValue>
      <validValue name="EMPTY_WITH_SEGMENTS" description="It has no identity and no extents, but a disk has segments of the extent manager">4</validValue>
    </enum>
    <enum name="Safeguard" encodingType="uint8" sinceVersion="9" description="Whether a client has a protection against operators' mistakes">
      <validValue name="NOT_STATED" description="Not checked, as for a client of 0.8 or an operator's tool. Over HTTPS, it means MISSING">0</validValue>
      <validValue name="PRESENT" description="The client has it">1</validValue>
      <validValue name="WAIVED" description="The client deliberately does without it">2</validValue>
      <validValue name="MISSING" description="The client lacks it. From feature level 9 on, a new client is refused, and a registered one causes a finding">3</validValue>
    </enum>
    <enum name="DiskFault" encodingType="uint8" sinceVersion="6" description="Why a daemon cannot use or check a chunk's directory">
      <validValue name="NONE" description="No fault">0</validValue>
      <validValue name="READ_ONLY" description="The file system or the directory is read-only">1</validValue>
      <validValue name="NO_SPACE" description="The file system or a quota has no free blocks or inodes">2</validValue>
      <validValue name="IO_ERROR" description="Reads or writes fail">3</validValue>
      <validValue name="UNRESPONSIVE" description="Reads or writes do not complete">4</validValue>
      <validValue name="NO_PERMISSION" description="The measuring process lacks a permission, which the process that stores the data may have">5</validValue>
      <validValue name="UNUSABLE" description="The directory cannot be used for another reason, which the text gives">6</validValue>
      <validValue name="DUPLICATE" description="Another machine uses the same address and chunk id">7</validValue>
      <validValue name="STATE_UNSAVED" description="The agent cannot read or write its own state file">8</validValue>
    </enum>
    <enum name="TableCheck" encodingType="uint8" sinceVersion="6" description="What a CheckTable does">
      <validValue name="CHECK" description="Asks whether the table would be accepted, and changes nothing; may precede ConnectEm">0</validValue>
      <validValue name="START" description="Records the first version after a start, and ends an operator's acceptance">1</validValue>
      <validValue name="CHANGE" description="Records a later version">2</validValue>
    </enum>
    <enum name="StopMode" encodingType="uint8" sinceVersion="4" description="What a CheckStop does">
      <validValue name="CHECK" description="Only checks; takes no lock and guarantees nothing">0</validValue>
      <validValue name="LOCK" description="Takes or renews the stop lock, ends the maintenance of an earlier HOLD, and asks">1</validValue>
      <validValue name="HOLD" description="Takes or renews the stop lock, puts the nodes into maintenance, and asks. The maintenance is undone unless the owner gets YES within 30 s">2</validValue>
      <validValue name="RELEASE" description="Ends the check, the lock and the maintenance of this owner">3</validValue>
    </enum>
    <enum name="StopAnswer" encodingType="uint8" sinceVersion="4" description="Whether all readable data stays readable and writable if a set of nodes stops">
      <validValue name="NOT_KNOWN" description="An extent manager cannot answer, or has not answered within 30 s">0</validValue>
      <validValue name="PENDING" description="Extent managers are counting; send the command again">1</validValue>
      <validValue name="YES" description="All readable data stays readable. From feature level 9 on it also keeps its write quorum, unless allowBlockedWrites is set">2</validValue>
      <validValue name="NO" description="Some data on the nodes is or would become unreadable, or would fall below its write quorum">3</validValue>
    </enum>
    <enum name="StopBasis" encodingType="uint8" sinceVersion="4" description="What is known about the data of one extent manager on a set of nodes">
      <validValue name="COUNTED" description="The extent manager has counted its extents for this check">0</validValue>
      <validValue name="INFERRED" description="The extent manager sends no counts, but its totals prove that the stop is safe: each extent has at most one segment in the set, tolerates the loss of one, and has none missing">1</validValue>
      <validValue name="AWAITED" description="The extent manager's count, or its next heartbeat, has not arrived">2</validValue>
      <validValue name="UNRESPONSIVE" description="The extent manager has sent nothing for EM_SESSION_TIMEOUT_MS">3</validValue>
      <validValue name="NO_SPACE_REPORT" description="The extent manager has no valid space report, so its data on these nodes is unknown">4</validValue>
      <validValue name="TOO_OLD" description="The extent manager sends no counts and accepts no moves, so it may be too old to report stale segments">5</validValue>
      <validValue name="DEGRADED" description="The extent manager sends no counts, and has missing or stale segments">6</validValue>
      <validValue name="SINGLE_SEGMENTS" description="The extent manager sends no counts, and may have extents of a single segment">7</validValue>
      <validValue name="SEVERAL_SEGMENTS" description="The extent manager sends no counts, and an extent may have several segments in the set">8</validValue>
      <validValue name="OTHERS_UNAVAILABLE" description="The extent manager sends no counts, and has data on other chunks that are not in service">9</validValue>
      <validValue name="UNEXPLAINED_SEGMENTS" sinceVersion="6" description="A chunk of the set holds segments that the extent manager's table does not account for">10</validValue>
      <validValue name="LISTING_DISKS" sinceVersion="6" description="The extent manager has just started and is still listing the disks">11</validValue>
      <validValue name="WRITES_NOT_COUNTED" sinceVersion="9" description="The extent manager has counted no extent that would become unreadable. It does not count those below their write quorum, and there may be some">12</validValue>
    </enum>
    <enum name="CommandKind" encodingType="uint8" description="Internal I/O whose slots are divided among extent managers">
      <validValue name="RECOVER" description="Rebuilding a missing segment">0</validValue>
      <validValue name="MIGRATE" description="Moving a segment">1</validValue>
      <validValue name="SINK" description="Moving data down to the CAPACITY tier">2</validValue>
      <validValue name="ELEVATE" description="Moving data up to the PERFORMANCE tier">3</validValue>
    </enum>
    <enum name="AdminState" encodingType="uint8" description="The administrative state of a chunk">
      <validValue name="IN_USE" description="Accepts new segments">0</validValue>
      <validValue name="REMOVING" description="Being evacuated">1</validValue>
      <validValue name="REMOVED" description="Gone">2</validValue>
    </enum>
    <enum name="Health" encodingType="uint8" description="The observed health of a chunk">
      <validValue name="INITIALIZING" description="Recently registered; no keepalive has arrived yet">0</validValue>
      <validValue name="HEALTHY" description="Sends keepalives">1</validValue>
      <validValue name="WARNING" description="Sends keepalives, but reports an error">2</validValue>
      <validValue name="DISCONNECTED" description="Unresponsive for the session timeout">3</validValue>
      <validValue name="LOST" description="Unresponsive for the recover delay: its segments count as missing">4</validValue>
    </enum>
    <enum name="SilenceHold" encodingType="uint8" sinceVersion="2" description="Why an unresponsive chunk is not declared LOST after the usual delay">
      <validValue name="NONE" description="No hold: the usual delay is running, or the chunk is responsive">0</validValue>
      <validValue name="MASS_FAILURE" description="Many chunks on several nodes (below feature level 3, also on one node) are unresponsive at once. This suggests a network or power failure, so Stowage waits">1</validValue>
      <validValue name="MAINTENANCE" description="Its node is in maintenance">2</validValue>
    </enum>
    <enum name="TroubleKind" encodingType="uint8" sinceVersion="3" description="A problem that a chunk or an extent manager cannot resolve by itself">
      <validValue name="DISK_GONE" description="The daemon of a chunk cannot find its disk">0</validValue>
      <validValue name="REGISTRATION_REFUSED" description="A disk carries the id of a chunk that is alive elsewhere">1</validValue>
      <validValue name="REPORT_REFUSED" description="The newest report of an extent manager was refused">2</validValue>
      <validValue name="DATA_LOST" description="An extent manager asked to rebuild a segment of which too few sources are left">3</validValue>
      <validValue name="NODE_NEEDED" description="A node has a degraded network, but is not isolated because the cluster needs it">4</validValue>
      <validValue name="STATE_RESTORED" description="The state was restored from a backup or copy, and some clients have not made contact since; expected: a time, ms (chunks with no later keepalive have not made contact); found: extent managers that have not reported; reason: REPORTS_MISSING while reservations wait for them">5</validValue>
      <validValue name="STATE_LOST" sinceVersion="9" description="The state began empty, and a disk shows that the cluster had another. Found: the id on that disk">85</validValue>
      <validValue name="REPORT_OUTDATED" description="The newest report of an extent manager is the one in the backup or copy; listed as far as the reply has space">6</validValue>
      <validValue name="SERVER_DISK_FULL" description="The disk of the responding server is nearly full; subject: its member, all bits set for a standalone server; expected: bytes needed, found: bytes free; text: its data directory">7</validValue>
      <validValue name="SECRET_REFUSED" description="The server has rejected a client's secret. Expected: the client's role; found: how often; text: its address, if known">8</validValue>
      <validValue name="NO_SECRETS" description="The server has no secrets">9</validValue>
      <validValue name="SEGMENTS_STALE" description="An extent manager has segments that missed a write or are gone from their disks; found: how many, expected: the chunk with the most">10</validValue>
      <validValue name="SEGMENTS_GONE" description="Segments are gone from their disks, and too little is left to rebuild them; found: how many, expected: the chunk with the most">11</validValue>
      <validValue name="SEGMENTS_UNKNOWN" description="Disks hold segments of an extent manager that its table does not account for; found: how many, expected: the chunk with the most">12</validValue>
      <validValue name="COPIES_FAILING" description="Copies of some segments of an extent manager fail repeatedly; found: how many, expected: the most common last destination">13</validValue>
      <validValue name="CERTIFICATE_ENDS" description="The certificate of the TLS listener expires soon, or has expired. Subject: the member id plus one; 0: the responding server. Found: ms until expiry, negative if expired">14</validValue>
      <validValue name="CA_EXPIRES" sinceVersion="4" description="A CA of the TLS listener expires soon, or has expired. Subject and found: as for CERTIFICATE_ENDS">30</validValue>
      <validValue name="CLIENT_CERTIFICATE_EXPIRES" sinceVersion="5" description="The certificate of a connected client expires soon. Found: ms until expiry; expected: how many such clients there are; text: its name and address">32</validValue>
      <validValue name="CLIENT_OUTDATED" sinceVersion="9" description="A connected client is older than 0.8, and keeps the feature level below 9. Subject: its schema version; expected: its role; found: how many such clients there are; text: its name and address">33</validValue>
      <validValue name="ACCESS_UNPROTECTED" sinceVersion="9" description="The responding server has an unsafe default of an earlier version. Found: 1 if its admin listener needs no login, 2 if it accepts remote clients without TLS, 3 if the members' traffic is not encrypted">34</validValue>
      <validValue name="RELOAD_FAILED" sinceVersion="4" description="Changed files cannot be loaded. Subject: as for CERTIFICATE_ENDS. Expected: 1 if they include the TLS files; found: 1 if they include the secrets">31</validValue>
      <validValue name="CAPACITY_UNLICENSED" sinceVersion="4" description="A chunk reports capacity that the licence does not cover, and that is not used. Found: how much, bytes">15</validValue>
      <validValue name="CALLS_FAILING" sinceVersion="5" description="An extent manager's calls to its table, its daemons or a listener keep failing or hang. Expected: the ApplicationCall; found: its extent or chunk">20</validValue>
      <validValue name="POLICY_NOT_APPLIED" sinceVersion="5" description="An extent manager cannot apply the policies of some extents. Expected: the PolicyObstacle; found: how many extents">21</validValue>
      <validValue name="LARGE_PACKETS_LOST" sinceVersion="6" description="The path from the responding member to another loses large packets. Subject: the other member id; expected: the MTU that it needs">70</validValue>
      <validValue name="ELECTIONS_REPEATED" sinceVersion="7" description="The responding member has seen many elections. Found: how many; expected: within how many minutes">71</validValue>
      <validValue name="LIMIT_NEAR" sinceVersion="6" description="At least 80 % of a table limit is in use. Expected: the limit; found: the rows in use; text: the setting">60</validValue>
      <validValue name="IN_MEMORY" sinceVersion="9" description="Data is on tmpfs, and this is no trial. Subject: the chunk, or 0 for the responding server; found: how many chunks; text: the server's data directory">90</validValue>
      <validValue name="KEYS_MISSING" sinceVersion="9" description="Within the last day, an extent manager from before feature level 9 has reserved or released space over HTTPS without an Idempotency-Key">91</validValue>
      <validValue name="DISK_FAULT" sinceVersion="6" description="A daemon cannot use or check the directory at this ip and port. Expected: the DiskFault; found: its chunk, or 0; subject: arbitrary">50</validValue>
      <validValue name="TABLE_REFUSED" sinceVersion="6" description="An extent manager's table was refused; see the reason. Expected: the recorded table version, or 0; found: the claimed one">40</validValue>
      <validValue name="SHARDS_DIFFER" sinceVersion="6" description="Too few shards of some extents share a generation; found: how many extents, expected: a chunk">41</validValue>
      <validValue name="REFRESH_UNPROTECTED" sinceVersion="6" description="Within the last minute, stale segments were overwritten in place while the others had no redundancy; found: how many extents, expected: a chunk">42</validValue>
      <validValue name="DISKS_UNLISTED" sinceVersion="6" description="Live chunks have not answered the listing of an extent manager since its start; found: how many, expected: one of them">43</validValue>
      <validValue name="TABLE_SUSPECT" sinceVersion="6" description="The disks contradict an extent manager's table; found: for how many extents, expected: a chunk">44</validValue>
      <validValue name="TABLE_INCOMPLETE" sinceVersion="7" description="After a restart, an extent manager reported fewer segments than were counted for it; found: how many are missing, expected: on how many chunks">45</validValue>
      <validValue name="BLOCKS_DAMAGED" sinceVersion="9" description="Within the last day, an extent manager has found damaged blocks; found: in how many replicas, expected: the chunk with the most">46</validValue>
      <validValue name="SAFEGUARD_MISSING" sinceVersion="9" description="A registered extent manager or chunk lacks the safeguard that the reason names. Found: how many extent managers, or how many chunks, lack one; only the first few are listed">47</validValue>
      <validValue name="DISK_MAYBE_EMPTY" sinceVersion="9" description="A possibly empty disk is refused at this chunk's address. Expected and found: as for the reason of that name">48</validValue>
      <validValue name="LOCATION_UNKNOWN" sinceVersion="9" description="A node's zone or rack is not known, and could be one of several. Subject: the node; found: how many such nodes there are">110</validValue>
      <validValue name="LOCATION_DIFFERS" sinceVersion="9" description="A node's daemon reported another location than the node has. Subject: the node; found: how many such nodes there are; text: the reported location, or empty for none">111</validValue>
      <validValue name="STORAGE_DAMAGED" sinceVersion="6" description="A member has found damage in its log, snapshots or their indexes. Subject: the member id">80</validValue>
    </enum>
    <enum name="ApplicationCall" encodingType="uint8" sinceVersion="5" description="A call from an extent manager to its table, its storage daemons or a listener">
      <validValue name="NONE" description="No call">0</validValue>
      <validValue name="LOOKUP" description="Reads an extent from the table">1</validValue>
      <validValue name="POLICY" description="Reads the policy of an extent">2</validValue>
      <validValue name="WAS_DELETED" description="Checks whether an extent was deleted">3</validValue>
      <validValue name="SAVE" description="Stores an extent in the table">4</validValue>
      <validValue name="REMOVE" description="Removes an extent from the table">5</validValue>
      <validValue name="COPY" description="Copies a segment to a chunk">6</validValue>
      <validValue name="CONVERT" description="Converts an extent">7</validValue>
      <validValue name="LIST" description="Lists the segments of a chunk">8</validValue>
      <validValue name="DELETE" description="Deletes a segment from a chunk">9</validValue>
      <validValue name="CHUNK_LISTENER" description="Reports the change of a chunk">10</validValue>
      <validValue name="LEASE_LISTENER" description="Reports a lease hint for a chunk">11</validValue>
      <validValue name="CAPABILITY_LISTENER" description="Reports the enabled chunk capabilities">12</validValue>
    </enum>
    <enum name="PolicyObstacle" encodingType="uint8" sinceVersion="5" description="Why an extent manager cannot apply a policy">
      <validValue name="NONE" description="No obstacle">0</validValue>
      <validValue name="FEATURE_LEVEL" description="The cluster is below feature level 4">1</validValue>
      <validValue name="NO_CONVERSIONS" description="Its storage daemons cannot convert extents">2</validValue>
      <validValue name="REFUSED" description="The server refuses the space; refused sinks and pins are in ReportSpread instead">3</validValue>
      <validValue name="SPREAD" description="The conversion would lower the spread">4</validValue>
      <validValue name="UNKNOWN_LOCATION" description="The attached node or preferred zone does not exist, or has no chunk">5</validValue>
      <validValue name="REDUNDANCY" sinceVersion="6" description="It does not apply the changed replica count or erasure code to existing extents">6</validValue>
      <validValue name="SURVIVAL_RULE" sinceVersion="8" description="The extents would not meet SURVIVE_LOSS_OF; refused sinks and pins are in ReportSpread instead">7</validValue>
      <validValue name="FIXED_PROPERTY" sinceVersion="9" description="The policy asks for another pool or segment size, or for thick instead of thin; existing extents keep theirs">8</validValue>
    </enum>
    <enum name="CopyLimitKind" encodingType="uint8" sinceVersion="8" description="How an extent manager limits its own concurrent copies">
      <validValue name="NOT_REPORTED" description="It does not say">0</validValue>
      <validValue name="UNLIMITED" description="Only the server limits them">1</validValue>
      <validValue name="FIXED" description="By a configured number, which may be the maximum of an adaptive limit">2</validValue>
      <validValue name="ADAPTIVE" description="By the number beyond which its throughput does not rise">3</validValue>
    </enum>
    <enum name="RebuildLimit" encodingType="uint8" sinceVersion="8" description="What limits the rebuild of an extent manager's missing segments">
      <validValue name="NONE" description="No missing segment waits">0</validValue>
      <validValue name="UNDETERMINED" description="Not known: the extent manager is unresponsive, takes no slots, or has not been observed yet">1</validValue>
      <validValue name="DISK_SLOTS" description="The chunks that it needs have no free slot">2</validValue>
      <validValue name="NODE_LINK" description="The links of the nodes that it needs are busy with copies">3</validValue>
      <validValue name="RATE_CAP" description="The operator's cap on each node's copy traffic">4</validValue>
      <validValue name="SPACE" description="The waiting segments lack space, a separate domain or a chunk to read from">5</validValue>
      <validValue name="COPY_LIMIT" description="Its own fixed limit on concurrent copies">6</validValue>
      <validValue name="LIKELY_COPY_LIMIT" description="Probably its own limit on concurrent copies, which it does not report">7</validValue>
      <validValue name="COPY_PACE" description="Its own adaptive limit, which rises only while the throughput does">8</validValue>
      <validValue name="NOT_REQUESTED" description="It requests fewer copies than it may run">9</validValue>
      <validValue name="POSTPONED" description="It delays the waiting rebuilds deliberately, for example after failed copies">10</validValue>
      <validValue name="STALLED" sinceVersion="9" description="Its running copies take far longer than usual, and none has finished">11</validValue>
    </enum>
    <enum name="Isolation" encodingType="uint8" description="Why a live chunk receives no new segments">
      <validValue name="NONE" description="Not isolated">0</validValue>
      <validValue name="MAINTENANCE" description="Its node is in maintenance">1</validValue>
      <validValue name="SUBHEALTH" description="Its network is degraded">2</validValue>
    </enum>
    <enum name="MigrateStrategy" encodingType="uint8" description="Which moves take priority, depending on how full the cluster is">
      <validValue name="NOT_ALLOWED" description="The server directs no moves: below feature level 3, and before the first tick">0</validValue>
      <validValue name="LOW" description="Below 60 % full: locality and topology first, then balance">1</validValue>
      <validValue name="MEDIUM" description="From 60 %: locality and topology first, then balance">2</validValue>
      <validValue name="HIGH" description="From 75 %: topology first, then balance; no locality moves">3</validValue>
      <validValue name="VERY_HIGH" description="From 90 %: balance first">4</validValue>
    </enum>
    <enum name="DrainMode" encodingType="uint8" description="How aggressively to sink data out of the performance tier">
      <validValue name="OFF" description="Not at all">0</validValue>
      <validValue name="SLOW" description="Rarely">1</validValue>
      <validValue name="NORMAL" description="At the normal period">2</validValue>
      <validValue name="FAST" description="Often, including parents of snapshots and idle extents">3</validValue>
    </enum>
    <enum name="DomainLevel" encodingType="uint8" description="Level of the topology">
      <validValue name="ZONE" description="Zone">0</validValue>
      <validValue name="RACK" description="Rack">1</validValue>
      <validValue name="BRICK" description="Chassis of nodes">2</validValue>
      <validValue name="NODE" description="Physical machine">3</validValue>
    </enum>
    <enum name="FailureDomain" encodingType="uint8" description="A group of chunks that can fail together, and whose data must then be rebuilt elsewhere">
      <validValue name="NONE" description="Nothing">0</validValue>
      <validValue name="CHUNK" description="A chunk">1</validValue>
      <validValue name="NODE" description="A node with all its chunks">2</validValue>
      <validValue name="BRICK" description="A chassis of nodes; a node without a brick counts as one">3</validValue>
      <validValue name="RACK" description="A rack">4</validValue>
    </enum>
    <enum name="SurvivalRule" encodingType="uint8" sinceVersion="8" description="The failure domain whose loss new data must survive. These are the values of SURVIVE_LOSS_OF">
      <validValue name="NONE" description="No rule">0</validValue>
      <validValue name="NODE" description="A node with all its chunks">1</validValue>
      <validValue name="BRICK" description="A chassis of nodes; a node without a brick counts as one">2</validValue>
      <validValue name="RACK" description="A rack">3</validValue>
      <validValue name="ZONE" description="A zone">4</validValue>
    </enum>
    <enum name="ResultCode" encodingType="uint8" description="The outcome of a command">
      <validValue name="OK" description="Done">0</validValue>
      <validValue name="PARTIAL" description="Part of the request was granted">1</validValue>
      <validValue name="NO_SPACE" description="Too few chunks have the space; ask for less or add space">2</validValue>
      <validValue name="NO_DOMAIN" description="Too few separate nodes or domains; add some or relax the spread">3</validValue>
      <validValue name="NO_SLOT" description="No free command slot; wait for the event">4</validValue>
      <validValue name="NO_SOURCE" description="No reachable source segment">5</validValue>
      <validValue name="STALE_VERSION" description="The space version is below the last report; use the current one">6</validValue>
      <validValue name="FENCED" description="A newer incarnation is known; this one must stop">7</validValue>
      <validValue name="WRONG_CLUSTER" description="The command names another cluster; nothing was changed">8</validValue>
      <validValue name="NOT_READY" description="Not every extent manager has reported yet; retry">9</validValue>
      <validValue name="NOT_LEADER" description="Another member is the leader; the client switches to it automatically">10</validValue>
      <validValue name="NOT_AUTHORISED" description="The role may not send this">11</validValue>
      <validValue name="MALFORMED" description="The command is not well formed; do not retry">12</validValue>
      <validValue name="UNKNOWN_CHUNK" description="No such chunk">13</validValue>
      <validValue name="UNKNOWN_NODE" description="No such node">14</validValue>
      <validValue name="UNKNOWN_EM" description="No such extent manager; connect first">15</validValue>
      <validValue name="CONFLICT" description="The state does not allow it; the reason says why">16</validValue>
      <validValue name="LICENCE_EXCEEDED" description="The licence does not cover it">17</validValue>
      <validValue name="LEDGER_MISMATCH" description="A report or delta is inconsistent with the server's records; send a full report">18</validValue>
      <validValue name="CAPABILITY_MISSING" description="The software lacks an enabled capability">19</validValue>
      <validValue name="BUSY" description="The command cannot be accepted now (the disk is nearly full, or a limit is reached); retry later">20</validValue>
    </enum>
    <enum name="Reason" encodingType="uint16" description="The reason for a result code; the reply's expected and found fields give the details">
      <validValue name="NONE" description="No further detail">0</validValue>
      <validValue name="TRUNCATED" description="The message is shorter than its length fields specify; expected and found: bytes">1</validValue>
      <validValue name="UNKNOWN_TEMPLATE" description="No such command; found: template id">2</validValue>
      <validValue name="WRONG_SCHEMA" description="Another schema; expected and found: schema ids">3</validValue>
      <validValue name="BAD_ENUM" description="An enumerated field has no such value; found: the value">4</validValue>
      <validValue name="TOO_MANY_ITEMS" description="A group is longer than the limit; expected: the limit, found: the count">5</validValue>
      <validValue name="EMPTY" description="The request is empty">6</validValue>
      <validValue name="BAD_SIZE" description="A size or count is zero, negative or beyond its limit; expected: the limit, found: the value">7</validValue>
      <validValue name="BAD_RESILIENCY" description="Neither or both of replicas and an erasure code are given, or the new and existing segments together exceed the limit; expected: the limit, found: the segments">8</validValue>
      <validValue name="BAD_NAME" description="A name is missing or not valid">9</validValue>
      <validValue name="BAD_ADDRESS" description="An address or port is missing or not valid">10</validValue>
      <validValue name="INCARNATION_TOO_OLD" description="The incarnation is outdated; expected: the known incarnation, found: the one sent">11</validValue>
      <validValue name="VERSION_BELOW_REPORT" description="The space version is outdated; expected: the version of the last report, found: the one sent">12</validValue>
      <validValue name="VERSIONS_IN_FLIGHT" description="Too many space versions without a report; expected: the limit">13</validValue>
      <validValue name="NOT_RESERVED" description="More is released than was reserved; expected: bytes reserved, found: bytes released">14</validValue>
      <validValue name="ROW_COUNT_MISMATCH" description="expected: rows received, found: rows announced">15</validValue>
      <validValue name="CHECKSUM_MISMATCH" description="expected: checksum of the rows received, found: the one sent">16</validValue>
      <validValue name="NO_REPORT_OPEN" description="ReportSpaceRows or ReportSpaceEnd arrived without a ReportSpaceBegin of the same version and session">17</validValue>
      <validValue name="DUPLICATE_ROW" description="A report lists a chunk and space class twice, or an extent lists a chunk twice; found: the chunk">18</validValue>
      <validValue name="NEGATIVE_RESULT" description="A delta would make a count negative; expected: the current value, found: the change">19</validValue>
      <validValue name="UNKNOWN_CHUNK_IN_ROW" description="The message refers to an unknown chunk; found: the chunk id">20</validValue>
      <validValue name="FENCE_FROM_THE_FUTURE" description="The fence is ahead of the log; expected: the newest position, found: the fence sent">21</validValue>
      <validValue name="NODE_HAS_CHUNKS" description="A node with chunks cannot be removed; found: how many">22</validValue>
      <validValue name="ALREADY_REMOVING" description="The chunk is being removed already">23</validValue>
      <validValue name="NOT_REMOVING" description="The chunk is not being removed">24</validValue>
      <validValue name="SEGMENTS_LEFT" description="Extent managers still hold segments there; found: how many">25</validValue>
      <validValue name="RESERVATIONS_LEFT" description="Reservations are still open there; found: bytes">26</validValue>
      <validValue name="LIMIT_REACHED" description="A server limit is reached; expected: the limit">27</validValue>
      <validValue name="UNKNOWN_POOL" description="No such storage pool; create it first">28</validValue>
      <validValue name="POOL_NOT_EMPTY" description="The pool still has chunks; found: how many">29</validValue>
      <validValue name="POOL_DIFFERS" description="The chunk is registered in another pool">30</validValue>
      <validValue name="NODE_DIFFERS" description="A node with that address exists with a different name or location; move it instead">31</validValue>
      <validValue name="DISK_FULL" description="The journal has too little space; expected: bytes needed, found: bytes free">32</validValue>
      <validValue name="UNKNOWN_KEY" description="No such configuration key; found: the key">33</validValue>
      <validValue name="BAD_VALUE" description="The value is outside its range; expected: the nearest bound, found: the value">34</validValue>
      <validValue name="LICENCE_NODES" description="expected: licensed nodes">35</validValue>
      <validValue name="LICENCE_CHUNKS" description="expected: licensed chunks">36</validValue>
      <validValue name="LICENCE_CAPACITY" description="expected: licensed bytes, found: bytes">37</validValue>
      <validValue name="LICENCE_EXPIRED" description="found: expiry">38</validValue>
      <validValue name="MISSING_CAPABILITIES" description="found: bits of the missing capabilities">39</validValue>
      <validValue name="CLUSTER_NOT_STARTED" description="The log has no cluster yet">40</validValue>
      <validValue name="SENDER_MISMATCH" description="The sender may only act on its own behalf; expected: the sender, found: the id in the command">41</validValue>
      <validValue name="OVERFLOW" description="A sum would overflow its counter; found: the value">42</validValue>
      <validValue name="UNKNOWN_ROLE" description="No such role">43</validValue>
      <validValue name="CREDENTIALS_WRONG" description="The proof does not match the secret of the role; check the secrets file">44</validValue>
      <validValue name="CREDENTIALS_NEEDED" description="Without secrets only aeron:ipc and loopback are accepted; run stowage init">45</validValue>
      <validValue name="PROTOCOL_VERSION" description="The protocol versions are incompatible; expected: the server's, found: the client's">46</validValue>
      <validValue name="TOO_MANY_SESSIONS" description="expected: the limit">47</validValue>
      <validValue name="ALREADY_STARTED" description="The cluster was started before; its UUID cannot change">48</validValue>
      <validValue name="CHUNK_REMOVED" description="The chunk was removed, and cannot rejoin; its emptied disk becomes a new chunk">49</validValue>
      <validValue name="NOT_DISCONNECTED" description="Only a chunk that is unresponsive can be declared lost; expected and found: health">51</validValue>
      <validValue name="SESSION_SUPERSEDED" description="The sender has a newer session; expected: the newer session, found: the one used. Two processes may be using the same id and incarnation">52</validValue>
      <validValue name="REPORTS_MISSING" description="The state was started afresh or restored, and some extent managers have not reported yet; expected: known extent managers, found: missing reports">53</validValue>
      <validValue name="NOT_EMPTY" description="Only an empty state can be started afresh; found: chunks and extent managers there">54</validValue>
      <validValue name="STATE_LOST" sinceVersion="9" description="The state began empty, and a disk shows that the cluster had another, so every command is refused; found: the id on that disk">170</validValue>
      <validValue name="PREFERS_EXCLUDED" description="The preferred chunk is excluded, or replaced, by the same item; found: the chunk">55</validValue>
      <validValue name="REBUILD_HEADROOM" description="New data would use space needed to rebuild the largest failure domain; expected: bytes left for new data, found: bytes of the extent. Add space, or lower REBUILD_HEADROOM">56</validValue>
      <validValue name="UNKNOWN_ZONE" description="No such zone">57</validValue>
      <validValue name="NOT_LEADING" description="The specified member is not the leader; expected: the leader, found: the specified member">59</validValue>
      <validValue name="NO_SUCCESSOR" description="Too few other members are reachable to elect a new leader; expected: members needed, found: members reachable">60</validValue>
      <validValue name="UNKNOWN_MEMBER" description="The cluster has no such member; found: the member">61</validValue>
      <validValue name="MEMBER_COUNT" description="The list must include every member of the cluster; expected: members, found: entries">62</validValue>
      <validValue name="DUPLICATE_MEMBER" description="A list names a member twice; found: the member">63</validValue>
      <validValue name="LIST_TOO_OLD" description="A newer member list is known, or another one of the same generation; expected: its generation, found: the one sent">64</validValue>
      <validValue name="TOO_MANY_MOVES" description="A list must move fewer than half of the members, so that the others keep running; expected: the limit, found: members that it moves">65</validValue>
      <validValue name="NAME_NOT_MOVABLE" description="The member cannot move, because it is configured with an address instead of a name, or shares its name with another member; found: the member">66</validValue>
      <validValue name="BAD_HOST" description="A host is neither a name nor an address, or has a port; found: the member">67</validValue>
      <validValue name="NO_MEMBERS" description="The server is standalone: it has no members">68</validValue>
      <validValue name="SIMILAR_NAME" sinceVersion="2" description="A zone, rack, brick or pool has a name that differs only in blanks or case; expected: its id">69</validValue>
      <validValue name="REPOSITIONS_LEFT" sinceVersion="2" description="Repositions still hold slots there; found: how many">70</validValue>
      <validValue name="CAPABILITY_IN_USE" sinceVersion="2" description="Capabilities are enabled already and cannot be held back; found: their bits">71</validValue>
      <validValue name="CHUNK_ELSEWHERE" sinceVersion="3" description="The chunk of that id is alive at another address: two disks carry one identity, or one was moved a moment ago; found: the chunk id">72</validValue>
      <validValue name="SOURCES_SILENT" sinceVersion="3" description="Too few chunks with a segment of the extent are responsive, although enough are not LOST; expected: how many must be read, found: how many are responsive">73</validValue>
      <validValue name="SOURCES_LOST" sinceVersion="3" description="Too few segments of the extent are left to rebuild from: its data is lost, unless a LOST chunk comes back; expected: how many must be read, found: how many are left">74</validValue>
      <validValue name="CHUNKS_SILENT" sinceVersion="3" description="Retry later: the request fits once chunks that are unresponsive or starting, but not LOST, send keepalives">75</validValue>
      <validValue name="SPACE_UNSETTLED" sinceVersion="3" description="Retry later: the request fits once reports and keepalives have settled space that counts in full until then (new thin segments, and reservations from before a restart of their extent manager)">76</validValue>
      <validValue name="CHUNKS_FULL" sinceVersion="3" description="Too few chunks have enough space, even after all space is settled and unresponsive chunks return">77</validValue>
      <validValue name="OVERSUBSCRIBED" sinceVersion="3" description="There is free space, but the chunks have reached the limit of OVERSUBSCRIPTION_PPM">78</validValue>
      <validValue name="CHUNKS_UNUSABLE" sinceVersion="3" description="The request would fit only by using chunks that are LOST, isolated, in maintenance, being removed or reporting an error">79</validValue>
      <validValue name="TOO_FEW_DOMAINS" sinceVersion="3" description="The pool's chunks of this tier, less the excluded ones, span too few failure domains, regardless of their space and state">80</validValue>
      <validValue name="MOVE_UPHILL" sinceVersion="3" description="The segment stays: every chunk that could take it is fuller than its own by more than BALANCE_START_PPM, and none spreads the extent better. To empty a chunk, remove it">81</validValue>
      <validValue name="MOVE_LOWERS_SPREAD" sinceVersion="3" description="The segment stays: wherever it fits, it would share a zone, rack, brick or node with more segments of its extent than now">82</validValue>
      <validValue name="SIBLINGS_IN_THE_WAY" sinceVersion="3" description="The destination chunks share failure domains with other segments of this extent; try another segment of the chunk">83</validValue>
      <validValue name="NOTHING_TO_BALANCE" sinceVersion="3" description="Enough has moved off the chunk for this plan, no chunk needs more data, or balance is paused; discard the rest of its quota">84</validValue>
      <validValue name="SPREAD_AWAITED" sinceVersion="4" description="Retry later: the segment stays, because the chunks that would keep its extent spread are in maintenance, unresponsive or starting">85</validValue>
      <validValue name="SPREAD_NOT_IMPROVED" sinceVersion="4" description="The segment stays: no chunk that would spread its extent better can take it and stay below HIGH_WATER_PPM">87</validValue>
      <validValue name="SPREAD_REPAIR_SUSPENDED" sinceVersion="4" description="Moves are paused, or the topology has changed within TOPOLOGY_STABLE_MS; ask again later">88</validValue>
      <validValue name="STOP_LOCK_HELD" sinceVersion="4" description="Another owner holds the stop lock; expected: that owner, found: milliseconds until it expires">89</validValue>
      <validValue name="STOP_CHECK_PENDING" sinceVersion="9" description="With NOT_READY: the extent managers are counting what depends on the node; send the command again">150</validValue>
      <validValue name="STOP_UNSAFE" sinceVersion="9" description="Without the node, data would become unreadable or fall below its write quorum. Expected: an extent manager; found: how many of its extents">151</validValue>
      <validValue name="STOP_NOT_KNOWN" sinceVersion="9" description="It is not known whether all data stays readable and writable without the node. Expected: an extent manager; found: its StopBasis">152</validValue>
      <validValue name="UNKNOWN_DOMAIN" sinceVersion="4" description="No such zone, rack or brick; found: the id">90</validValue>
      <validValue name="ELEVATE_LOAD_EXCEEDED" sinceVersion="4" description="The pool's PERFORMANCE tier would pass ELEVATE_LOAD_PPM; expected: bytes that are left below it, found: bytes of one extent">91</validValue>
      <validValue name="LOCAL_NODE_UNAVAILABLE" sinceVersion="4" description="The replica stays: the volume's node has one already, or has no chunk that can take it and stay at or below LOCALITY_LOAD_PPM">92</validValue>
      <validValue name="LOCALITY_SUSPENDED" sinceVersion="4" description="No locality move is granted in this tier of the pool at present: it is too full, more urgent copies come first, or moves are paused; ask again later">93</validValue>
      <validValue name="CREDENTIALS_REVOKED" sinceVersion="5" description="The client's name or key is revoked, or it uses shared credentials and those are">100</validValue>
      <validValue name="OUT_OF_SCOPE" sinceVersion="5" description="The client's certificate is for another node or other extent managers">101</validValue>
      <validValue name="WOULD_LOCK_OUT" sinceVersion="5" description="The revocation covers the credentials with which it was sent">102</validValue>
      <validValue name="REPLICA_IS_LOCAL" sinceVersion="4" description="The replica stays: it is on its volume's node, and its chunk is not full enough to give it up; try another segment of the chunk">94</validValue>
      <validValue name="NO_MAJORITY" sinceVersion="4" description="With NOT_LEADER: the member is in contact with too few others to elect a leader">179</validValue>
      <validValue name="NOT_AVAILABLE" description="This version understands the command but does not offer it yet; see the list of known limits">50</validValue>
      <validValue name="TABLE_FOREIGN" sinceVersion="6" description="The extent table belongs to another extent manager. Expected: the recorded table version, or 0; found: the claimed one">110</validValue>
      <validValue name="TABLE_EMPTY" sinceVersion="6" description="The extent table is empty, but disks hold segments of the extent manager. Expected: the recorded table version, or 0; found: the claimed one">111</validValue>
      <validValue name="TABLE_UNVERIFIED" sinceVersion="6" description="The extent table is empty, and no chunk with reported data of the extent manager could be listed. Expected: the recorded table version, or 0; found: the claimed one">112</validValue>
      <validValue name="TABLE_DIFFERENT" sinceVersion="6" description="The extent table is not a version of the recorded one. Expected: the recorded table version, or 0; found: the claimed one">113</validValue>
      <validValue name="TABLE_OUTDATED" sinceVersion="6" description="The extent table is older than the recorded one, or has diverged from it. Expected: the recorded table version, or 0; found: the claimed one">114</validValue>
      <validValue name="UNEXPLAINED_SEGMENTS" sinceVersion="6" description="The chunk holds segments that their extent manager's table does not account for. Expected: the extent manager; found: the chunk">115</validValue>
      <validValue name="LISTING_DISKS" sinceVersion="6" description="An extent manager has just started and is still listing the disks; try again. Expected: the extent manager; found: the chunk">116</validValue>
      <validValue name="LOSS_DIFFERS" sinceVersion="7" description="The extent manager's table lacks another number of segments than the command accepts. Expected: the missing segments; found: the accepted ones">117</validValue>
      <validValue name="NO_TABLE_IDENTITY" sinceVersion="9" description="The extent manager's table has no identity, and it has not waived that">140</validValue>
      <validValue name="NO_FENCING" sinceVersion="9" description="The extent manager does not fence its disks, and has not waived that">141</validValue>
      <validValue name="NO_STORED_ID" sinceVersion="9" description="The daemon does not store the chunk's id on its disk, and has not waived that">142</validValue>
      <validValue name="DISK_MAYBE_EMPTY" sinceVersion="9" description="A disk without an id may be empty, or may hold the segments of the chunk at its address. Expected: 1 if that chunk's id was stored on its disk; found: the chunk">143</validValue>
      <validValue name="SURVIVAL_DOMAIN_FULL" sinceVersion="8" description="Space is left only where SURVIVE_LOSS_OF forbids another segment of the extent. Expected: the SurvivalRule; found: the id of a node in a domain that is full">118</validValue>
      <validValue name="SURVIVAL_IMPOSSIBLE" sinceVersion="8" description="No placement in this pool can make such an extent meet SURVIVE_LOSS_OF, whatever its free space. Expected: the SurvivalRule; found: the pool's number of such domains">119</validValue>
      <validValue name="CLUSTER_WIDE_SETTING" sinceVersion="8" description="The setting applies to the whole cluster, and no pool can override it; found: the key">120</validValue>
      <validValue name="IN_MEMORY" sinceVersion="9" description="A new chunk is on tmpfs, and this is no trial">160</validValue>
      <validValue name="KEY_MISSING" sinceVersion="9" description="Over HTTPS, a command that reserves or releases space needs an Idempotency-Key">161</validValue>
      <validValue name="KEY_REUSED" sinceVersion="9" description="The command's idempotency key came with another command before">162</validValue>
      <validValue name="ALREADY_APPLIED" sinceVersion="9" description="The command with this idempotency key has taken effect, and its reply is no longer stored">163</validValue>
    </enum>
    <enum name="ConfigKey" encodingType="uint16" description="Cluster settings, which are stored in the log">
      <validValue name="EXTENT_BYTES" description="Size of an extent, bytes">1</validValue>
      <validValue name="THIN_BLOCK_BYTES" description="Allocation granularity of thin segments, bytes">2</validValue>
      <validValue name="HEADROOM_NEW_PPM" description="Share of a chunk kept free of new data, parts per million">3</validValue>
      <validValue name="HEADROOM_PROTECT_PPM" description="Share kept free even of recover and temporary replicas, parts per million">4</validValue>
      <validValue name="THIN_WATERMARK_PPM" description="Share of a chunk that thin allocations may fill, parts per million">5</validValue>
      <validValue name="OVERSUBSCRIPTION_PPM" description="thinNominal + thick may reach this share of the capacity, parts per million">6</validValue>
      <validValue name="PRIORITIZED_SHARE_PPM" description="Share of the performance tier that PRIORITIZED data may take, parts per million">7</validValue>
      <validValue name="MIN_SPREAD" description="Hard separation of the segments of an extent: 0 CHUNK, 1 NODE">8</validValue>
      <validValue name="CHUNK_SESSION_TIMEOUT_MS" description="Time without a keepalive after which a chunk is DISCONNECTED, milliseconds">9</validValue>
      <validValue name="RECOVER_DELAY_MS" description="Time without a keepalive after which a chunk is LOST, milliseconds">10</validValue>
      <validValue name="MASS_FAILURE_SHARE_PPM" description="Share of the chunks that must be exceeded for unresponsive chunks on several nodes to count as a network event, parts per million">11</validValue>
      <validValue name="MASS_FAILURE_NODE_CHUNKS" description="No effect; used only to replay old journals">12</validValue>
      <validValue name="REPOSITION_LIMIT_PER_CHUNK" description="Running repositions per chunk">13</validValue>
      <validValue name="ELEVATE_LIMIT" description="Running elevates in the cluster">14</validValue>
      <validValue name="TICK_GAP_MS" description="A longer gap between ticks counts as a pause of Stowage itself, milliseconds">15</validValue>
      <validValue name="TOPOLOGY_STABLE_MS" description="The topology counts as stable when unchanged for this long, milliseconds">16</validValue>
      <validValue name="HIGH_WATER_PPM" description="Share of a chunk up to which it is filled while others are emptier, even at the cost of spread, parts per million">17</validValue>
      <validValue name="LOCALITY_LOAD_PPM" description="Usage up to which a preferred chunk is chosen, parts per million">18</validValue>
      <validValue name="THIN_AMPLE_PPM" description="Share of a tier in the pool up to which thin segments are placed by what is allocated alone, parts per million">19</validValue>
      <validValue name="REBUILD_HEADROOM" description="Failure domain for whose rebuild free space is reserved: 0 none, 1 chunk, 2 node, 3 brick, 4 rack">20</validValue>
      <validValue name="PLACEMENT_CHOICES" description="Candidate chunks sampled per segment">21</validValue>
      <validValue name="MASS_FAILURE_HOLD_MS" description="How long a failure of many chunks at once keeps them from being LOST, milliseconds" sinceVersion="2">22</validValue>
      <validValue name="SINK_LIMIT_PER_CHUNK" description="Running sinks per lease owner" sinceVersion="2">23</validValue>
      <validValue name="SUBHEALTH_SHARE_PPM" description="Share of the nodes that may be isolated for a degraded network, parts per million; if more are degraded, the network itself is considered faulty" sinceVersion="2">24</validValue>
      <validValue name="REBUILD_HEADROOM_MAX_PPM" description="Maximum share of a pool reserved as rebuild headroom, parts per million; 0: a tenth if REBUILD_HEADROOM is CHUNK, uncapped for larger domains" sinceVersion="3">25</validValue>
      <validValue name="EM_SESSION_TIMEOUT_MS" description="Time without contact after which an extent manager must stop its copies, sinks and elevates, milliseconds" sinceVersion="3">26</validValue>
      <validValue name="COPY_DEADLINE_MS" description="Maximum time that a copy continues once its extent manager is unresponsive; its slots are released this long after EM_SESSION_TIMEOUT_MS, milliseconds" sinceVersion="3">27</validValue>
      <validValue name="MOVE_SLOTS_PER_CHUNK" sinceVersion="3" description="A move begins only where fewer repositions than this are running; 0: nothing is moved">28</validValue>
      <validValue name="BALANCE_PERIOD_MS" sinceVersion="3" description="Interval between balance plans, milliseconds">29</validValue>
      <validValue name="BALANCE_START_PPM" sinceVersion="3" description="Balance starts where a chunk is off its target by this share of its capacity, parts per million">30</validValue>
      <validValue name="BALANCE_END_PPM" sinceVersion="3" description="Balance ends when no chunk is off its target by more than this share of the target, parts per million">31</validValue>
      <validValue name="MODE_STAY_MS" sinceVersion="3" description="Minimum time before a mode of migrate, drain or elevate is relaxed again, milliseconds">32</validValue>
      <validValue name="DISK_HEALTH_SHARE_PPM" sinceVersion="3" description="Share of the chunks that are emptied at once for their health score, and beyond which worn and hot disks keep their full score; at least one chunk, parts per million; 0: degraded disks are only reported">33</validValue>
      <validValue name="BALANCE_WAITS_FOR_RECOVERY" sinceVersion="4" description="1: no segment is moved for balance in a pool while rebuilds can make progress there; 0: balance runs beside them">34</validValue>
      <validValue name="SINK_SLOW_PPM" sinceVersion="4" description="Fill of a pool's PERFORMANCE tier, pinned data left out, from which it sinks in mode SLOW, parts per million">35</validValue>
      <validValue name="SINK_NORMAL_PPM" sinceVersion="4" description="The same for mode NORMAL, parts per million">36</validValue>
      <validValue name="SINK_FAST_PPM" sinceVersion="4" description="Fill of a pool's PERFORMANCE tier, pinned data included, from which it sinks in mode FAST, parts per million">37</validValue>
      <validValue name="ELEVATE_LOAD_PPM" sinceVersion="4" description="Fill of a pool's PERFORMANCE tier up to which extents are elevated, parts per million">38</validValue>
      <validValue name="RESTORE_WAIT_MS" sinceVersion="5" description="If set, reservations wait at most this long for space reports after a restore, from when the first extent manager connects. If not, they wait for every report, and the default does not apply, milliseconds">39</validValue>
      <validValue name="RESTART_LOSS_TOLERANCE" sinceVersion="7" description="Segments that the first report of a restarted extent manager may lack before its table counts as incomplete">40</validValue>
      <validValue name="COPY_BYTES_PER_SECOND_PER_NODE" sinceVersion="8" description="Cap on the rebuild and move traffic of each node, in each direction; 0 means no cap">41</validValue>
      <validValue name="SURVIVE_LOSS_OF" sinceVersion="8" description="The failure domain whose loss new data must survive, as a SurvivalRule">42</validValue>
    </enum>
    <enum name="MemberAction" encodingType="uint8" description="What a member of a cluster is instructed to do">
      <validValue name="HAND_OVER" description="Give up leadership; the other members elect the successor">1</validValue>
    </enum>
    <composite name="CommandHeader" description="Header of every command: cluster, sender and correlation id (40 bytes)">
      <type name="clusterHigh" primitiveType="int64" description="High half of the cluster's UUID"/>
      <type name="clusterLow" primitiveType="int64" description="Low half of the cluster's UUID"/>
      <type name="correlationId" primitiveType="int64" description="Chosen by the sender, returned in the reply. Negative values are reserved for the HTTPS listener"/>
      <type name="incarnation" primitiveType="int64" description="Raised at each restart or leader change of the sender"/>
      <type name="sender" primitiveType="uint32" description="Id of the extent manager or chunk; 0 for the others"/>
      <ref name="role" type="Role" description="Role of the sender"/>
      <type name="reserved" primitiveType="uint8" length="3" description="Zeros"/>
    </composite>
    <composite name="ReplyHeader" description="Header of every reply (24 bytes)">
      <type name="correlationId" primitiveType="int64" description="Correlation id of the command"/>
      <type name="position" primitiveType="int64" description="Log position after the command, bytes; for a query: of the state that it read"/>
      <ref name="reason" type="Reason" description="The reason for the result"/>
      <ref name="result" type="ResultCode" description="The outcome"/>
      <type name="reserved" primitiveType="uint8" length="5" description="Zeros, except in a stored reply to the HTTPS listener"/>
    </composite>
    <composite name="IpAddress" description="An IPv6 address, or an IPv4 address mapped into ::ffff:0:0/96 (16 bytes)">
      <type name="high" primitiveType="int64" description="First 8 bytes in network order, as a number"/>
      <type name="low" primitiveType="int64" description="Last 8 bytes in network order, as a number"/>
    </composite>
    <composite name="LimitValues" description="The settings that decide which commands are refused; all zero: not given (40 bytes)">
      <type name="nodes" primitiveType="int32" description="limits.nodes"/>
      <type name="domains" primitiveType="int32" description="limits.domains"/>
      <type name="pools" primitiveType="int32" description="limits.pools"/>
      <type name="chunks" primitiveType="int32" description="limits.chunks"/>
      <type name="extentManagers" primitiveType="int32" description="limits.extent-managers"/>
      <type name="spaceRows" primitiveType="int32" description="limits.space-rows"/>
      <type name="stagedRows" primitiveType="int32" description="limits.staged-rows"/>
      <type name="reservationRows" primitiveType="int32" description="limits.reservation-rows"/>
      <type name="maxCommandBytes" primitiveType="int32" description="server.max-command-bytes"/>
      <type name="operatorMayActForOthers" primitiveType="int32" description="session.operator-may-act-for-others: 1 or 0"/>
    </composite>
    <composite name="Funnel" description="How many chunks were left after each filter of a placement (32 bytes)">
      <type name="registered" primitiveType="uint32" description="Chunks known"/>
      <type name="inPool" primitiveType="uint32" description="of these in the pool"/>
      <type name="inUse" primitiveType="uint32" description="of these IN_USE"/>
      <type name="healthy" primitiveType="uint32" description="of these HEALTHY"/>
      <type name="notIsolated" primitiveType="uint32" description="of these not isolated"/>
      <type name="tier" primitiveType="uint32" description="of these offering the tier"/>
      <type name="space" primitiveType="uint32" description="of these with enough space"/>
      <type name="spread" primitiveType="uint32" description="of these neither excluded nor sharing a node (or a domain that strict spread separates) with a segment that is already placed"/>
    </composite>
    <composite name="Survival" description="Extents by how many failure domains of one level they can lose at once, in the worst case, and stay readable (16 bytes)">
      <type name="none" primitiveType="uint32" description="Extents that survive no such loss"/>
      <type name="one" primitiveType="uint32" description="Extents that survive any one, but not any two"/>
      <type name="two" primitiveType="uint32" description="Extents that survive any two, but not any three"/>
      <type name="more" primitiveType="uint32" description="Extents that survive any three"/>
    </composite>
  </types>

  <!-- Sessions -->

  <sbe:message name="ConnectRequest" id="1" description="Requests a session; the reply arrives on the response channel">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="protocolVersion" id="2" type="uint32" description="major &lt;&lt; 16 | minor &lt;&lt; 8 | patch"/>
    <field name="responseStreamId" id="3" type="int32" description="Stream for replies"/>
    <data name="responseChannel" id="4" type="varStringEncoding" description="Aeron channel for replies"/>
  </sbe:message>

  <sbe:message name="Challenge" id="2" description="Server to client: prove that you know the secret of your role">
    <field name="correlationId" id="1" type="int64" description="Correlation id of the connect request"/>
    <field name="sessionId" id="2" type="int64" description="Id of the session being opened"/>
    <field name="nonce" id="3" type="Nonce" description="Random bytes from which the proof is computed"/>
  </sbe:message>

  <sbe:message name="ChallengeResponse" id="3" description="Proof that the client knows the secret of its role">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="sessionId" id="2" type="int64" description="Id of the session being opened"/>
    <field name="proof" id="3" type="Proof" description="HMAC-SHA-256(secret, nonce, session id, role, sender); zeros where no secret is configured"/>
  </sbe:message>

  <sbe:message name="SessionEvent" id="4" description="Server to client: the session is open, refused or closed">
    <field name="correlationId" id="1" type="int64" description="Correlation id of the connect request, or 0"/>
    <field name="sessionId" id="2" type="int64" description="Session"/>
    <field name="clusterHigh" id="3" type="int64" description="High half of the cluster UUID of the server"/>
    <field name="clusterLow" id="4" type="int64" description="Low half of the cluster UUID"/>
    <field name="position" id="5" type="int64" description="Log position of the server, bytes"/>
    <field name="leaderMember" id="6" type="int32" description="Member id of the leader; -1: a standalone server"/>
    <field name="protocolVersion" id="7" type="uint32" description="Protocol version of the server"/>
    <field name="reason" id="8" type="Reason" description="The reason for the result"/>
    <field name="result" id="9" type="ResultCode" description="OK: open; else refused or closed"/>
    <field name="closed" id="10" type="BooleanType" description="TRUE: a session that was open is closed"/>
    <field name="maxCommandLength" id="12" type="uint32" presence="optional" sinceVersion="2" description="Longest command that the server accepts, bytes; not sent: unknown"/>
    <data name="detail" id="11" type="varStringEncoding" description="One human-readable line: what is wrong and what to do"/>
  </sbe:message>

  <sbe:message name="SessionClose" id="5" description="Ends the session">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="sessionId" id="2" type="int64" description="Session"/>
  </sbe:message>

  <sbe:message name="SessionKeepAlive" id="6" description="Keeps an idle session open">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="sessionId" id="2" type="int64" description="Session"/>
  </sbe:message>

  <sbe:message name="Datagram" id="7" sinceVersion="2" description="Precedes a frame that is sent in its own datagram. If no frame follows, the server does not know the session and is echoing the header that it received">
    <field name="sessionId" id="1" type="int64" description="Session"/>
    <field name="sequence" id="2" type="int64" description="Sequence number in the session: from 1 upwards for the client, from -1 downwards for the server"/>
    <field name="seal" id="3" type="Seal" description="Authenticates all other bytes of the datagram"/>
  </sbe:message>

  <sbe:message name="StreamHeader" id="8" sinceVersion="3" description="Precedes a frame over TLS, where one connection carries several sessions. A frame without this header belongs to stream 0">
    <field name="stream" id="1" type="uint32" description="Chosen by the client: each stream has one session at a time"/>
  </sbe:message>

  <!-- Topology, pools and chunk life cycle -->

  <sbe:message name="RegisterNode" id="20" description="Registers a node; idempotent by its data IP">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="dataIp" id="2" type="IpAddress" description="Data IP, the natural key"/>
    <field name="name" id="3" type="Name" description="Host name, for display"/>
    <field name="zone" id="4" type="Name" description="Zone"/>
    <field name="rack" id="5" type="Name" description="Rack in the zone"/>
    <field name="brick" id="6" type="Name" description="Chassis in the rack; not given: none"/>
  </sbe:message>

  <sbe:message name="MoveNode" id="21" description="Moves a node with all its chunks to another location in the topology">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="node" id="2" type="uint32" description="Node id"/>
    <field name="zone" id="3" type="Name" description="Zone"/>
    <field name="rack" id="4" type="Name" description="Rack in the zone"/>
    <field name="brick" id="5" type="Name" description="Chassis in the rack; not given: none"/>
  </sbe:message>

  <sbe:message name="RemoveNode" id="22" description="Unregisters a node that has no chunks">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="node" id="2" type="uint32" description="Node id"/>
  </sbe:message>

  <sbe:message name="Maintenance" id="23" description="Starts or ends the maintenance of a node, during which its chunks are isolated. From feature level 9 on, a start needs a stop check with the answer YES: repeat it while the result is NOT_READY">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="node" id="2" type="uint32" description="Node id"/>
    <field name="until" id="3" type="int64" description="End, milliseconds of the log's clock; 0: in one hour, or never below feature level 9"/>
    <field name="on" id="4" type="BooleanType" description="TRUE starts maintenance, FALSE ends it"/>
    <field name="force" id="5" type="BooleanType" presence="optional" sinceVersion="9" description="Start it without a stop check; audited"/>
  </sbe:message>

  <sbe:message name="RegisterChunk" id="24" description="Registers a chunk; idempotent by ip and port. An unknown node is created">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="ip" id="2" type="IpAddress" description="Data IP of its node"/>
    <field name="capabilities" id="3" type="uint64" description="Capability bits of the sender's software"/>
    <field name="rawCapacityBytes" id="4" type="uint64" description="Raw capacity for the licence, bytes; 0: not known yet"/>
    <field name="port" id="5" type="uint16" description="Port, the natural key together with the ip"/>
    <field name="pool" id="6" type="Name" description="Storage pool; not given: default"/>
    <field name="keepsId" id="7" type="BooleanType" presence="optional" sinceVersion="3" description="The daemon stores the chunk's id with the data and sends it as the sender. If it sends no id, its disk is new"/>
    <field name="emptyDisk" id="8" type="BooleanType" presence="optional" sinceVersion="8" description="The daemon found neither an id nor data on its disk. From feature level 8 on, the disk never becomes a chunk that has segments or reservations"/>
    <field name="storedId" id="9" type="Safeguard" sinceVersion="9" description="Only needed without keepsId: WAIVED for a chunk that is deliberately identified by its address"/>
    <field name="maybeEmpty" id="10" type="BooleanType" presence="optional" sinceVersion="9" description="The daemon found no id, and cannot tell whether its disk has data. Over HTTPS, true if keepsId is sent without emptyDisk"/>
  </sbe:message>

  <sbe:message name="RemoveChunk" id="25" description="Starts the evacuation of a chunk: IN_USE to REMOVING">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="chunk" id="2" type="uint32" description="Chunk id"/>
  </sbe:message>

  <sbe:message name="RemoveChunks" id="36" sinceVersion="3" description="Starts the evacuation of a set of chunks at once, so that no data moves between them. Chunks that are REMOVING stay so. If any chunk is unknown, nothing changes">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <group name="chunks" id="2" dimensionType="groupSizeEncoding" description="The set of chunks">
      <field name="chunk" id="3" type="uint32" description="Chunk id"/>
    </group>
  </sbe:message>

  <sbe:message name="CancelRemoval" id="26" description="Cancels the evacuation of a chunk: REMOVING to IN_USE">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="chunk" id="2" type="uint32" description="Chunk id"/>
  </sbe:message>

  <sbe:message name="CompleteRemoval" id="27" description="Completes the removal of an empty chunk: REMOVING to REMOVED">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="chunk" id="2" type="uint32" description="Chunk id"/>
    <field name="removeNode" id="3" type="BooleanType" description="Remove the node too when this was its last chunk"/>
    <field name="ignoreUnexplained" id="4" type="BooleanType" presence="optional" sinceVersion="6" description="Remove the chunk even if it holds unexplained segments, or an extent manager is still listing the disks"/>
  </sbe:message>

  <sbe:message name="Isolate" id="28" description="Sets or clears the sub-health isolation of a chunk by hand">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="chunk" id="2" type="uint32" description="Chunk id"/>
    <field name="on" id="3" type="BooleanType" description="TRUE sets the isolation, FALSE clears it"/>
  </sbe:message>

  <sbe:message name="CreatePool" id="29" description="Creates a storage pool; idempotent by name">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="name" id="2" type="Name" description="Name"/>
  </sbe:message>

  <sbe:message name="RemovePool" id="30" description="Removes an empty storage pool">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="pool" id="2" type="uint32" description="Pool id"/>
  </sbe:message>

  <sbe:message name="MoveChunk" id="31" description="Moves a chunk without segments to another pool">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="chunk" id="2" type="uint32" description="Chunk id"/>
    <field name="pool" id="3" type="uint32" description="Pool id"/>
  </sbe:message>

  <sbe:message name="RenameNode" id="33" sinceVersion="2" description="Gives a node another host name">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="node" id="2" type="uint32" description="Node id"/>
    <field name="name" id="3" type="Name" description="New host name"/>
  </sbe:message>

  <sbe:message name="FindPeers" id="34" sinceVersion="2" description="Requests the peers that a chunk's node should probe. Repeat it periodically, because the topology changes">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="chunk" id="2" type="uint32" description="Chunk id"/>
  </sbe:message>

  <sbe:message name="DiskGone" id="35" sinceVersion="3" description="Reports that a daemon cannot find the disk of the chunk at its address. The chunk becomes LOST at once, or DISCONNECTED during maintenance. Repeat it instead of keepalives">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="ip" id="2" type="IpAddress" description="Data IP of its node"/>
    <field name="port" id="3" type="uint16" description="Port of the chunk"/>
    <field name="text" id="4" type="Text128" description="For operators: which disk, and what was found in its place"/>
    <field name="faultPort" id="5" type="uint16" presence="optional" sinceVersion="6" description="If port is 0, the message only reports a fault of the directory with this port, and changes no chunk. Repeat it every 10 s. Below feature level 6, the result is UNKNOWN_CHUNK"/>
    <field name="fault" id="6" type="DiskFault" presence="optional" sinceVersion="6" description="With faultPort: the fault, or NONE to withdraw it"/>
  </sbe:message>

  <sbe:message name="KeepAlive" id="32" description="A chunk's periodic report of its health, measured space, connectivity and running commands">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="chunk" id="2" type="uint32" description="Chunk id"/>
    <field name="fence" id="3" type="int64" description="Newest fence that the chunk had received before it took its measurement, a log position; -1: none"/>
    <field name="capabilities" id="4" type="uint64" description="Capability bits of the sender's software"/>
    <field name="readIops" id="5" type="uint32" description="Reads per second"/>
    <field name="writeIops" id="6" type="uint32" description="Writes per second"/>
    <field name="readBytesPerSecond" id="7" type="uint64" description="Read bandwidth, bytes per second"/>
    <field name="writeBytesPerSecond" id="8" type="uint64" description="Write bandwidth, bytes per second"/>
    <field name="runningRecovers" id="9" type="uint16" description="Running recovers"/>
    <field name="runningMigrates" id="10" type="uint16" description="Running migrates"/>
    <field name="runningSinks" id="11" type="uint16" description="Running sinks"/>
    <field name="runningElevates" id="12" type="uint16" description="Running elevates"/>
    <field name="warning" id="13" type="BooleanType" description="The chunk reports an error"/>
    <field name="diskLatencyMicros" id="24" type="uint32" sinceVersion="3" description="Median time of a small read that bypasses the page cache, microseconds; 0: not measured"/>
    <field name="diskModel" id="25" type="uint32" sinceVersion="3" description="An arbitrary number shared by disks with comparable latencies: the same model, measured the same way"/>
    <field name="diskMediaErrors" id="26" type="uint32" sinceVersion="3" description="Media errors over the disk's lifetime"/>
    <field name="linkMegabits" id="27" type="uint32" sinceVersion="3" description="Speed of its node's link, Mb/s; 0: not known"/>
    <field name="linkBestMegabits" id="28" type="uint32" sinceVersion="3" description="The highest speed that this link has had, Mb/s"/>
    <field name="diskKelvin" id="29" type="uint16" sinceVersion="3" description="Temperature of the disk; 0: not known"/>
    <field name="diskWarnings" id="30" type="uint8" sinceVersion="3" description="NVMe critical warning bits: 1 spare low, 2 temperature, 4 reliability degraded (also a failed ATA health check), 8 read-only, 16 power-loss protection failed. Additional bits: 64 the value 4 comes from ATA, 128 reads or writes fail"/>
    <field name="diskSpareUsedPercent" id="31" type="uint8" sinceVersion="3" description="100 minus the percentage of spare capacity that is left"/>
    <field name="diskWearPercent" id="32" type="uint8" sinceVersion="3" description="Share of the rated endurance that is used; may exceed 100"/>
    <field name="diskName" id="33" type="DeviceName" sinceVersion="3" description="Device name on the node, such as nvme3n1"/>
    <field name="loadMeasured" id="34" type="BooleanType" sinceVersion="4" description="The chunk measures its IOPS and bandwidth, so four zeros mean idle. Otherwise they mean unknown"/>
    <field name="diskExtendedWarnings" id="35" type="uint8" sinceVersion="5" description="NVMe critical warning bits whose values mean something else in diskWarnings: 64 indeterminate personality state, 128 reserved by NVMe. Ignored below feature level 5"/>
    <field name="bootId" id="36" type="int64" sinceVersion="9" description="Changes when the machine reboots, and only then: the first 12 hexadecimal digits of /proc/sys/kernel/random/boot_id as a number; 0: not known"/>
    <field name="fileSystem" id="41" type="int64" sinceVersion="9" description="An arbitrary number shared by the chunks on one file system, and by no others; 0: not known. From feature level 9 on, their free space counts once"/>
    <field name="availableBytes" id="37" type="uint64" sinceVersion="9" description="With fileSystem: how much its chunks may still write together, bytes. A daemon that does not measure its files sends the file system's size"/>
    <field name="writtenBytes" id="38" type="uint64" sinceVersion="9" description="With fileSystem: how much the chunk's files have taken, bytes; 0: not measured"/>
    <field name="dividedBy" id="39" type="uint32" sinceVersion="9" description="With fileSystem: an arbitrary number shared by chunks whose daemon has already divided the space among them; 0: it has not"/>
    <field name="inMemory" id="40" type="BooleanType" sinceVersion="9" description="The chunk is on tmpfs, and this is no trial. From feature level 9 on, a new chunk is refused, and one in service causes a finding"/>
    <group name="tiers" id="14" dimensionType="groupSizeEncoding" description="Tiers that it offers; a tier that is not listed is not offered">
      <field name="total" id="15" type="uint64" description="Total capacity, bytes"/>
      <field name="failed" id="16" type="uint64" description="of which failed, bytes"/>
      <field name="thinUsedNormal" id="17" type="uint64" description="Measured bytes of NORMAL thin segments, a multiple of the thin block"/>
      <field name="thinUsedPrioritized" id="18" type="uint64" description="Measured bytes of PRIORITIZED thin segments"/>
      <field name="tier" id="19" type="Tier" description="Tier"/>
    </group>
    <group name="peers" id="20" dimensionType="groupSizeEncoding" description="Chunks to which the sender measured a degraded connection. The sender's own id means that its node's link is degraded">
      <field name="chunk" id="21" type="uint32" description="Chunk id of the peer"/>
      <field name="roundTripMicros" id="22" type="uint32" description="Median round trip, microseconds; the largest value: not reachable"/>
      <field name="lossPerMille" id="23" type="uint16" description="Packets lost, per mille"/>
    </group>
  </sbe:message>

  <!-- Extent managers and space -->

  <sbe:message name="ConnectEm" id="50" description="Registers an extent manager (new, restarted, or with a new leader) with its incarnation">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="capabilities" id="2" type="uint64" description="Capability bits of the sender's software"/>
    <field name="tableState" id="3" type="TableState" sinceVersion="6" description="What the extent table holds"/>
    <field name="tableSender" id="4" type="uint32" sinceVersion="6" description="Extent manager id that is stored in the table; 0: none"/>
    <field name="tableId" id="5" type="int64" sinceVersion="6" description="Lineage id, which all versions of the table share; 0: none"/>
    <field name="tableVersion" id="6" type="int64" sinceVersion="6" description="Change count in the upper 40 bits, and 24 random bits. Without a stored identity: count 0 and a non-zero hash of the contents"/>
    <field name="reconnects" id="7" type="BooleanType" presence="optional" sinceVersion="7" description="This process has connected before, so it has not restarted on another table"/>
    <field name="tableIdentity" id="8" type="Safeguard" sinceVersion="9" description="Only needed without a tableState: WAIVED for a table that deliberately has no identity, which also waives fencing"/>
    <field name="fencing" id="9" type="Safeguard" sinceVersion="9" description="PRESENT if the disks reject a replaced process of this extent manager, or WAIVED"/>
    <field name="acceptedVersion" id="10" type="int64" presence="optional" sinceVersion="9" description="Version of the last space report that a server accepted from this process. A server that lacks it was rolled back, and waits for all reports"/>
  </sbe:message>

  <sbe:message name="RemoveEm" id="51" description="Unregisters an extent manager and deletes its rows, reservations, quotas and minimum shares, in one command">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="em" id="2" type="uint32" description="Extent manager id"/>
  </sbe:message>

  <sbe:message name="EmHeartbeat" id="52" description="An extent manager's periodic report of its recovery needs and command quotas">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="topologyVersion" id="2" type="int64" description="Topology version known to the sender"/>
    <field name="needsRecover" id="3" type="BooleanType" description="The extent manager has extents with a missing segment"/>
    <field name="missingAtRisk" id="14" type="uint32" presence="optional" sinceVersion="2" description="Missing segments of extents that cannot tolerate another loss"/>
    <field name="missingOneLeft" id="15" type="uint32" presence="optional" sinceVersion="2" description="Missing segments of extents that tolerate one more loss"/>
    <field name="missingMoreLeft" id="16" type="uint32" presence="optional" sinceVersion="2" description="Missing segments of extents that tolerate several more losses"/>
    <field name="waitingForSlot" id="17" type="uint32" presence="optional" sinceVersion="2" description="Missing segments that are waiting for a slot"/>
    <field name="waitingForSpace" id="18" type="uint32" presence="optional" sinceVersion="2" description="Missing segments whose rebuild was refused for lack of space, a domain or a source"/>
    <field name="slotsNeeded" id="19" type="uint64" presence="optional" sinceVersion="2" description="Slots needed to rebuild all missing segments: one at each chunk that is read or written"/>
    <field name="unrecoverable" id="20" type="uint32" presence="optional" sinceVersion="3" description="Segments that were last refused with SOURCES_LOST"/>
    <field name="staleSegments" id="21" type="uint32" presence="optional" sinceVersion="3" description="Segments that missed a write or are gone from their disks, and are not yet repaired"/>
    <field name="staleChunk" id="22" type="uint32" presence="optional" sinceVersion="3" description="Chunk with the most such segments"/>
    <field name="goneSegments" id="23" type="uint32" presence="optional" sinceVersion="3" description="Segments that are gone from their disks and have too few sources left for a rebuild"/>
    <field name="goneChunk" id="24" type="uint32" presence="optional" sinceVersion="3" description="Chunk with the most such segments"/>
    <field name="unknownSegments" id="25" type="uint32" presence="optional" sinceVersion="3" description="Segments of this extent manager on the disks that its table does not account for"/>
    <field name="unknownChunk" id="26" type="uint32" presence="optional" sinceVersion="3" description="Chunk with the most such segments"/>
    <field name="failingSegments" id="27" type="uint32" presence="optional" sinceVersion="3" description="Segments whose copies fail repeatedly"/>
    <field name="failingChunk" id="28" type="uint32" presence="optional" sinceVersion="3" description="Most common last destination of the failing copies"/>
    <field name="takesMoves" id="29" type="BooleanType" presence="optional" sinceVersion="3" description="The extent manager performs the moves that heartbeat replies request. Not sent: it is assigned none"/>
    <field name="reportsSpread" id="30" type="BooleanType" presence="optional" sinceVersion="4" description="The extent manager sends ReportSpread, so stop checks wait for its count"/>
    <field name="failingCall" id="40" type="ApplicationCall" presence="optional" sinceVersion="5" description="A call that keeps failing or hangs"/>
    <field name="failingCallSubject" id="41" type="int64" presence="optional" sinceVersion="5" description="Id of the extent or chunk of that call"/>
    <field name="policyObstacle" id="42" type="PolicyObstacle" presence="optional" sinceVersion="5" description="Why it cannot apply some policies"/>
    <field name="policyExtents" id="43" type="uint32" presence="optional" sinceVersion="5" description="Extents with that obstacle"/>
    <field name="copyLimitKind" id="44" type="CopyLimitKind" presence="optional" sinceVersion="8" description="How it limits its own concurrent copies"/>
    <field name="copyLimit" id="45" type="uint32" presence="optional" sinceVersion="8" description="Copies that it allows itself at once; 0: no limit"/>
    <field name="postponed" id="46" type="uint32" presence="optional" sinceVersion="8" description="Missing segments whose rebuild it deliberately does not request now"/>
    <group name="quotas" id="4" dimensionType="groupSizeEncoding" description="Running and waiting commands per chunk and kind; omitted entries are unchanged">
      <field name="grantSeen" id="5" type="int64" description="Newest grant for this chunk and kind that the extent manager has applied; 0: none"/>
      <field name="chunk" id="6" type="uint32" description="Chunk id; 0: the whole cluster"/>
      <field name="executing" id="7" type="uint16" description="Running commands, those of earlier incarnations too"/>
      <field name="waiting" id="8" type="uint16" description="Commands that wait for a slot"/>
      <field name="kind" id="9" type="CommandKind" description="Kind"/>
      <field name="allowed" id="13" type="uint16" presence="optional" sinceVersion="2" description="The allowance known to the extent manager, minus what it returns for lack of work"/>
    </group>
    <group name="unusable" id="10" dimensionType="groupSizeEncoding" description="Ignored: the server sees each refusal itself">
      <field name="bytes" id="11" type="uint64" description="Bytes"/>
      <field name="source" id="12" type="uint32" description="Chunk id"/>
      <field name="destination" id="13" type="uint32" description="Chunk id"/>
    </group>
  </sbe:message>

  <sbe:message name="ReserveForAllocation" id="53" description="Requests locations for new segments and reserves their space under a space version">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="version" id="2" type="int64" description="Space version of the extent manager"/>
    <group name="items" id="3" dimensionType="groupSizeEncoding" description="The requested allocations">
      <field name="extents" id="4" type="uint32" description="How many extents"/>
      <field name="segmentBytes" id="5" type="uint64" description="Nominal size of a segment, bytes; 0: derived from extent size and resiliency"/>
      <field name="prefer" id="6" type="uint32" description="Chunk for the first segment, if its load and the spread allow; 0: none"/>
      <field name="preferZone" id="7" type="uint32" description="Zone for the majority of the segments, or one of two, as long as it has chunks below the high-water mark; 0: none"/>
      <field name="pool" id="8" type="uint32" description="Pool id; 0: the default pool"/>
      <field name="replicas" id="9" type="uint8" description="Replicas per extent; 0: erasure coded"/>
      <field name="ecData" id="10" type="uint8" description="k of EC(k,m); 0: replicated"/>
      <field name="ecParity" id="11" type="uint8" description="m of EC(k,m)"/>
      <field name="purpose" id="12" type="Purpose" description="Why"/>
      <field name="tier" id="13" type="Tier" description="Tier"/>
      <field name="provision" id="14" type="Provision" description="Provision"/>
      <field name="priority" id="15" type="Priority" description="Priority"/>
      <field name="partial" id="16" type="BooleanType" description="Grant what fits instead of refusing the item"/>
      <field name="strictSpread" id="17" type="BooleanType" description="Refuse with NO_DOMAIN rather than put two segments into one zone while the pool has a zone without a segment of the extent; likewise for racks, then bricks. The domains of all registered chunks of the pool count, regardless of their state, space and tiers. If a zone is preferred, segments may share zones"/>
      <field name="localNode" id="22" type="uint32" presence="optional" sinceVersion="4" description="Node where the volume is attached. Its emptiest chunk is preferred, unless prefer is set; 0: none"/>
      <field name="forRebuild" id="23" type="BooleanType" presence="optional" sinceVersion="8" description="With SINK or ELEVATE: the extent changes tier because a missing segment has no destination in its own. SURVIVE_LOSS_OF is then met where possible, but refuses nothing"/>
      <group name="exclude" id="18" dimensionType="groupSizeEncoding" description="Chunks not to be used">
        <field name="chunk" id="19" type="uint32" description="Chunk id"/>
      </group>
      <group name="existing" id="20" dimensionType="groupSizeEncoding" description="Chunks that hold segments of the extent already; they count for the spread">
        <field name="chunk" id="21" type="uint32" description="Chunk id"/>
      </group>
    </group>
  </sbe:message>

  <sbe:message name="FreeForAllocation" id="54" description="Releases all or part of a reservation of the same space version">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="version" id="2" type="int64" description="Space version of the extent manager"/>
    <field name="segmentBytes" id="3" type="uint64" description="Nominal size of each segment, bytes"/>
    <field name="tier" id="4" type="Tier" description="Tier"/>
    <field name="provision" id="5" type="Provision" description="Provision"/>
    <field name="priority" id="6" type="Priority" description="Priority"/>
    <group name="chunks" id="7" dimensionType="groupSizeEncoding" description="One entry per segment">
      <field name="chunk" id="8" type="uint32" description="Chunk id"/>
    </group>
  </sbe:message>

  <sbe:message name="ReserveForReposition" id="55" description="Requests a source and a destination for segments to rebuild or move, and reserves incoming (rx) space at the destination">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="version" id="2" type="int64" description="Space version of the extent manager"/>
    <field name="kind" id="3" type="RepositionKind" description="Why"/>
    <field name="takesSlots" id="21" type="BooleanType" presence="optional" sinceVersion="2" description="Each reposition takes a slot at its destination and at each source that is read, or is refused with NO_SLOT; the sender reports when it ends. Not sent: it takes none"/>
    <group name="items" id="4" dimensionType="groupSizeEncoding" description="One entry per segment">
      <field name="segmentBytes" id="5" type="uint64" description="Nominal size, bytes; 0: derived from extent size and resiliency"/>
      <field name="replace" id="6" type="uint32" description="Chunk whose segment is missing, or is to be moved away. A missing segment is rebuilt elsewhere if possible, and otherwise on this chunk if it accepts new segments, as after a disk swap. To prevent that, exclude the chunk"/>
      <field name="prefer" id="7" type="uint32" description="Destination to take first; 0: none"/>
      <field name="replicas" id="8" type="uint8" description="Replicas of the extent; 0: erasure coded"/>
      <field name="ecData" id="9" type="uint8" description="k of EC(k,m); 0: replicated"/>
      <field name="ecParity" id="10" type="uint8" description="m of EC(k,m)"/>
      <field name="redundancyLeft" id="11" type="uint8" description="Segments that the extent may still lose"/>
      <field name="tier" id="12" type="Tier" description="Tier"/>
      <field name="provision" id="13" type="Provision" description="Provision"/>
      <field name="priority" id="14" type="Priority" description="Priority"/>
      <field name="preferZone" id="19" type="uint32" description="Zone that the extent prefers, as when it was allocated; 0: none"/>
      <field name="volumePriority" id="20" type="uint8" presence="optional" sinceVersion="2" description="Among extents with equal remaining redundancy, higher numbers go first; not sent: 0"/>
      <field name="forBalance" id="22" type="BooleanType" presence="optional" sinceVersion="3" description="A heartbeat reply requested this move: it is granted only to a chunk that should receive data"/>
      <field name="goal" id="23" type="MoveGoal" presence="optional" sinceVersion="4" description="The move is refused unless it achieves this goal. Not sent: NONE"/>
      <field name="localNode" id="24" type="uint32" presence="optional" sinceVersion="4" description="Node where the volume is attached: a replica there stays, and a rebuild or drain goes there if it has none; 0: none. Ignored for erasure codes"/>
      <field name="readsOriginal" id="25" type="BooleanType" presence="optional" sinceVersion="6" description="A move of a replica reads the segment that it replaces: if that chunk is responsive, it ranks first and holds the source slot. From feature level 6"/>
      <group name="sources" id="15" dimensionType="groupSizeEncoding" description="Chunks with the remaining segments, including unresponsive ones. A replica needs one responsive source, and a shard needs k">
        <field name="chunk" id="16" type="uint32" description="Chunk id"/>
      </group>
      <group name="exclude" id="17" dimensionType="groupSizeEncoding" description="Chunks not to be used">
        <field name="chunk" id="18" type="uint32" description="Chunk id"/>
      </group>
    </group>
  </sbe:message>

  <sbe:message name="FreeForReposition" id="56" description="Releases incoming (rx) space that was reserved under the same space version">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="version" id="2" type="int64" description="Space version of the extent manager"/>
    <field name="segmentBytes" id="3" type="uint64" description="Nominal size of each segment, bytes"/>
    <field name="tier" id="4" type="Tier" description="Tier"/>
    <field name="provision" id="5" type="Provision" description="Provision"/>
    <field name="priority" id="6" type="Priority" description="Priority"/>
    <group name="chunks" id="7" dimensionType="groupSizeEncoding" description="Destinations, one entry per segment">
      <field name="chunk" id="8" type="uint32" description="Chunk id"/>
    </group>
  </sbe:message>

  <sbe:message name="ReportSpaceBegin" id="57" description="Starts a full space report; an unfinished one of the same extent manager is discarded">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="version" id="2" type="int64" description="Space version of the extent manager"/>
  </sbe:message>

  <sbe:message name="ReportSpaceRows" id="58" description="Rows of the open report, in any number of fragments">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="version" id="2" type="int64" description="Space version of the extent manager"/>
    <group name="rows" id="3" dimensionType="groupSizeEncoding" description="One entry per chunk and space class">
      <field name="bytes" id="4" type="uint64" description="Nominal bytes of the segments"/>
      <field name="rxBytes" id="5" type="uint64" description="Nominal bytes of reposition destinations"/>
      <field name="chunk" id="6" type="uint32" description="Chunk id"/>
      <field name="segments" id="7" type="uint32" description="Segments"/>
      <field name="rxSegments" id="8" type="uint32" description="Reposition destinations"/>
      <field name="tier" id="9" type="Tier" description="Tier"/>
      <field name="provision" id="10" type="Provision" description="Provision"/>
      <field name="priority" id="11" type="Priority" description="Priority"/>
      <field name="localBytes" id="12" type="uint64" presence="optional" sinceVersion="4" description="Of these bytes, replicas on the node where their volume is attached. Balance leaves them there. Not part of the checksum"/>
      <field name="prefetchedBytes" id="13" type="uint64" presence="optional" sinceVersion="4" description="Nominal bytes of segments that are reserved for future extents; not included in bytes. Needs feature level 4"/>
      <field name="prefetchedSegments" id="14" type="uint32" presence="optional" sinceVersion="4" description="Number of prefetched segments. Unless it is 0, the checksum gets a second word: that of a row whose segments and bytes are 0, and whose rxSegments and rxBytes are prefetchedSegments and prefetchedBytes, negated"/>
    </group>
  </sbe:message>

  <sbe:message name="ReportSpaceEnd" id="59" description="Ends the report, which takes effect atomically if the row count and checksum match">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="version" id="2" type="int64" description="Space version of the extent manager"/>
    <field name="checksum" id="3" type="uint64" description="Sum over the rows, modulo 2^64, of the row mixer that the protocol page defines"/>
    <field name="rowCount" id="4" type="uint32" description="Rows sent"/>
    <field name="widths" id="5" type="uint64" presence="optional" sinceVersion="3" description="Extent widths in use, excluding temporary segments: bit n is set if there are extents of n segments; 0: not reported"/>
  </sbe:message>

  <sbe:message name="SpaceDelta" id="60" description="Urgent changes since the last report; they only reduce or move the reported space">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="version" id="2" type="int64" description="Space version of the extent manager"/>
    <group name="rows" id="3" dimensionType="groupSizeEncoding" description="Signed changes; all of them or none take effect">
      <field name="bytes" id="4" type="int64" description="Change of nominal bytes of the segments"/>
      <field name="rxBytes" id="5" type="int64" description="Change of nominal bytes of reposition destinations"/>
      <field name="chunk" id="6" type="uint32" description="Chunk id"/>
      <field name="segments" id="7" type="int32" description="Change of segments"/>
      <field name="rxSegments" id="8" type="int32" description="Change of reposition destinations"/>
      <field name="tier" id="9" type="Tier" description="Tier"/>
      <field name="provision" id="10" type="Provision" description="Provision"/>
      <field name="priority" id="11" type="Priority" description="Priority"/>
    </group>
  </sbe:message>

  <sbe:message name="UpdateProvision" id="61" description="THICK segments became THIN">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="version" id="2" type="int64" description="Space version of the extent manager"/>
    <group name="rows" id="3" dimensionType="groupSizeEncoding" description="One entry per chunk">
      <field name="bytes" id="4" type="uint64" description="Nominal bytes"/>
      <field name="chunk" id="5" type="uint32" description="Chunk id"/>
      <field name="segments" id="6" type="uint32" description="Segments"/>
      <field name="tier" id="7" type="Tier" description="Tier"/>
      <field name="priority" id="8" type="Priority" description="Priority"/>
    </group>
  </sbe:message>

  <sbe:message name="RemoveExtents" id="62" description="Segments of removed extents are gone">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="version" id="2" type="int64" description="Space version of the extent manager"/>
    <group name="rows" id="3" dimensionType="groupSizeEncoding" description="One entry per chunk and space class">
      <field name="bytes" id="4" type="uint64" description="Nominal bytes"/>
      <field name="chunk" id="5" type="uint32" description="Chunk id"/>
      <field name="segments" id="6" type="uint32" description="Segments"/>
      <field name="tier" id="7" type="Tier" description="Tier"/>
      <field name="provision" id="8" type="Provision" description="Provision"/>
      <field name="priority" id="9" type="Priority" description="Priority"/>
    </group>
  </sbe:message>

  <sbe:message name="EndRepositions" id="63" sinceVersion="2" description="Reports that repositions have ended, successfully or not, and frees their slots. Unknown or already ended repositions are ignored">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="version" id="2" type="int64" description="Ends only repositions that were reserved under a lower space version; 0: any version"/>
    <group name="ended" id="3" dimensionType="groupSizeEncoding" description="Ranges of reposition numbers, in descending order">
      <field name="first" id="4" type="int64" description="Lowest number that ended"/>
      <field name="last" id="5" type="int64" description="Highest number that ended; equal to first for a single reposition"/>
    </group>
  </sbe:message>

  <sbe:message name="ReportSpread" id="64" sinceVersion="4" description="Reports how many failures an extent manager's extents survive, and answers the stop checks. Replaces the previous report; send one at least every minute">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="safetyVersion" id="2" type="int64" description="Safety version from the first page of the chunk listing on which the counts are based"/>
    <group name="rows" id="3" dimensionType="groupSizeEncoding" description="One entry per pool and tier with extents; pool 0 is the default pool">
      <field name="pool" id="4" type="uint32" description="Pool id"/>
      <field name="chunks" id="5" type="Survival" description="Extents by how many chunk failures they survive. Only segments that are current and reachable count"/>
      <field name="nodes" id="6" type="Survival" description="Extents by how many node failures they survive"/>
      <field name="bricks" id="7" type="Survival" description="Extents by how many brick failures they survive; a node without a brick counts as one"/>
      <field name="racks" id="8" type="Survival" description="Extents by how many rack failures they survive"/>
      <field name="zones" id="9" type="Survival" description="Extents by how many zone failures they survive"/>
      <field name="unreadable" id="10" type="uint32" description="Extents with too few current, reachable segments to be read; they also count as surviving no failure"/>
      <field name="degraded" id="11" type="uint32" description="Extents with a segment that is stale or unreachable"/>
      <field name="movesWaiting" id="12" type="uint32" description="Extents that are waiting for a move to improve their spread"/>
      <field name="movesRefused" id="13" type="uint32" description="Extents that a move would spread better, and whose last move was refused or failed"/>
      <field name="movesDone" id="14" type="uint32" description="Segments moved for spread since the present repair began"/>
      <field name="rebuilds" id="15" type="uint32" description="Segments whose rebuild is running or queued"/>
      <field name="tier" id="16" type="Tier" description="Tier"/>
      <field name="local" id="23" type="uint32" description="Replicated extents of attached volumes with a replica on the volume's node"/>
      <field name="remote" id="24" type="uint32" description="Replicated extents of attached volumes without a replica on the volume's node"/>
      <field name="localityWaiting" id="25" type="uint32" description="Remote extents that are waiting for a move to the volume's node"/>
      <field name="localityRefused" id="26" type="uint32" description="Remote extents whose last move to the volume's node was refused or failed"/>
      <field name="sinkBytes" id="27" type="uint64" description="PERFORMANCE only: nominal bytes of all segments of the extents that are due to sink"/>
      <field name="sinksRefused" id="28" type="uint32" description="PERFORMANCE only: extents that are due to sink, and whose last reservation for that was refused"/>
      <field name="pinsRefused" id="29" type="uint32" description="PERFORMANCE only: extents that should be pinned, and whose last reservation for that was refused"/>
      <field name="ruleUnmet" id="30" type="uint32" presence="optional" sinceVersion="8" description="Extents whose current segments would not survive the loss that survivalRule names. Unreachable segments count, and stale ones do not"/>
      <field name="survivalRule" id="31" type="SurvivalRule" presence="optional" sinceVersion="8" description="The pool's rule in the chunk listing. Unless it is the pool's present rule, ruleUnmet is ignored"/>
    </group>
    <group name="checks" id="17" dimensionType="groupSizeEncoding" description="One entry for each stop check that this listing showed">
      <field name="example" id="18" type="int64" description="Id of one extent that would become unreadable"/>
      <field name="unreadable" id="19" type="uint32" description="Extents with a segment in the set that would become unreadable. Also those that are unreadable already, if any of their segments is in the set. Stale segments, and those on unreachable chunks or in maintenance, do not count as copies"/>
      <field name="unverified" id="20" type="uint32" description="Further extents whose readability or write quorum depends on disks that have not been compared with the table since their restart"/>
      <field name="lastCopy" id="21" type="uint32" description="Extents that would stay readable without any redundancy"/>
      <field name="check" id="22" type="uint8" description="Number of the check, 0 to 7"/>
      <field name="unwritable" id="32" type="uint32" presence="optional" sinceVersion="9" description="Extents with a segment in the set that would stay readable, but have fewer copies than a write needs. Send it even if it is 0"/>
    </group>
  </sbe:message>
  <sbe:message name="CheckTable" id="65" sinceVersion="6" description="Checks an extent table against the recorded one, or records its new version. Idempotent. Needs feature level 6">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="mode" id="2" type="TableCheck" description="What to do"/>
    <field name="tableState" id="3" type="TableState" description="What the extent table holds"/>
    <field name="tableSender" id="4" type="uint32" description="Extent manager id that is stored in the table; 0: none"/>
    <field name="tableId" id="5" type="int64" description="Lineage id, which all versions of the table share; 0: none"/>
    <field name="tableVersion" id="6" type="int64" description="Change count in the upper 40 bits, and 24 random bits. Without a stored identity: count 0 and a non-zero hash of the contents"/>
    <field name="silentChunks" id="7" type="uint32" description="With CHECK of an EMPTY table: how many chunks could not be listed"/>
    <group name="silent" id="8" dimensionType="groupSizeEncoding" description="Those chunks, as far as they fit">
      <field name="chunk" id="9" type="uint32" description="Chunk id"/>
    </group>
  </sbe:message>
  <sbe:message name="ReportFindings" id="66" sinceVersion="6" description="What an extent manager has found on the disks. Send it after ConnectEm, before any ReportSpread, and then periodically. Answered with CommandReply. Needs feature level 6">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="listingDisks" id="2" type="BooleanType" description="The first listing of the disks is still running, so removals and stop checks wait"/>
    <field name="unexplainedFrom" id="3" type="uint32" description="First chunk id of the range that the group unexplained describes completely"/>
    <field name="unexplainedTo" id="4" type="uint32" description="Last chunk id of that range; the last range ends at 2147483647. 0: no statement"/>
    <group name="unexplained" id="5" dimensionType="groupSizeEncoding" description="Chunks with segments that the table does not account for. A chunk in the range without an entry has none">
      <field name="chunk" id="6" type="uint32" description="Chunk id"/>
      <field name="segments" id="7" type="uint32" description="How many; 0: the chunk was not listed, so what the server knows still applies"/>
    </group>
    <group name="findings" id="8" dimensionType="groupSizeEncoding" description="SHARDS_DIFFER, REFRESH_UNPROTECTED, DISKS_UNLISTED, TABLE_SUSPECT and BLOCKS_DAMAGED; a kind without an entry is cleared">
      <field name="kind" id="9" type="TroubleKind" description="Kind of problem"/>
      <field name="affected" id="10" type="uint32" description="How many extents or chunks are affected"/>
      <field name="chunk" id="11" type="uint32" description="An affected chunk; 0: none"/>
    </group>
    <group name="examples" id="12" dimensionType="groupSizeEncoding" description="Up to 3 extents for each of those kinds, and for SEGMENTS_STALE, SEGMENTS_GONE and SEGMENTS_UNKNOWN">
      <field name="kind" id="13" type="TroubleKind" description="Kind of problem"/>
      <field name="extent" id="14" type="int64" description="Extent id"/>
    </group>
  </sbe:message>

  <!-- Control, licence, configuration -->

  <sbe:message name="PauseRebalance" id="80" description="Stops or resumes migration for balance">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="on" id="2" type="BooleanType" description="TRUE pauses, FALSE resumes"/>
  </sbe:message>

  <sbe:message name="RebalanceWindow" id="81" description="Hours of the day in which balance may run">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="startMinute" id="2" type="uint16" description="First minute of the day; UTC, unless an offset is sent"/>
    <field name="endMinute" id="3" type="uint16" description="End minute, exclusive; equal to the start: 24 hours"/>
    <field name="days" id="4" type="uint8" presence="optional" sinceVersion="3" description="Days on which the window opens, one bit per day, with Monday as the lowest; 0: all"/>
    <field name="offsetMinutes" id="5" type="int16" presence="optional" sinceVersion="3" description="Offset of the window's times ahead of UTC, minutes"/>
  </sbe:message>

  <sbe:message name="DeclareLost" id="82" description="Lets an operator declare an unresponsive chunk LOST, overriding the mass-failure hold">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="chunk" id="2" type="uint32" description="Chunk id"/>
  </sbe:message>

  <sbe:message name="HoldCapability" id="83" description="Prevents a capability from being enabled, or releases that hold">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="capabilities" id="2" type="uint64" description="Capability bits"/>
    <field name="on" id="3" type="BooleanType" description="TRUE holds, FALSE releases"/>
    <field name="ofExtentManagers" id="4" type="BooleanType" presence="optional" sinceVersion="2" description="Capabilities of extent managers; not sent: of chunks"/>
  </sbe:message>

  <sbe:message name="SetLicence" id="84" description="The service manager sets the licence">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="maxNodes" id="2" type="uint32" description="Nodes; 0: unlimited"/>
    <field name="maxChunks" id="3" type="uint32" description="Chunks; 0: unlimited"/>
    <field name="maxRawBytes" id="4" type="uint64" description="Raw capacity, bytes; 0: unlimited"/>
    <field name="expiry" id="5" type="int64" description="Expiry, milliseconds of the log's clock; 0: never"/>
  </sbe:message>

  <sbe:message name="SetMemberList" id="85" description="Sets the hosts on which the cluster's members run. A member whose host changes stops, and is started on the new host with the same port. Idempotent; a list older than the current one is refused">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="generation" id="5" type="int64" description="Generation of the list, above 0. Must exceed the current generation, unless the same list is repeated"/>
    <group name="members" id="2" dimensionType="groupSizeEncoding" description="One entry for each member of the cluster">
      <field name="member" id="3" type="int32" description="Member id"/>
      <field name="host" id="4" type="Text128" description="Host to which the member's name is mapped: a name or an address, without a port; not given: the name is resolved as usual"/>
    </group>
  </sbe:message>

  <sbe:message name="SetConfig" id="86" description="Changes a cluster setting">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="value" id="2" type="int64" description="New value, in the unit of the key"/>
    <field name="key" id="3" type="ConfigKey" description="Key"/>
    <field name="reset" id="4" type="BooleanType" presence="optional" sinceVersion="9" description="If the value is the default, the setting counts as not set, and takes the default of a later feature level"/>
    <field name="untilEnoughNodes" id="10" type="BooleanType" presence="optional" sinceVersion="9" description="Only with MIN_SPREAD = CHUNK: return to NODE once there are enough nodes"/>
  </sbe:message>

  <sbe:message name="LeaveOutOfBalance" id="87" sinceVersion="3" description="Excludes a chunk from balance, as source and as destination. New data, rebuilds and drains may still use it">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="chunk" id="2" type="uint32" description="Chunk id"/>
    <field name="on" id="3" type="BooleanType" description="TRUE excludes the chunk, FALSE includes it again"/>
  </sbe:message>

  <sbe:message name="CheckStop" id="88" sinceVersion="4" description="Asks the extent managers whether a set of nodes may stop. Idempotent: send it again to read the answer, and to renew the check. Only operators may take the lock">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="owner" id="2" type="int64" description="A non-zero number chosen by the caller, the same in all its commands"/>
    <field name="durationMs" id="3" type="int64" description="How long from now the check, the lock and the maintenance last, milliseconds; at most 7 days, and without the lock one minute"/>
    <field name="domain" id="4" type="uint32" description="All nodes of this zone, rack or brick belong to the set; 0: none"/>
    <field name="mode" id="5" type="StopMode" description="What to do"/>
    <field name="holder" id="6" type="Name" description="Who takes the lock, for other operators to read"/>
    <field name="ignoreUnexplained" id="9" type="BooleanType" presence="optional" sinceVersion="6" description="Answer as if no chunk held unexplained segments and all disks were listed. Only for operators; audited"/>
    <field name="allowBlockedWrites" id="10" type="BooleanType" presence="optional" sinceVersion="9" description="Answer YES even if extents would fall below their write quorum"/>
    <group name="nodes" id="7" dimensionType="groupSizeEncoding" description="Further nodes of the set">
      <field name="node" id="8" type="uint32" description="Node id"/>
    </group>
  </sbe:message>
  <sbe:message name="Revoke" id="89" sinceVersion="5" description="Revokes client credentials and closes their sessions, or accepts them again. Idempotent">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="subject" id="2" type="Name" description="The name or key"/>
    <field name="kind" id="3" type="RevocationKind" description="What the subject is"/>
    <field name="reinstate" id="4" type="BooleanType" description="Remove the revocation instead"/>
  </sbe:message>
  <sbe:message name="AcceptTable" id="90" sinceVersion="6" description="Lets an extent manager start once with a table that would be refused. Needs feature level 6">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="em" id="2" type="uint32" description="Extent manager id; it need not be registered"/>
    <field name="tableVersion" id="3" type="int64" description="Version of the table, as in the refusal; 0: withdraws the acceptance"/>
  </sbe:message>

  <sbe:message name="AcceptLoss" id="91" sinceVersion="7" description="Gives up the segments that an extent manager's table has lacked since a restart, so that they block no removal or stop check. Needs feature level 7">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="em" id="2" type="uint32" description="Extent manager id"/>
    <field name="segments" id="3" type="int64" description="Number of missing segments, as in the fault TABLE_INCOMPLETE; any other number is refused"/>
  </sbe:message>
  <sbe:message name="SetPoolConfig" id="92" sinceVersion="8" description="Gives a pool its own value of a cluster setting. Idempotent. Needs feature level 8">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="value" id="2" type="int64" description="The pool's value, in the unit of the key"/>
    <field name="pool" id="3" type="uint32" description="Pool id"/>
    <field name="key" id="4" type="ConfigKey" description="Key"/>
  </sbe:message>
  <sbe:message name="ResetPoolConfig" id="93" sinceVersion="8" description="Removes a pool's own value of a setting, so that the cluster's applies. Idempotent. Needs feature level 8">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="pool" id="2" type="uint32" description="Pool id"/>
    <field name="key" id="3" type="ConfigKey" description="Key"/>
  </sbe:message>

  <!-- Members of a cluster: in its replicated log, but not in the state or the journal. -->

  <sbe:message name="MemberStateHash" id="140" description="Sends the other members the hash of a member's state at a position of the log">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="position" id="2" type="int64" description="Position of the log, bytes"/>
    <field name="hash" id="3" type="int64" description="Hash over the whole state there"/>
    <field name="rulesHash" id="5" type="int64" description="Hash over the settings of the member that must be the same on all"/>
    <field name="member" id="4" type="uint32" description="Member whose state it is"/>
    <field name="level" id="6" type="uint16" presence="optional" sinceVersion="2" description="Newest feature level that the member agrees to; not sent: 1"/>
    <field name="limits" id="7" type="LimitValues" sinceVersion="6" description="Limits that the member is configured with"/>
  </sbe:message>

  <sbe:message name="MemberControl" id="141" description="An instruction to a member of a cluster">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="member" id="2" type="uint32" description="Member id; for HAND_OVER, the leader"/>
    <field name="action" id="3" type="MemberAction" description="The action to perform"/>
  </sbe:message>

  <sbe:message name="RaiseMembers" id="142" sinceVersion="2" description="Raises the feature level or the limits, once every member has agreed">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="release" id="2" type="uint32" description="First version that supports the level: major x 65,536 + minor"/>
    <field name="level" id="3" type="uint16" description="Feature level from here on"/>
    <field name="limits" id="4" type="LimitValues" sinceVersion="6" description="Limits from here on, from feature level 6"/>
  </sbe:message>

  <sbe:message name="ChunkFrames" id="143" sinceVersion="2" description="A batch of frames that chunks sent to the leader in datagrams. Each is processed as if its session had sent it">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <group name="frames" id="2" dimensionType="groupSizeEncoding" description="In the order of their arrival">
      <field name="sessionId" id="3" type="int64" description="Session at the leader's listener; 0: the leader itself, which reports the chunks that have contacted it"/>
      <field name="sender" id="4" type="uint32" description="Chunk that owns the session; 0: it has no id yet"/>
      <data name="frame" id="5" type="varDataEncoding" description="The message, its header first"/>
    </group>
  </sbe:message>

  <sbe:message name="MemberCredentialStatus" id="149" sinceVersion="4" description="Problems with the sender's certificates and secrets. Not part of the state: the message is repeated while they persist">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="certificateExpiryMs" id="2" type="int64" description="Expiry of its certificate, ms since 1970; 0: not soon"/>
    <field name="caExpiryMs" id="3" type="int64" description="Earliest expiry of its CAs, ms since 1970; 0: not soon"/>
    <field name="tlsFailed" id="4" type="BooleanType" description="Whether its changed TLS files cannot be loaded"/>
    <field name="secretsFailed" id="5" type="BooleanType" description="Whether its changed secrets file cannot be loaded"/>
  </sbe:message>

  <!-- Queries: answered from the state, never logged. Listings come in pages: ask again with after = next until next is 0. -->

  <sbe:message name="SpaceQuery" id="150" description="Space usage by accounting term, per chunk and tier">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="chunk" id="2" type="uint32" description="One chunk only; 0: all"/>
    <field name="after" id="3" type="uint32" description="Return the entries after this id; 0: from the start"/>
    <field name="pageSize" id="4" type="uint32" description="Maximum number of entries; 0: as many as fit"/>
  </sbe:message>

  <sbe:message name="ChunksQuery" id="151" description="Lists the chunks">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="after" id="2" type="uint32" description="Return the entries after this id; 0: from the start"/>
    <field name="pageSize" id="3" type="uint32" description="Maximum number of entries; 0: as many as fit"/>
  </sbe:message>

  <sbe:message name="NodesQuery" id="152" description="Lists the nodes">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="after" id="2" type="uint32" description="Return the entries after this id; 0: from the start"/>
    <field name="pageSize" id="3" type="uint32" description="Maximum number of entries; 0: as many as fit"/>
  </sbe:message>

  <sbe:message name="EmsQuery" id="153" description="Lists the extent managers">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="after" id="2" type="uint32" description="Return the entries after this id; 0: from the start"/>
    <field name="pageSize" id="3" type="uint32" description="Maximum number of entries; 0: as many as fit"/>
    <field name="ofChunk" id="4" type="uint32" sinceVersion="3" description="Also return each extent manager's usage of this chunk; 0: none"/>
  </sbe:message>

  <sbe:message name="PoolsQuery" id="154" description="Lists the storage pools">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="after" id="2" type="uint32" description="Return the entries after this id; 0: from the start"/>
    <field name="pageSize" id="3" type="uint32" description="Maximum number of entries; 0: as many as fit"/>
  </sbe:message>

  <sbe:message name="StatusQuery" id="155" description="Health and totals of the cluster">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
  </sbe:message>

  <sbe:message name="StateHashQuery" id="156" description="Hash over the whole state at its position">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
  </sbe:message>

  <sbe:message name="ConfigQuery" id="157" description="Lists the cluster configuration">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
  </sbe:message>

  <sbe:message name="LayoutsQuery" id="181" sinceVersion="8" description="Lists the layouts of the extents in each pool and tier">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="after" id="2" type="uint32" description="The next value of the previous page; 0: from the start"/>
    <field name="pageSize" id="3" type="uint32" description="Maximum number of entries; 0: as many as fit"/>
  </sbe:message>
  <sbe:message name="PoolConfigQuery" id="180" sinceVersion="8" description="Lists the settings that pools override. Every other setting of a pool has the cluster's value">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="after" id="2" type="uint32" description="The next value of the previous page; 0: from the start"/>
    <field name="pageSize" id="3" type="uint32" description="Maximum number of entries; 0: as many as fit"/>
  </sbe:message>

  <sbe:message name="TopologyQuery" id="158" description="Lists zones, racks and bricks">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="after" id="2" type="uint32" description="Return the entries after this id; 0: from the start"/>
    <field name="pageSize" id="3" type="uint32" description="Maximum number of entries; 0: as many as fit"/>
  </sbe:message>

  <sbe:message name="LicenceQuery" id="159" description="The licence and its usage">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
  </sbe:message>

  <sbe:message name="LeaseOwnerQuery" id="160" description="Best lease owners for given segments">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <group name="segments" id="2" dimensionType="groupSizeEncoding" description="Chunks of the segments of one extent; for the owner of a sink, those of its PERFORMANCE replicas alone">
      <field name="chunk" id="3" type="uint32" description="Chunk id"/>
    </group>
  </sbe:message>

  <sbe:message name="RemovalQuery" id="161" description="How much data the removal of a chunk would move, and whether it fits elsewhere">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="chunk" id="2" type="uint32" description="Chunk id"/>
  </sbe:message>

  <sbe:message name="ReservationsQuery" id="162" description="Open reservations of an extent manager by version">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="em" id="2" type="uint32" description="Extent manager id"/>
  </sbe:message>

  <sbe:message name="HeadroomQuery" id="163" description="Which failures each pool has the space to rebuild, and how much space is reserved for that">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="after" id="2" type="uint32" description="Return the entries after this one; 0: from the start"/>
    <field name="pageSize" id="3" type="uint32" description="Maximum number of entries; 0: as many as fit"/>
    <field name="ignoreLicence" id="4" type="BooleanType" sinceVersion="4" description="Answer as if the licence had not expired. Otherwise newBytes, extentsOfTwo and extentsOfThree are 0 after its expiry"/>
  </sbe:message>

  <sbe:message name="MemberListQuery" id="164" description="The hosts of the cluster's members, as set by SetMemberList">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
  </sbe:message>

  <sbe:message name="TroublesQuery" id="165" sinceVersion="3" description="Lists problems that chunks and extent managers cannot resolve by themselves">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
  </sbe:message>

  <sbe:message name="RebalanceQuery" id="166" sinceVersion="3" description="How uneven each pool is, what balance would move, and why it runs or not">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="after" id="2" type="uint32" description="Return the entries after this one; 0: from the start"/>
    <field name="pageSize" id="3" type="uint32" description="Maximum number of entries; 0: as many as fit"/>
  </sbe:message>

  <sbe:message name="TargetsQuery" id="167" sinceVersion="3" description="What each chunk of a pool holds and should hold">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="after" id="2" type="uint32" description="Return the entries after this one; 0: from the start"/>
    <field name="pageSize" id="3" type="uint32" description="Maximum number of entries; 0: as many as fit"/>
    <field name="pool" id="4" type="uint32" description="Pool id"/>
    <field name="tier" id="5" type="Tier" description="Tier"/>
  </sbe:message>

  <sbe:message name="DrainQuery" id="168" sinceVersion="3" description="Whether a set of chunks can be drained, the progress, and the capacity left afterwards. Chunks that are REMOVING always count as leaving">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="after" id="2" type="uint32" description="Return the entries after this one; 0: from the start"/>
    <field name="pageSize" id="3" type="uint32" description="Maximum number of entries; 0: as many as fit"/>
    <group name="chunks" id="4" dimensionType="groupSizeEncoding" description="The set of chunks; empty: those that are REMOVING">
      <field name="chunk" id="5" type="uint32" description="Chunk id"/>
    </group>
  </sbe:message>
  <sbe:message name="DisksQuery" id="169" sinceVersion="3" description="What chunks report about their disks and links, and their health scores">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="after" id="2" type="uint32" description="Return the entries after this one; 0: from the start"/>
    <field name="pageSize" id="3" type="uint32" description="Maximum number of entries; 0: as many as fit"/>
    <field name="onlyAiling" id="4" type="BooleanType" description="Omit healthy disks"/>
  </sbe:message>

  <sbe:message name="SpreadQuery" id="170" sinceVersion="4" description="How many failures the data of each pool survives, according to the current reports of the extent managers">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="after" id="2" type="uint32" description="Return the entries after this one; 0: from the start"/>
    <field name="pageSize" id="3" type="uint32" description="Maximum number of entries; 0: as many as fit"/>
  </sbe:message>

  <sbe:message name="StopLockQuery" id="171" sinceVersion="4" description="Who holds the stop lock">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
  </sbe:message>
  <sbe:message name="MemberStatusQuery" id="172" sinceVersion="5" description="Lag, free disk space, flush latency and certificate of each member of the cluster">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
  </sbe:message>
  <sbe:message name="RevocationsQuery" id="173" sinceVersion="5" description="Lists the revoked credentials">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="after" id="2" type="uint32" description="The next value of the previous page; 0: from the start"/>
    <field name="pageSize" id="3" type="uint32" description="Maximum number of entries; 0: as many as fit"/>
  </sbe:message>
  <sbe:message name="ClientsQuery" id="174" sinceVersion="5" description="Lists the clients that were connected to the responding server in the last two minutes">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="after" id="2" type="uint32" description="The next value of the previous page; 0: from the start"/>
    <field name="pageSize" id="3" type="uint32" description="Maximum number of entries; 0: as many as fit"/>
  </sbe:message>
  <sbe:message name="SelectedChunksQuery" id="175" sinceVersion="7" description="Lists the selected chunks. The reply is a ChunksReply">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="after" id="2" type="uint32" description="Return the entries after this one; 0: from the start"/>
    <field name="pageSize" id="3" type="uint32" description="Maximum number of entries; 0: as many as fit"/>
    <field name="id" id="4" type="uint32" description="Id of the chunk, node or pool; an unknown one selects nothing"/>
    <field name="selection" id="5" type="Selection" description="Which chunks are selected"/>
  </sbe:message>

  <sbe:message name="SelectedNodesQuery" id="176" sinceVersion="7" description="Lists the nodes that have a selected chunk. The reply is a NodesReply">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="after" id="2" type="uint32" description="Return the entries after this one; 0: from the start"/>
    <field name="pageSize" id="3" type="uint32" description="Maximum number of entries; 0: as many as fit"/>
    <field name="id" id="4" type="uint32" description="Id of the chunk, node or pool; an unknown one selects nothing"/>
    <field name="selection" id="5" type="Selection" description="Which chunks are selected"/>
  </sbe:message>

  <sbe:message name="SelectedSpaceQuery" id="177" sinceVersion="7" description="Space usage of the selected chunks, per tier. The reply is a SpaceReply">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="after" id="2" type="uint32" description="Return the entries after this one; 0: from the start"/>
    <field name="pageSize" id="3" type="uint32" description="Maximum number of entries; 0: as many as fit"/>
    <field name="id" id="4" type="uint32" description="Id of the chunk, node or pool; an unknown one selects nothing"/>
    <field name="selection" id="5" type="Selection" description="Which chunks are selected"/>
  </sbe:message>

  <sbe:message name="PlacementCheckQuery" id="178" sinceVersion="5" description="Which prefetched placements of one kind and locality would no longer be granted. Their space must still be reserved or reported">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="segmentBytes" id="2" type="uint64" description="Nominal size of a segment, bytes"/>
    <field name="pool" id="3" type="uint32" description="Pool id; 0: the default pool"/>
    <field name="preferZone" id="4" type="uint32" description="Id of the preferred zone; 0 or unknown: none"/>
    <field name="localNode" id="5" type="uint32" description="Id of the node that should have a segment; 0 or unknown: none"/>
    <field name="segments" id="6" type="uint8" description="Segments of an extent"/>
    <field name="tier" id="7" type="Tier" description="Tier"/>
    <field name="provision" id="8" type="Provision" description="Provision"/>
    <field name="priority" id="9" type="Priority" description="Priority"/>
    <field name="dataShards" id="12" type="uint8" presence="optional" sinceVersion="8" description="k of EC(k,m), where m is segments minus k; 0: replicated, or not known"/>
    <field name="strictSpread" id="13" type="BooleanType" presence="optional" sinceVersion="8" description="The placements were requested with strictSpread, so a chunk with less spread does not count as better. Release them yourself when the topology changes"/>
    <group name="chunks" id="10" dimensionType="groupSizeEncoding" description="The chunks of all placements, concatenated; at most 1,024">
      <field name="chunk" id="11" type="uint32" description="Chunk id"/>
    </group>
  </sbe:message>

  <sbe:message name="AuditQuery" id="185" sinceVersion="5" description="The audit trail: changes by operators and the service manager, and refused attempts. Needs feature level 5">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="after" id="2" type="uint64" description="Lists the entries after this log position"/>
  </sbe:message>

  <sbe:message name="PrefetchQuery" id="179" sinceVersion="4" description="How many placements of one kind an extent manager may hold in stock. Ask every second while you hold any">
    <field name="header" id="1" type="CommandHeader" description="Cluster, sender, correlation"/>
    <field name="segmentBytes" id="2" type="uint64" description="Nominal size of a segment, bytes"/>
    <field name="pool" id="3" type="uint32" description="Pool id; 0: the default pool"/>
    <field name="segments" id="4" type="uint8" description="Segments of an extent"/>
    <field name="tier" id="5" type="Tier" description="Tier"/>
    <field name="provision" id="6" type="Provision" description="Provision"/>
    <field name="priority" id="7" type="Priority" description="Priority"/>
    <field name="dataShards" id="8" type="uint8" presence="optional" sinceVersion="8" description="k of EC(k,m), where m is segments minus k; 0: replicated, or not known"/>
  </sbe:message>

  <!-- Replies to commands -->

  <sbe:message name="CommandReply" id="200" description="Reply to every command that has no reply of its own">
    <field name="header" id="1" type="ReplyHeader" description="Correlation, result, position"/>
    <field name="expected" id="2" type="int64" description="Depends on the reason: the limit or expected value"/>
    <field name="found" id="3" type="int64" description="Depends on the reason: the sent or actual value"/>
  </sbe:message>

  <sbe:message name="RegisterNodeReply" id="201" description="Reply to RegisterNode">
    <field name="header" id="1" type="ReplyHeader" description="Correlation, result, position"/>
    <field name="expected" id="2" type="int64" description="Depends on the reason: the limit or expected value"/>
    <field name="found" id="3" type="int64" description="Depends on the reason: the sent or actual value"/>
    <field name="topologyVersion" id="4" type="int64" description="Topology version"/>
    <field name="node" id="5" type="uint32" description="Node id"/>
  </sbe:message>

  <sbe:message name="RegisterChunkReply" id="202" description="Reply to RegisterChunk">
    <field name="header" id="1" type="ReplyHeader" description="Correlation, result, position"/>
    <field name="expected" id="2" type="int64" description="Depends on the reason: the limit or expected value"/>
    <field name="found" id="3" type="int64" description="Depends on the reason: the sent or actual value"/>
    <field name="topologyVersion" id="4" type="int64" description="Topology version"/>
    <field name="enabledCapabilities" id="5" type="uint64" description="Bits of the capabilities enabled in the cluster"/>
    <field name="chunk" id="6" type="uint32" description="Chunk id"/>
    <field name="node" id="7" type="uint32" description="Node id"/>
  </sbe:message>

  <sbe:message name="KeepAliveReply" id="203" description="Reply to KeepAlive; carries the fence">
    <field name="header" id="1" type="ReplyHeader" description="Correlation, result, position"/>
    <field name="expected" id="2" type="int64" description="Depends on the reason: the limit or expected value"/>
    <field name="found" id="3" type="int64" description="Depends on the reason: the sent or actual value"/>
    <field name="fence" id="4" type="int64" description="To be returned by the first keepalive whose measurement was taken after this ack arrived; a log position"/>
    <field name="topologyVersion" id="5" type="int64" description="Topology version"/>
    <field name="nodeMapVersion" id="6" type="int64" description="Node map version"/>
    <field name="enabledCapabilities" id="7" type="uint64" description="Bits of the enabled capabilities"/>
    <field name="health" id="8" type="Health" description="Health"/>
    <field name="adminState" id="9" type="AdminState" description="Admin state"/>
    <field name="isolation" id="10" type="Isolation" description="Isolation"/>
  </sbe:message>

  <sbe:message name="ConnectEmReply" id="204" description="Reply to ConnectEm">
    <field name="header" id="1" type="ReplyHeader" description="Correlation, result, position"/>
    <field name="expected" id="2" type="int64" description="Depends on the reason: the limit or expected value"/>
    <field name="found" id="3" type="int64" description="Depends on the reason: the sent or actual value"/>
    <field name="lastVersion" id="4" type="int64" description="Space version of its last report; 0: none"/>
    <field name="topologyVersion" id="5" type="int64" description="Topology version"/>
    <field name="nodeMapVersion" id="6" type="int64" description="Node map version"/>
    <field name="extentBytes" id="7" type="uint64" description="Extent size, bytes"/>
    <field name="thinBlockBytes" id="8" type="uint64" description="Thin block, bytes"/>
    <field name="enabledCapabilities" id="9" type="uint64" description="Bits of the enabled capabilities of extent managers"/>
    <field name="reportWanted" id="10" type="BooleanType" description="The extent manager should send a full report at once"/>
    <field name="repositions" id="11" type="uint32" presence="optional" sinceVersion="2" description="The extent manager's repositions that hold slots, as counted by the server"/>
    <field name="sessionTimeoutMs" id="12" type="uint32" presence="optional" sinceVersion="3" description="EM_SESSION_TIMEOUT_MS. The extent manager must stop all work that holds slots this long after sending its last answered command; 0: slots never expire"/>
    <field name="expiredReposition" id="13" type="int64" presence="optional" sinceVersion="3" description="Repositions up to this number lost their slots because the extent manager was unresponsive, and must stop if still running; 0: none"/>
    <field name="enabledChunkCapabilities" id="14" type="uint64" sinceVersion="4" description="Bits of the enabled capabilities of chunks"/>
    <field name="checksTables" id="15" type="BooleanType" sinceVersion="6" description="The server checks extent tables, and accepts CheckTable and ReportFindings: from feature level 6"/>
    <field name="tableId" id="16" type="int64" sinceVersion="6" description="Lineage id of the table that was recorded before this command; 0: none"/>
    <field name="tableVersion" id="17" type="int64" sinceVersion="6" description="Version of that table; 0: none"/>
  </sbe:message>

  <sbe:message name="EmHeartbeatReply" id="205" description="Reply to EmHeartbeat: modes and quotas">
    <field name="header" id="1" type="ReplyHeader" description="Correlation, result, position"/>
    <field name="expected" id="2" type="int64" description="Depends on the reason: the limit or expected value"/>
    <field name="found" id="3" type="int64" description="Depends on the reason: the sent or actual value"/>
    <field name="topologyVersion" id="4" type="int64" description="Topology version"/>
    <field name="nodeMapVersion" id="5" type="int64" description="Node map version"/>
    <field name="migrate" id="6" type="MigrateStrategy" description="What to migrate"/>
    <field name="drain" id="7" type="DrainMode" description="How aggressively to sink"/>
    <field name="elevate" id="8" type="BooleanType" description="Elevating is allowed"/>
    <field name="reportWanted" id="9" type="BooleanType" description="The extent manager should send a full report"/>
    <field name="repositions" id="19" type="uint32" presence="optional" sinceVersion="2" description="The extent manager's repositions that hold slots, as counted by the server"/>
    <field name="sessionTimeoutMs" id="20" type="uint32" presence="optional" sinceVersion="3" description="EM_SESSION_TIMEOUT_MS. The extent manager must stop all work that holds slots this long after sending its last answered command; 0: slots never expire"/>
    <field name="expiredReposition" id="21" type="int64" presence="optional" sinceVersion="3" description="Repositions up to this number lost their slots because the extent manager was unresponsive, and must stop if still running; 0: none"/>
    <field name="plan" id="22" type="int64" presence="optional" sinceVersion="3" description="Number of the plan that the moves belong to. When it changes, discard the remaining moves of earlier plans; 0: none"/>
    <field name="performanceLoadPpm" id="23" type="uint32" presence="optional" sinceVersion="3" description="How full the PERFORMANCE tier is, parts per million"/>
    <field name="safetyVersion" id="25" type="int64" sinceVersion="4" description="As in SafetyChanged; 0: below feature level 4"/>
    <field name="modesVersion" id="26" type="int64" sinceVersion="4" description="Changes whenever the modes of a pool do, which PoolsReply lists; 0: below feature level 4"/>
    <field name="enabledChunkCapabilities" id="27" type="uint64" sinceVersion="4" description="Bits of the enabled capabilities of chunks"/>
    <field name="checksTables" id="28" type="BooleanType" sinceVersion="6" description="The server checks extent tables, and accepts CheckTable and ReportFindings: from feature level 6"/>
    <group name="quotas" id="10" dimensionType="groupSizeEncoding" description="Slots per chunk and kind">
      <field name="grant" id="11" type="int64" description="Number of this grant, to be confirmed"/>
      <field name="chunk" id="12" type="uint32" description="Chunk id; 0: the whole cluster"/>
      <field name="allowed" id="13" type="uint16" description="Commands that the extent manager may run"/>
      <field name="kind" id="14" type="CommandKind" description="Kind"/>
    </group>
    <group name="moves" id="15" dimensionType="groupSizeEncoding" description="Data to move off each chunk. Each entry is sent once, and adds to earlier entries of the same plan">
      <field name="bytes" id="16" type="uint64" description="Nominal bytes"/>
      <field name="source" id="17" type="uint32" description="Chunk id"/>
      <field name="destination" id="18" type="uint32" description="0: the server picks it for each segment"/>
      <field name="tier" id="24" type="Tier" presence="optional" sinceVersion="3" description="Tier of the segments"/>
    </group>
  </sbe:message>

  <sbe:message name="ReserveForAllocationReply" id="206" description="Locations, item by item in the order of the request">
    <field name="header" id="1" type="ReplyHeader" description="Correlation, result, position"/>
    <field name="expected" id="2" type="int64" description="Depends on the reason: the limit or expected value"/>
    <field name="found" id="3" type="int64" description="Depends on the reason: the sent or actual value"/>
    <group name="items" id="4" dimensionType="groupSizeEncoding" description="One entry per item">
      <field name="segmentBytes" id="5" type="uint64" description="Nominal bytes reserved for each segment"/>
      <field name="extents" id="6" type="uint32" description="Extents granted"/>
      <field name="funnel" id="7" type="Funnel" description="If not granted in full: chunks left after each filter"/>
      <field name="segmentsPerExtent" id="8" type="uint8" description="Segments of each extent"/>
      <field name="result" id="9" type="ResultCode" description="OK, PARTIAL, NO_SPACE, NO_DOMAIN or MALFORMED"/>
      <field name="reason" id="12" type="Reason" presence="optional" sinceVersion="3" description="If not granted in full: the reason, which also shows whether to retry later"/>
      <field name="prioritizedShareReached" id="13" type="BooleanType" presence="optional" sinceVersion="5" description="TRUE with CHUNKS_FULL if there is free space, but PRIORITIZED_SHARE_PPM does not allow its use"/>
      <field name="survivalRule" id="14" type="SurvivalRule" presence="optional" sinceVersion="8" description="With SURVIVAL_DOMAIN_FULL or SURVIVAL_IMPOSSIBLE: the rule that applies to the pool"/>
      <field name="fullDomainNode" id="15" type="uint32" presence="optional" sinceVersion="8" description="With SURVIVAL_DOMAIN_FULL: the id of a node in a domain that is full"/>
      <group name="chunks" id="10" dimensionType="groupSizeEncoding" description="Extent by extent, the segments of each in order">
        <field name="chunk" id="11" type="uint32" description="Chunk id"/>
      </group>
    </group>
  </sbe:message>

  <sbe:message name="ReserveForRepositionReply" id="207" description="Source and destination, item by item">
    <field name="header" id="1" type="ReplyHeader" description="Correlation, result, position"/>
    <field name="expected" id="2" type="int64" description="Depends on the reason: the limit or expected value"/>
    <field name="found" id="3" type="int64" description="Depends on the reason: the sent or actual value"/>
    <group name="items" id="4" dimensionType="groupSizeEncoding" description="One entry per item">
      <field name="segmentBytes" id="5" type="uint64" description="Nominal bytes reserved at the destination"/>
      <field name="source" id="6" type="uint32" description="Chunk to read from: the best of the ranked sources"/>
      <field name="destination" id="7" type="uint32" description="Chunk to write to"/>
      <field name="funnel" id="8" type="Funnel" description="If refused: chunks left after each filter"/>
      <field name="result" id="9" type="ResultCode" description="OK, NO_SPACE, NO_DOMAIN, NO_SLOT or NO_SOURCE"/>
      <field name="reposition" id="12" type="int64" presence="optional" sinceVersion="2" description="Number that identifies the reposition in EndRepositions; 0: it takes no slots"/>
      <field name="reason" id="13" type="Reason" presence="optional" sinceVersion="3" description="The reason for the result"/>
      <group name="ranked" id="10" dimensionType="groupSizeEncoding" description="Sources, best first">
        <field name="chunk" id="11" type="uint32" description="Chunk id"/>
      </group>
    </group>
  </sbe:message>

  <sbe:message name="ReportSpaceReply" id="208" description="Reply to ReportSpaceBegin, ReportSpaceRows and ReportSpaceEnd">
    <field name="header" id="1" type="ReplyHeader" description="Correlation, result, position"/>
    <field name="expected" id="2" type="int64" description="Depends on the reason: the limit or expected value"/>
    <field name="found" id="3" type="int64" description="Depends on the reason: the sent or actual value"/>
    <field name="version" id="4" type="int64" description="Space version of the extent manager"/>
    <field name="rows" id="5" type="uint32" description="Rows of the report so far"/>
  </sbe:message>

  <sbe:message name="FindPeersReply" id="210" sinceVersion="2" description="Reply to FindPeers">
    <field name="header" id="1" type="ReplyHeader" description="Correlation, result, position"/>
    <group name="peers" id="2" dimensionType="groupSizeEncoding" description="One entry per node">
      <field name="ip" id="3" type="IpAddress" description="Data IP of the peer node"/>
      <field name="chunk" id="4" type="uint32" description="The chunk that represents the peer node in reports"/>
      <field name="port" id="7" type="uint16" description="UDP port on which the peer answers probes: the same number as that chunk's port"/>
      <field name="complained" id="5" type="BooleanType" description="The requesting node recently reported a degraded connection to this peer"/>
      <field name="complains" id="6" type="BooleanType" description="This peer recently reported a degraded connection to the requesting node"/>
    </group>
  </sbe:message>

  <sbe:message name="PoolReply" id="209" description="Reply to CreatePool">
    <field name="header" id="1" type="ReplyHeader" description="Correlation, result, position"/>
    <field name="expected" id="2" type="int64" description="Depends on the reason: the limit or expected value"/>
    <field name="found" id="3" type="int64" description="Depends on the reason: the sent or actual value"/>
    <field name="pool" id="4" type="uint32" description="Pool id"/>
  </sbe:message>

  <sbe:message name="CheckStopReply" id="211" sinceVersion="4" description="Reply to a CheckStop that was carried out">
    <field name="header" id="1" type="ReplyHeader" description="Correlation, result, position"/>
    <field name="answer" id="2" type="StopAnswer" description="The answer as of now"/>
    <field name="held" id="3" type="BooleanType" description="The owner has got YES for a HOLD of this set, and its nodes are in maintenance"/>
    <group name="ems" id="4" dimensionType="groupSizeEncoding" description="The extent managers whose data may depend on the set">
      <field name="example" id="5" type="int64" description="Id of one extent that would become unreadable"/>
      <field name="em" id="6" type="uint32" description="Extent manager id"/>
      <field name="unreadable" id="7" type="uint32" description="As in ReportSpread; 0 unless COUNTED or WRITES_NOT_COUNTED"/>
      <field name="unverified" id="8" type="uint32" description="As in ReportSpread"/>
      <field name="lastCopy" id="9" type="uint32" description="As in ReportSpread"/>
      <field name="basis" id="10" type="StopBasis" description="The basis of the answer for this extent manager"/>
      <field name="unexplainedChunk" id="11" type="uint32" presence="optional" sinceVersion="6" description="With UNEXPLAINED_SEGMENTS: one such chunk; otherwise 0"/>
      <field name="unwritable" id="12" type="uint32" presence="optional" sinceVersion="9" description="As in ReportSpread; not sent if they were not counted, or below feature level 9"/>
    </group>
  </sbe:message>

  <!-- Replies to queries -->

  <sbe:message name="SpaceReply" id="250" description="Reply to SpaceQuery">
    <field name="header" id="1" type="ReplyHeader" description="Correlation, result, position"/>
    <field name="next" id="2" type="uint32" description="Send as after to get the next page; 0: this is the last page"/>
    <group name="rows" id="3" dimensionType="groupSizeEncoding" description="One entry per chunk and tier that it offers or has space counted on">
      <field name="capacity" id="4" type="uint64" description="Valid capacity: total less failed, bytes"/>
      <field name="total" id="5" type="uint64" description="Total capacity, bytes"/>
      <field name="failed" id="6" type="uint64" description="Failed capacity, bytes"/>
      <field name="allocated" id="7" type="uint64" description="Sum of the accounting terms, bytes"/>
      <field name="free" id="8" type="uint64" description="Capacity less allocated, never below 0, bytes"/>
      <field name="thick" id="9" type="uint64" description="Bytes: thick segments of the last reports"/>
      <field name="thickPending" id="10" type="uint64" description="Bytes: thick reservations not yet covered by a report"/>
      <field name="thickRx" id="11" type="uint64" description="Bytes: thick reposition destinations"/>
      <field name="thinUsed" id="12" type="uint64" description="Bytes: thin bytes measured by the chunk"/>
      <field name="thinNewFresh" id="13" type="uint64" description="Bytes: thin segments that became live since the last keepalive"/>
      <field name="thinNewAging" id="14" type="uint64" description="Bytes: thin segments that became live before the last keepalive and are not yet measured"/>
      <field name="thinPending" id="15" type="uint64" description="Bytes: thin reservations not yet covered by a report"/>
      <field name="thinRx" id="16" type="uint64" description="Bytes: thin reposition destinations"/>
      <field name="thinNominal" id="17" type="uint64" description="Bytes: nominal size of all live thin segments"/>
      <field name="thickPrioritized" id="18" type="uint64" description="of which PRIORITIZED, bytes"/>
      <field name="thickPendingPrioritized" id="19" type="uint64" description="of which PRIORITIZED, bytes"/>
      <field name="thickRxPrioritized" id="20" type="uint64" description="of which PRIORITIZED, bytes"/>
      <field name="thinUsedPrioritized" id="21" type="uint64" description="of which PRIORITIZED, bytes"/>
      <field name="thinNewFreshPrioritized" id="22" type="uint64" description="of which PRIORITIZED, bytes"/>
      <field name="thinNewAgingPrioritized" id="23" type="uint64" description="of which PRIORITIZED, bytes"/>
      <field name="thinPendingPrioritized" id="24" type="uint64" description="of which PRIORITIZED, bytes"/>
      <field name="thinRxPrioritized" id="25" type="uint64" description="of which PRIORITIZED, bytes"/>
      <field name="thinNominalPrioritized" id="26" type="uint64" description="of which PRIORITIZED, bytes"/>
      <field name="chunk" id="27" type="uint32" description="Chunk id"/>
      <field name="segments" id="28" type="uint32" description="Segments of the last reports"/>
      <field name="tier" id="29" type="Tier" description="Tier"/>
      <field name="prefetched" id="30" type="uint64" presence="optional" sinceVersion="4" description="Bytes: nominal size of the segments that extent managers hold in stock for future extents"/>
      <field name="prefetchedPrioritized" id="31" type="uint64" presence="optional" sinceVersion="4" description="of which PRIORITIZED, bytes"/>
    </group>
  </sbe:message>

  <sbe:message name="ChunksReply" id="251" description="Reply to ChunksQuery">
    <field name="header" id="1" type="ReplyHeader" description="Correlation, result, position"/>
    <field name="next" id="2" type="uint32" description="Send as after to get the next page; 0: this is the last page"/>
    <field name="safetyVersion" id="27" type="int64" sinceVersion="4" description="As in SafetyChanged; 0: below feature level 4"/>
    <field name="topologyVersion" id="28" type="int64" sinceVersion="4" description="Topology version"/>
    <group name="rows" id="3" dimensionType="groupSizeEncoding" description="One entry per chunk">
      <field name="ip" id="4" type="IpAddress" description="Data IP"/>
      <field name="incarnation" id="5" type="int64" description="Known incarnation"/>
      <field name="lastKeepAlive" id="6" type="int64" description="Time of the last keepalive, milliseconds of the log's clock; 0: none"/>
      <field name="capacityBytes" id="7" type="uint64" description="Valid capacity of the CAPACITY tier, bytes"/>
      <field name="capacityAllocated" id="8" type="uint64" description="Allocated in that tier, bytes"/>
      <field name="performanceBytes" id="9" type="uint64" description="Valid capacity of the PERFORMANCE tier, bytes"/>
      <field name="performanceAllocated" id="10" type="uint64" description="Allocated in that tier, bytes"/>
      <field name="capabilities" id="11" type="uint64" description="Bits of its capabilities"/>
      <field name="chunk" id="12" type="uint32" description="Chunk id"/>
      <field name="node" id="13" type="uint32" description="Node id"/>
      <field name="pool" id="14" type="uint32" description="Pool id"/>
      <field name="port" id="15" type="uint16" description="Port"/>
      <field name="adminState" id="16" type="AdminState" description="Admin state"/>
      <field name="health" id="17" type="Health" description="Health"/>
      <field name="isolation" id="18" type="Isolation" description="Isolation"/>
      <field name="hold" id="19" type="SilenceHold" presence="optional" sinceVersion="2" description="Why the chunk is not declared LOST while it is unresponsive"/>
      <field name="lostAt" id="20" type="int64" presence="optional" sinceVersion="2" description="When the chunk becomes LOST if nothing changes, milliseconds of the log's clock; 0: not automatically"/>
      <field name="slots" id="21" type="uint32" presence="optional" sinceVersion="2" description="Slots that repositions hold there"/>
      <field name="readIops" id="22" type="uint32" presence="optional" sinceVersion="2" description="Reads per second, as last reported"/>
      <field name="writeIops" id="23" type="uint32" presence="optional" sinceVersion="2" description="Writes per second, as last reported"/>
      <field name="readBytesPerSecond" id="24" type="uint64" presence="optional" sinceVersion="2" description="Read bandwidth, as last reported"/>
      <field name="writeBytesPerSecond" id="25" type="uint64" presence="optional" sinceVersion="2" description="Write bandwidth, as last reported"/>
      <field name="running" id="26" type="uint32" presence="optional" sinceVersion="2" description="Running recovers, migrates, sinks and elevates, including those assigned since the chunk last reported them"/>
      <field name="zone" id="29" type="uint32" sinceVersion="4" description="Domain id of its zone"/>
      <field name="rack" id="30" type="uint32" sinceVersion="4" description="Domain id of its rack"/>
      <field name="brick" id="31" type="uint32" sinceVersion="4" description="Domain id of its brick; 0: none"/>
      <field name="stopping" id="32" type="uint8" sinceVersion="4" description="The stop checks that include the chunk's node: bit n for check n. Check 0 belongs to the stop lock"/>
      <field name="loadKnown" id="33" type="BooleanType" sinceVersion="4" description="IOPS and bandwidth are current. If not, they are 0: the chunk is unresponsive or does not measure them"/>
      <field name="unexplainedEm" id="90" type="uint32" presence="optional" sinceVersion="6" description="An extent manager whose table does not account for some of its segments on this chunk; 0: none"/>
      <field name="survivalRule" id="91" type="SurvivalRule" presence="optional" sinceVersion="8" description="SURVIVE_LOSS_OF in the chunk's pool. The safety version rises when it changes"/>
      <field name="bootId" id="95" type="int64" presence="optional" sinceVersion="9" description="As in its last keepalive; not sent if that had none, or below feature level 9"/>
    </group>
  </sbe:message>

  <sbe:message name="NodesReply" id="252" description="Reply to NodesQuery">
    <field name="header" id="1" type="ReplyHeader" description="Correlation, result, position"/>
    <field name="next" id="2" type="uint32" description="Send as after to get the next page; 0: this is the last page"/>
    <group name="rows" id="3" dimensionType="groupSizeEncoding" description="One entry per node">
      <field name="dataIp" id="4" type="IpAddress" description="Data IP"/>
      <field name="maintenanceUntil" id="5" type="int64" description="End of the maintenance, milliseconds; 0: until ended by an operator"/>
      <field name="node" id="6" type="uint32" description="Node id"/>
      <field name="chunks" id="7" type="uint32" description="Chunks on it"/>
      <field name="maintenance" id="8" type="BooleanType" description="In maintenance"/>
      <field name="name" id="9" type="Name" description="Host name"/>
      <field name="zone" id="10" type="Name" description="Zone"/>
      <field name="rack" id="11" type="Name" description="Rack"/>
      <field name="brick" id="12" type="Name" description="Chassis"/>
      <field name="linkBytesPerSecond" id="13" type="int64" presence="optional" sinceVersion="8" description="Link speed by which its copies are limited; 0: not known. Not sent below feature level 8"/>
    </group>
  </sbe:message>

  <sbe:message name="EmsReply" id="253" description="Reply to EmsQuery">
    <field name="header" id="1" type="ReplyHeader" description="Correlation, result, position"/>
    <field name="next" id="2" type="uint32" description="Send as after to get the next page; 0: this is the last page"/>
    <group name="rows" id="3" dimensionType="groupSizeEncoding" description="One entry per extent manager">
      <field name="incarnation" id="4" type="int64" description="Known incarnation"/>
      <field name="lastVersion" id="5" type="int64" description="Space version of its last report"/>
      <field name="lastSeen" id="6" type="int64" description="Time of its last command, milliseconds"/>
      <field name="pendingBytes" id="7" type="uint64" description="Reserved and not yet reported, bytes"/>
      <field name="reportedBytes" id="8" type="uint64" description="Nominal bytes of its last report"/>
      <field name="em" id="9" type="uint32" description="Extent manager id"/>
      <field name="rows" id="10" type="uint32" description="Rows of its last report"/>
      <field name="versions" id="11" type="uint16" description="Space versions with open reservations"/>
      <field name="owesReport" id="12" type="BooleanType" presence="optional" sinceVersion="2" description="Nothing is placed until this extent manager reports or is removed"/>
      <field name="capabilities" id="13" type="uint64" presence="optional" sinceVersion="2" description="Bits of its capabilities"/>
      <field name="repositions" id="14" type="uint32" presence="optional" sinceVersion="2" description="The extent manager's repositions that hold slots"/>
      <field name="missingAtRisk" id="15" type="uint32" presence="optional" sinceVersion="2" description="Missing segments of extents that cannot tolerate another loss"/>
      <field name="missingOneLeft" id="16" type="uint32" presence="optional" sinceVersion="2" description="Missing segments of extents that tolerate one more loss"/>
      <field name="missingMoreLeft" id="17" type="uint32" presence="optional" sinceVersion="2" description="Missing segments of extents that tolerate several more losses"/>
      <field name="waitingForSlot" id="18" type="uint32" presence="optional" sinceVersion="2" description="Missing segments that are waiting for a slot"/>
      <field name="waitingForSpace" id="19" type="uint32" presence="optional" sinceVersion="2" description="Missing segments whose rebuild was refused for lack of space, a domain or a source"/>
      <field name="slotsNeeded" id="20" type="uint64" presence="optional" sinceVersion="2" description="Slots needed to rebuild all missing segments"/>
      <field name="sinks" id="21" type="uint32" presence="optional" sinceVersion="2" description="Sinks that the extent manager may be running. From feature level 3 on, this exceeds a lowered limit only if it reported that many"/>
      <field name="elevates" id="22" type="uint32" presence="optional" sinceVersion="2" description="Elevates that the extent manager may be running, counted like sinks"/>
      <field name="unrecoverable" id="23" type="uint32" presence="optional" sinceVersion="3" description="Segments that it cannot rebuild, because too few sources are left"/>
      <field name="segmentsOnLost" id="26" type="uint64" presence="optional" sinceVersion="3" description="Segments that it has reported on chunks that are LOST"/>
      <field name="segmentsOnRemoving" id="27" type="uint64" presence="optional" sinceVersion="3" description="Segments that it has reported on chunks that are REMOVING and not LOST"/>
      <field name="reservedOnLeaving" id="28" type="uint64" presence="optional" sinceVersion="3" description="Segments that it has reserved on LOST or REMOVING chunks, and not yet reported as stored"/>
      <field name="silentMs" id="24" type="int64" presence="optional" sinceVersion="3" description="How long it has been unresponsive, milliseconds; 0: not beyond EM_SESSION_TIMEOUT_MS"/>
      <field name="slotsBackInMs" id="25" type="int64" presence="optional" sinceVersion="3" description="Time until the slots of an unresponsive extent manager are released, milliseconds; 0: it is responsive, or holds none; -1: not automatically (below feature level 3)"/>
      <field name="chunkSegments" id="40" type="uint32" presence="optional" sinceVersion="3" description="Segments that it has reported on the queried chunk"/>
      <field name="chunkReservedBytes" id="41" type="int64" presence="optional" sinceVersion="3" description="Reserved on that chunk and not yet reported, bytes"/>
      <field name="takesMoves" id="42" type="BooleanType" presence="optional" sinceVersion="3" description="It takes part in balance"/>
      <field name="refusedMs" id="43" type="int64" presence="optional" sinceVersion="3" description="How long ago a move off a REMOVING chunk was last refused, milliseconds; -1: never"/>
      <field name="refusedChunk" id="44" type="uint32" presence="optional" sinceVersion="3" description="The chunk of that segment"/>
      <field name="refusedResult" id="45" type="ResultCode" presence="optional" sinceVersion="3" description="Result code of that refusal"/>
      <field name="refusedReason" id="46" type="Reason" presence="optional" sinceVersion="3" description="Reason for that refusal"/>
      <field name="chunkNarrowest" id="47" type="uint8" presence="optional" sinceVersion="3" description="Segments of the narrowest extent that it may have on the queried chunk; 0: not known, or it has none"/>
      <field name="spreadReport" id="48" type="SpreadReportState" presence="optional" sinceVersion="4" description="Whether its spread report can be relied on"/>
      <field name="spreadReportAgeMs" id="49" type="int64" presence="optional" sinceVersion="4" description="Age of that report, milliseconds; -1: there is none"/>
      <field name="prefetchedBytes" id="65" type="uint64" presence="optional" sinceVersion="4" description="Nominal bytes that it holds in stock for future extents, as of its last report"/>
      <field name="prefetchedSegments" id="66" type="uint64" presence="optional" sinceVersion="4" description="The segments of that stock"/>
      <field name="tableId" id="70" type="int64" presence="optional" sinceVersion="6" description="Lineage id of its recorded extent table; 0: none"/>
      <field name="tableVersion" id="71" type="int64" presence="optional" sinceVersion="6" description="Version of that table; 0: none"/>
      <field name="acceptedTable" id="72" type="int64" presence="optional" sinceVersion="6" description="Table version that an operator has accepted for its next start; 0: none"/>
      <field name="listingDisks" id="73" type="BooleanType" presence="optional" sinceVersion="6" description="It is responsive and still listing the disks after its start"/>
      <field name="rebuildLimit" id="80" type="RebuildLimit" presence="optional" sinceVersion="8" description="What limits the rebuild of its missing segments"/>
      <field name="limitingNode" id="81" type="uint32" presence="optional" sinceVersion="8" description="Id of a node at which that limit was last reached; 0: none"/>
      <field name="copyLimit" id="82" type="uint32" presence="optional" sinceVersion="8" description="Copies that it allows itself at once; 0: no limit, or not reported"/>
      <field name="idleSlotsMs" id="83" type="int64" presence="optional" sinceVersion="8" description="How long it has held back its own rebuild, milliseconds; 0: it does not, or at least half of the slots are in use"/>
      <field name="rebuildsPerHour" id="84" type="uint32" presence="optional" sinceVersion="8" description="Recent rate of its granted rebuilds while the server limits them; 0: not measured"/>
    </group>
  </sbe:message>

  <sbe:message name="PoolsReply" id="254" description="Reply to PoolsQuery">
    <field name="header" id="1" type="ReplyHeader" description="Correlation, result, position"/>
    <field name="next" id="2" type="uint32" description="Send as after to get the next page; 0: this is the last page"/>
    <group name="rows" id="3" dimensionType="groupSizeEncoding" description="One entry per pool">
      <field name="pool" id="4" type="uint32" description="Pool id"/>
      <field name="chunks" id="5" type="uint32" description="Chunks in it"/>
      <field name="name" id="6" type="Name" description="Name"/>
      <field name="capacityBytes" id="7" type="uint64" sinceVersion="4" description="Size of its CAPACITY tier. All five sizes leave out chunks that are LOST or being removed"/>
      <field name="capacityAllocatedBytes" id="8" type="uint64" sinceVersion="4" description="Allocated there, reservations included"/>
      <field name="performanceBytes" id="9" type="uint64" sinceVersion="4" description="Size of its PERFORMANCE tier"/>
      <field name="performanceAllocatedBytes" id="10" type="uint64" sinceVersion="4" description="Allocated there, reservations included"/>
      <field name="pinnedBytes" id="11" type="uint64" sinceVersion="4" description="Of that, PRIORITIZED data"/>
      <field name="migrate" id="12" type="MigrateStrategy" sinceVersion="4" description="Order of moves in its CAPACITY tier. Below feature level 4 all three modes are those of the cluster"/>
      <field name="drain" id="13" type="DrainMode" sinceVersion="4" description="How aggressively to sink"/>
      <field name="elevate" id="14" type="BooleanType" sinceVersion="4" description="Elevating is allowed"/>
      <field name="capacityUsableBytes" id="15" type="uint64" presence="optional" sinceVersion="5" description="The part of capacityBytes that extents can use, which determines the modes. Below feature level 5, all of it"/>
      <field name="performanceUsableBytes" id="16" type="uint64" presence="optional" sinceVersion="5" description="The part of performanceBytes that extents can use; see capacityUsableBytes"/>
    </group>
  </sbe:message>

  <sbe:message name="StatusReply" id="255" description="Reply to StatusQuery">
    <field name="header" id="1" type="ReplyHeader" description="Correlation, result, position"/>
    <field name="clusterHigh" id="2" type="int64" description="High half of the cluster UUID"/>
    <field name="clusterLow" id="3" type="int64" description="Low half of the cluster UUID"/>
    <field name="time" id="4" type="int64" description="Time of the newest log entry, milliseconds"/>
    <field name="commands" id="5" type="int64" description="Commands applied since the log began"/>
    <field name="topologyVersion" id="6" type="int64" description="Topology version"/>
    <field name="nodeMapVersion" id="7" type="int64" description="Node map version"/>
    <field name="capacityBytes" id="8" type="uint64" description="Valid capacity of the CAPACITY tier, bytes"/>
    <field name="capacityAllocated" id="9" type="uint64" description="Allocated in that tier, bytes"/>
    <field name="performanceBytes" id="10" type="uint64" description="Valid capacity of the PERFORMANCE tier, bytes"/>
    <field name="performanceAllocated" id="11" type="uint64" description="Allocated in that tier, bytes"/>
    <field name="nodes" id="12" type="uint32" description="Nodes"/>
    <field name="chunks" id="13" type="uint32" description="Chunks"/>
    <field name="healthy" id="14" type="uint32" description="of these HEALTHY or WARNING"/>
    <field name="eligible" id="15" type="uint32" description="of these ready for new segments"/>
    <field name="disconnected" id="16" type="uint32" description="DISCONNECTED chunks"/>
    <field name="lost" id="17" type="uint32" description="LOST chunks"/>
    <field name="isolated" id="18" type="uint32" description="Isolated chunks"/>
    <field name="removing" id="19" type="uint32" description="REMOVING chunks"/>
    <field name="ems" id="20" type="uint32" description="Extent managers"/>
    <field name="pools" id="21" type="uint32" description="Pools"/>
    <field name="zones" id="22" type="uint32" description="Zones"/>
    <field name="racks" id="23" type="uint32" description="Racks"/>
    <field name="topologyStable" id="24" type="BooleanType" description="Unchanged for the configured time"/>
    <field name="level" id="25" type="uint16" presence="optional" sinceVersion="2" description="Active feature level"/>
    <field name="newestLevel" id="26" type="uint16" presence="optional" sinceVersion="2" description="Newest feature level that the responding server supports"/>
    <field name="levelHeldBy" id="27" type="uint64" presence="optional" sinceVersion="2" description="Members that have not agreed to the newest level: one bit each, in order of member id from the lowest bit. A standalone server uses the highest bit"/>
    <field name="reportsOwed" id="28" type="uint32" presence="optional" sinceVersion="2" description="Extent managers that have not reported since the state was started afresh. Nothing is placed until they do"/>
    <field name="enabledCapabilities" id="29" type="uint64" presence="optional" sinceVersion="2" description="Bits of the capabilities of chunks that are enabled"/>
    <field name="heldCapabilities" id="30" type="uint64" presence="optional" sinceVersion="2" description="Bits of those that an operator holds back"/>
    <field name="enabledEmCapabilities" id="31" type="uint64" presence="optional" sinceVersion="2" description="Bits of the capabilities of extent managers that are enabled"/>
    <field name="heldEmCapabilities" id="32" type="uint64" presence="optional" sinceVersion="2" description="Bits of those that an operator holds back"/>
    <field name="poorNodes" id="33" type="uint32" presence="optional" sinceVersion="2" description="Nodes with a degraded network that are too many to isolate, which indicates a fault of the network itself"/>
    <field name="nodesBehindUplinks" id="34" type="uint32" presence="optional" sinceVersion="2" description="Nodes in racks with good internal connectivity but poor connectivity from outside"/>
    <field name="repositions" id="35" type="uint32" presence="optional" sinceVersion="2" description="Repositions that hold slots"/>
    <field name="repositionMs" id="36" type="uint32" presence="optional" sinceVersion="2" description="Average duration of a reposition, milliseconds; 0: unknown"/>
    <field name="withoutSmart" id="60" type="uint32" presence="optional" sinceVersion="9" description="Responsive chunks that name their disk but report no SMART data. Null: none"/>
  </sbe:message>

  <sbe:message name="StateHashReply" id="256" description="Reply to StateHashQuery">
    <field name="header" id="1" type="ReplyHeader" description="Correlation, result, position"/>
    <field name="hash" id="2" type="uint64" description="Hash over all tables"/>
  </sbe:message>

  <sbe:message name="ConfigReply" id="257" description="Reply to ConfigQuery">
    <field name="header" id="1" type="ReplyHeader" description="Correlation, result, position"/>
    <group name="rows" id="2" dimensionType="groupSizeEncoding" description="One entry per key">
      <field name="value" id="3" type="int64" description="Current value"/>
      <field name="minimum" id="4" type="int64" description="Smallest value allowed"/>
      <field name="maximum" id="5" type="int64" description="Largest value allowed"/>
      <field name="key" id="6" type="ConfigKey" description="Key"/>
      <field name="changed" id="7" type="BooleanType" description="The setting was set, even to its default. Below feature level 9: it differs from the default"/>
    </group>
  </sbe:message>

  <sbe:message name="LayoutsReply" id="281" sinceVersion="8" description="Reply to LayoutsQuery">
    <field name="header" id="1" type="ReplyHeader" description="Correlation, result, position"/>
    <field name="next" id="2" type="uint32" description="Send as after to get the next page; 0: this is the last page"/>
    <group name="rows" id="3" dimensionType="groupSizeEncoding" description="One entry per pool, tier and width in use">
      <field name="pool" id="4" type="uint32" description="Pool id"/>
      <field name="tier" id="5" type="Tier" description="Tier"/>
      <field name="width" id="6" type="uint8" description="Segments of an extent"/>
      <field name="tolerance" id="7" type="uint8" description="How many of them may be lost"/>
      <field name="known" id="8" type="BooleanType" description="FALSE: the tolerance is assumed, because no such extent was granted since feature level 8"/>
      <field name="newBytes" id="9" type="int64" presence="optional" sinceVersion="9" description="Estimated space left for new extents of this layout, regardless of the licence, bytes"/>
    </group>
  </sbe:message>
  <sbe:message name="PoolConfigReply" id="280" sinceVersion="8" description="Reply to PoolConfigQuery">
    <field name="header" id="1" type="ReplyHeader" description="Correlation, result, position"/>
    <field name="next" id="2" type="uint32" description="Send as after to get the next page; 0: this is the last page"/>
    <group name="rows" id="3" dimensionType="groupSizeEncoding" description="One entry per override">
      <field name="value" id="4" type="int64" description="The pool's value"/>
      <field name="pool" id="5" type="uint32" description="Pool id"/>
      <field name="key" id="6" type="ConfigKey" description="Key"/>
      <field name="name" id="7" type="Name" description="Name of the pool"/>
    </group>
  </sbe:message>

  <sbe:message name="TopologyReply" id="258" description="Reply to TopologyQuery">
    <field name="header" id="1" type="ReplyHeader" description="Correlation, result, position"/>
    <field name="next" id="2" type="uint32" description="Send as after to get the next page; 0: this is the last page"/>
    <field name="topologyVersion" id="3" type="int64" description="Topology version"/>
    <group name="rows" id="4" dimensionType="groupSizeEncoding" description="One entry per domain">
      <field name="domain" id="5" type="uint32" description="Domain id"/>
      <field name="parent" id="6" type="uint32" description="Domain id of the parent; 0: the cluster"/>
      <field name="nodes" id="7" type="uint32" description="Nodes in the domain"/>
      <field name="level" id="8" type="DomainLevel" description="Level"/>
      <field name="name" id="9" type="Name" description="Name"/>
    </group>
  </sbe:message>

  <sbe:message name="LicenceReply" id="259" description="Reply to LicenceQuery">
    <field name="header" id="1" type="ReplyHeader" description="Correlation, result, position"/>
    <field name="maxRawBytes" id="2" type="uint64" description="Raw capacity, bytes; 0: unlimited"/>
    <field name="usedRawBytes" id="3" type="uint64" description="Raw capacity registered, bytes"/>
    <field name="expiry" id="4" type="int64" description="Expiry, milliseconds; 0: never"/>
    <field name="maxNodes" id="5" type="uint32" description="Nodes; 0: unlimited"/>
    <field name="maxChunks" id="6" type="uint32" description="Chunks; 0: unlimited"/>
    <field name="nodes" id="7" type="uint32" description="Nodes registered"/>
    <field name="chunks" id="8" type="uint32" description="Chunks registered"/>
  </sbe:message>

  <sbe:message name="LeaseOwnerReply" id="260" description="Reply to LeaseOwnerQuery">
    <field name="header" id="1" type="ReplyHeader" description="Correlation, result, position"/>
    <group name="ranked" id="2" dimensionType="groupSizeEncoding" description="Chunks, best first">
      <field name="chunk" id="3" type="uint32" description="Chunk id"/>
    </group>
  </sbe:message>

  <sbe:message name="RemovalReply" id="261" description="Reply to RemovalQuery">
    <field name="header" id="1" type="ReplyHeader" description="Correlation, result, position"/>
    <field name="bytes" id="2" type="uint64" description="Nominal bytes to move"/>
    <field name="segments" id="3" type="uint32" description="Segments to move"/>
    <field name="pendingBytes" id="4" type="uint64" description="Reserved there and not yet reported, bytes"/>
    <field name="freeElsewhere" id="5" type="uint64" description="Free bytes on other chunks of the pool"/>
    <field name="feasible" id="6" type="BooleanType" description="Everything fits elsewhere"/>
  </sbe:message>

  <sbe:message name="ReservationsReply" id="262" description="Reply to ReservationsQuery">
    <field name="header" id="1" type="ReplyHeader" description="Correlation, result, position"/>
    <group name="rows" id="2" dimensionType="groupSizeEncoding" description="One entry per space version">
      <field name="version" id="3" type="int64" description="Space version"/>
      <field name="since" id="4" type="int64" description="Time of its first reservation, milliseconds"/>
      <field name="bytes" id="5" type="uint64" description="Reserved for allocation, bytes"/>
      <field name="rxBytes" id="6" type="uint64" description="Reserved for reposition, bytes"/>
      <field name="segments" id="7" type="uint32" description="Segments reserved"/>
    </group>
  </sbe:message>

  <sbe:message name="HeadroomReply" id="263" description="Reply to HeadroomQuery">
    <field name="header" id="1" type="ReplyHeader" description="Correlation, result, position"/>
    <field name="next" id="2" type="uint32" description="Send as after to get the next page; 0: this is the last page"/>
    <field name="configured" id="3" type="FailureDomain" description="Failure domain for whose rebuild new data must leave space: the cluster's REBUILD_HEADROOM, which a pool may override"/>
    <group name="rows" id="4" dimensionType="groupSizeEncoding" description="One entry per pool and tier that has capacity">
      <field name="capacityBytes" id="5" type="uint64" description="Valid capacity, bytes"/>
      <field name="allocatedBytes" id="6" type="uint64" description="Allocated, bytes"/>
      <field name="roomBytes" id="7" type="uint64" description="Space left for rebuilds and temporary replicas on the chunks that accept segments, bytes"/>
      <field name="keptBytes" id="8" type="uint64" description="Space that new data leaves free for a rebuild, bytes; 0: none"/>
      <field name="newBytes" id="9" type="uint64" description="Space left for the most demanding layout in use that has enough nodes, within the headroom and the limit of each chunk, bytes"/>
      <field name="pool" id="10" type="uint32" description="Pool id"/>
      <field name="chunks" id="11" type="uint32" description="Chunks that accept segments"/>
      <field name="nodes" id="12" type="uint32" description="Nodes with such a chunk"/>
      <field name="bricks" id="13" type="uint32" description="Bricks with such a chunk, a node without one counted as one"/>
      <field name="racks" id="14" type="uint32" description="Racks with such a chunk"/>
      <field name="zones" id="15" type="uint32" description="Zones with such a chunk"/>
      <field name="losableChunks" id="16" type="uint32" description="How many chunks, whichever they are, can fail one after another with enough space left to rebuild all data of the pool"/>
      <field name="losableNodes" id="17" type="uint32" description="Like losableChunks, for nodes"/>
      <field name="losableBricks" id="18" type="uint32" description="Like losableChunks, for bricks"/>
      <field name="losableRacks" id="19" type="uint32" description="Like losableChunks, for racks"/>
      <field name="losableZones" id="20" type="uint32" description="Like losableChunks, for zones"/>
      <field name="tier" id="21" type="Tier" description="Tier"/>
      <field name="kept" id="22" type="FailureDomain" description="Failure domain for which space is reserved; NONE: no space is reserved"/>
      <field name="name" id="23" type="Name" description="Name of the pool"/>
      <field name="extentsOfTwo" id="24" type="uint64" presence="optional" sinceVersion="2" description="Extents of two replicas that still fit, within the headroom"/>
      <field name="extentsOfThree" id="25" type="uint64" presence="optional" sinceVersion="2" description="Extents of three replicas that still fit, within the headroom"/>
      <field name="strandedBytes" id="26" type="uint64" presence="optional" sinceVersion="2" description="Free space that the widest extents cannot use, because other nodes lack matching space, bytes"/>
      <field name="strandedThere" id="27" type="uint64" presence="optional" sinceVersion="2" description="Stranded space on strandedNode, bytes"/>
      <field name="missingBytes" id="28" type="uint64" presence="optional" sinceVersion="2" description="Additional space on other nodes that would make the stranded space usable, bytes"/>
      <field name="strandedNode" id="29" type="uint32" presence="optional" sinceVersion="2" description="The node with the most stranded space; 0: none"/>
      <field name="lossHeldBytes" id="30" type="uint64" presence="optional" sinceVersion="3" description="Data in the domain whose loss would be the worst, bytes"/>
      <field name="lossRebuiltBytes" id="31" type="uint64" presence="optional" sinceVersion="3" description="Estimated part of lossHeldBytes that could be rebuilt elsewhere, bytes"/>
      <field name="lossMissingBytes" id="32" type="uint64" presence="optional" sinceVersion="3" description="Estimated additional space that other nodes need to rebuild all of lossHeldBytes, bytes"/>
      <field name="lossChunk" id="33" type="uint32" presence="optional" sinceVersion="3" description="Id of a chunk in that domain; 0: no chunk holds anything"/>
      <field name="lossDomain" id="34" type="FailureDomain" presence="optional" sinceVersion="3" description="Level of that domain: as configured, or CHUNK if NONE is configured"/>
      <field name="widest" id="35" type="uint8" presence="optional" sinceVersion="3" description="Segments of the widest extent; 0: none is known"/>
      <field name="widths" id="36" type="uint64" presence="optional" sinceVersion="3" description="Widths of the extents in use: bit w stands for extents of w segments; 0: none is known, as below feature level 3"/>
      <field name="thinLimit" id="37" type="ThinLimit" presence="optional" sinceVersion="7" description="What restricts thin data most. If NONE, the other thin fields are 0"/>
      <field name="thinLimitPpm" id="38" type="uint64" presence="optional" sinceVersion="7" description="Value of that setting"/>
      <field name="thinUsedBytes" id="39" type="uint64" presence="optional" sinceVersion="7" description="Usage that counts towards thinLimit, bytes"/>
      <field name="thinUsableBytes" id="40" type="uint64" presence="optional" sinceVersion="7" description="Maximum usage, bytes; below thinUsedBytes if the limit is exceeded"/>
      <field name="thinNewBytes" id="41" type="uint64" presence="optional" sinceVersion="7" description="Space left for new thin data, regardless of the licence, bytes"/>
      <field name="poolConfigured" id="42" type="FailureDomain" presence="optional" sinceVersion="8" description="The REBUILD_HEADROOM that applies to this pool; absent: as configured for the cluster"/>
      <field name="survivalRule" id="43" type="SurvivalRule" presence="optional" sinceVersion="8" description="The pool's SURVIVE_LOSS_OF. If NONE, the next five fields are 0"/>
      <field name="survivalDomains" id="44" type="uint32" presence="optional" sinceVersion="8" description="Domains of that kind with a chunk that is not being removed"/>
      <field name="unprotectedWidths" id="45" type="uint64" presence="optional" sinceVersion="8" description="The widths in use whose new extents are refused whatever the free space, because they cannot meet the rule; bits as in widths"/>
      <field name="survivalStrandedBytes" id="46" type="uint64" presence="optional" sinceVersion="8" description="The part of strandedBytes that only the rule keeps from new data"/>
      <field name="fullDomainNode" id="47" type="uint32" presence="optional" sinceVersion="8" description="A node in the domain with the least free space; 0: the rule strands nothing"/>
      <field name="rebuildAllowanceBytes" id="48" type="uint64" presence="optional" sinceVersion="8" description="New data that the rebuild headroom alone would allow, at most capacityBytes"/>
    </group>
  </sbe:message>

  <sbe:message name="MemberListReply" id="264" description="Reply to MemberListQuery">
    <field name="header" id="1" type="ReplyHeader" description="Correlation, result, position"/>
    <field name="generation" id="2" type="int64" description="Generation of the list; 0: none was set"/>
    <group name="rows" id="3" dimensionType="groupSizeEncoding" description="One entry for each member; without a list: those that are configured">
      <field name="member" id="4" type="int32" description="Member id"/>
      <field name="host" id="5" type="Text128" description="Host to which the member's name is mapped; not given: the name is resolved as usual"/>
      <field name="endpoint" id="6" type="Text128" description="The member's name and port in the cluster's configuration; not given if the state is read outside its cluster"/>
    </group>
  </sbe:message>

  <sbe:message name="TroublesReply" id="265" sinceVersion="3" description="Reply to TroublesQuery. Not part of the state: after a restart, the server lists a problem once it is reported again">
    <field name="header" id="1" type="ReplyHeader" description="Correlation, result, position"/>
    <group name="rows" id="2" dimensionType="groupSizeEncoding" description="Up to 128 of the newest problems, followed by those of the responding server">
      <field name="expected" id="3" type="int64" description="A value whose meaning depends on the kind and the reason"/>
      <field name="found" id="4" type="int64" description="A value whose meaning depends on the kind and the reason"/>
      <field name="ip" id="5" type="IpAddress" description="Where a refused registration came from"/>
      <field name="subject" id="6" type="uint32" description="Id of the chunk, extent manager or node"/>
      <field name="port" id="7" type="uint16" description="Port of a refused registration"/>
      <field name="reason" id="8" type="Reason" description="Why it was refused"/>
      <field name="kind" id="9" type="TroubleKind" description="Kind of problem"/>
      <field name="text" id="10" type="Text128" description="The daemon's description of a missing disk, or the ids of some affected extents; see TroubleKind for other uses"/>
    </group>
  </sbe:message>

  <sbe:message name="RebalanceReply" id="266" sinceVersion="3" description="Reply to RebalanceQuery">
    <field name="header" id="1" type="ReplyHeader" description="Correlation, result, position"/>
    <field name="next" id="2" type="uint32" description="Send as after to get the next page; 0: this is the last page"/>
    <field name="plan" id="3" type="int64" description="Number of the newest plan"/>
    <field name="performanceLoadPpm" id="4" type="uint32" description="How full the PERFORMANCE tier is, parts per million"/>
    <field name="startMinute" id="5" type="uint16" description="First minute of the window"/>
    <field name="endMinute" id="6" type="uint16" description="End minute of the window, exclusive; equal to the start: 24 hours"/>
    <field name="offsetMinutes" id="7" type="int16" description="Offset of the window's times ahead of UTC, minutes"/>
    <field name="days" id="8" type="uint8" description="Days on which the window opens, one bit per day, with Monday as the lowest; 0: all"/>
    <field name="paused" id="9" type="BooleanType" description="An operator has paused balance"/>
    <field name="inWindow" id="10" type="BooleanType" description="The window is open now"/>
    <field name="migrate" id="11" type="MigrateStrategy" description="What to migrate first"/>
    <field name="drain" id="12" type="DrainMode" description="How aggressively to sink"/>
    <field name="elevate" id="13" type="BooleanType" description="Elevating is allowed"/>
    <group name="rows" id="14" dimensionType="groupSizeEncoding" description="One entry per pool and tier that has capacity">
      <field name="toMoveBytes" id="15" type="uint64" description="Data above target on the remaining chunks, which is the minimum that must move, bytes as stored"/>
      <field name="underWayBytes" id="16" type="uint64" description="Moves that were granted and are not yet reported, bytes as stored"/>
      <field name="movedBytes" id="17" type="uint64" description="Moved since the last start, bytes as stored"/>
      <field name="busiestBytes" id="18" type="uint64" description="What the busiest chunk has yet to read and write, bytes"/>
      <field name="runningMs" id="19" type="int64" description="How long balance has been running, milliseconds; 0: not started"/>
      <field name="idleMs" id="20" type="int64" description="For how long nothing has moved, milliseconds"/>
      <field name="soonestMs" id="21" type="int64" description="Lower estimate of the remaining time if nothing else changes, milliseconds"/>
      <field name="latestMs" id="22" type="int64" description="Upper estimate of the remaining time, milliseconds; 0: nothing is left, or no copy has been timed yet"/>
      <field name="pool" id="23" type="uint32" description="Pool id"/>
      <field name="fullestPpm" id="24" type="uint32" description="Fill of the fullest chunk that takes part, parts per million"/>
      <field name="emptiestPpm" id="25" type="uint32" description="Fill of the emptiest chunk that takes part, parts per million"/>
      <field name="fullestAfterPpm" id="26" type="uint32" description="Highest target, parts per million of its chunk"/>
      <field name="emptiestAfterPpm" id="27" type="uint32" description="Lowest target"/>
      <field name="offPpm" id="28" type="uint32" description="Largest deviation of a chunk from its target, parts per million of its capacity"/>
      <field name="boundChunks" id="29" type="uint32" description="Chunks in domains that must stay fuller or emptier than the others to preserve spread"/>
      <field name="leftOutChunks" id="30" type="uint32" description="Chunks that an operator has excluded from balance"/>
      <field name="tier" id="31" type="Tier" description="Tier"/>
      <field name="state" id="32" type="BalanceState" description="Whether balance is running, or why not"/>
    </group>
  </sbe:message>

  <sbe:message name="TargetsReply" id="267" sinceVersion="3" description="Reply to TargetsQuery">
    <field name="header" id="1" type="ReplyHeader" description="Correlation, result, position"/>
    <field name="next" id="2" type="uint32" description="Send as after to get the next page; 0: this is the last page"/>
    <group name="rows" id="3" dimensionType="groupSizeEncoding" description="One entry per chunk that has the tier">
      <field name="capacityBytes" id="4" type="uint64" description="Valid capacity"/>
      <field name="loadBytes" id="5" type="uint64" description="Bytes on the chunk once all running moves complete; thin data as stored"/>
      <field name="targetBytes" id="6" type="uint64" description="Bytes that the chunk should hold"/>
      <field name="chunk" id="7" type="uint32" description="Chunk id"/>
      <field name="refusals" id="8" type="uint32" description="Moves off the chunk that were refused, other than for lack of a slot, since balance or its removal began"/>
      <field name="refusedReason" id="9" type="Reason" description="Reason for the last refusal"/>
      <field name="refusedResult" id="10" type="ResultCode" description="Result code of the last refusal; OK: there was none"/>
      <field name="role" id="11" type="BalanceRole" description="The chunk's role in the balance plan"/>
    </group>
  </sbe:message>

  <sbe:message name="DrainReply" id="268" sinceVersion="3" description="Reply to DrainQuery">
    <field name="header" id="1" type="ReplyHeader" description="Correlation, result, position"/>
    <field name="next" id="2" type="uint32" description="Send as after to get the next page; 0: this is the last page"/>
    <group name="rows" id="3" dimensionType="groupSizeEncoding" description="One entry per pool and tier in which the set has capacity or data">
      <field name="leftBytes" id="4" type="uint64" description="Nominal bytes that extent managers have reported on the set"/>
      <field name="startBytes" id="5" type="uint64" description="Nominal bytes on the set when its removal began; a chunk that is not REMOVING counts with its current bytes"/>
      <field name="storedBytes" id="6" type="uint64" description="Bytes left on the set, with thin data as stored"/>
      <field name="segments" id="7" type="uint64" description="Segments that are left"/>
      <field name="missingBytes" id="8" type="uint64" description="Space that the remaining chunks lack, if filled to the limit for rebuilds and with at most one segment of an extent per node"/>
      <field name="roomAfterBytes" id="9" type="uint64" description="Space for rebuilds and temporary replicas on the remaining chunks after the drain"/>
      <field name="busiestBytes" id="12" type="uint64" description="What the busiest chunk has yet to read and write, bytes"/>
      <field name="runningMs" id="13" type="int64" description="How long balance has been running, milliseconds; 0: not started"/>
      <field name="idleMs" id="14" type="int64" description="For how long nothing has moved, milliseconds"/>
      <field name="soonestMs" id="15" type="int64" description="Lower estimate of the remaining time if nothing else changes, milliseconds"/>
      <field name="latestMs" id="16" type="int64" description="Upper estimate of the remaining time, milliseconds; 0: nothing is left, or no copy has been timed yet"/>
      <field name="pool" id="17" type="uint32" description="Pool id"/>
      <field name="places" id="18" type="uint32" description="Nodes that accept segments after the drain; chunks, with MIN_SPREAD = CHUNK"/>
      <field name="racks" id="19" type="uint32" description="Racks that accept segments after the drain"/>
      <field name="zones" id="20" type="uint32" description="Zones that accept segments after the drain"/>
      <field name="losableChunks" id="21" type="uint32" description="How many chunks, whichever they are, can fail one after another and be rebuilt after the drain"/>
      <field name="losableNodes" id="22" type="uint32" description="Like losableChunks, for nodes"/>
      <field name="losableRacks" id="23" type="uint32" description="Like losableChunks, for racks"/>
      <field name="losableZones" id="24" type="uint32" description="Like losableChunks, for zones"/>
      <field name="fullestAfterPpm" id="25" type="uint32" description="Highest target of a chunk that stays, parts per million"/>
      <field name="widest" id="26" type="uint8" description="Segments of the widest extent; 0: none is known"/>
      <field name="tier" id="28" type="Tier" description="Tier"/>
      <field name="feasible" id="29" type="BooleanType" description="From feature level 4: feasibility is YES. Below it: no space is missing, and places is at least the width of the widest extent"/>
      <field name="lessSpread" id="30" type="BooleanType" description="Extents will be in fewer zones or racks than now: too few remain, or (from level 4) those that remain lack the free space"/>
      <field name="spreadMissingBytes" id="31" type="uint64" presence="optional" sinceVersion="4" description="Estimate of the free space that the set's zones or racks lack to keep the spread, bytes as stored; 0: none, too few of them remain, or the drain is not feasible"/>
      <field name="feasibility" id="32" type="Feasibility" presence="optional" sinceVersion="4" description="Distinguishes a drain that cannot complete from one that might; below level 4 never NOT_KNOWN"/>
      <field name="fitsBySums" id="33" type="BooleanType" presence="optional" sinceVersion="4" description="The meaning of feasible at feature level 3: the total space suffices, rebuilds included, although the last segments may find no destination"/>
      <field name="fullestAtMostPpm" id="34" type="uint32" presence="optional" sinceVersion="5" description="Upper bound on the fill of a chunk after the drain, rebuilds and balance, parts per million; null: not known"/>
      <field name="survivalRule" id="35" type="SurvivalRule" presence="optional" sinceVersion="8" description="The pool's SURVIVE_LOSS_OF if it is why feasibility is not YES; otherwise NONE, and the next two fields are 0"/>
      <field name="lackingDomainNode" id="36" type="uint32" presence="optional" sinceVersion="8" description="A node in the domain that most needs free space or nodes"/>
      <field name="unprotectedWidth" id="37" type="uint8" presence="optional" sinceVersion="8" description="A width in use for which too few domains or nodes remain; 0: only space is lacking"/>
    </group>
  </sbe:message>
  <sbe:message name="DisksReply" id="269" sinceVersion="3" description="Reply to DisksQuery">
    <field name="header" id="1" type="ReplyHeader" description="Correlation, result, position"/>
    <field name="next" id="2" type="uint32" description="Send as after to get the next page; 0: this is the last page"/>
    <group name="rows" id="3" dimensionType="groupSizeEncoding" description="One entry for each chunk that reports anything">
      <field name="chunk" id="4" type="uint32" description="Chunk id"/>
      <field name="peersLatencyMicros" id="5" type="uint32" description="Geometric mean latency of comparable disks that are at least as busy, microseconds; 0: too few to compare with"/>
      <field name="diskLatencyMicros" id="6" type="uint32" description="Median time of a small read that bypasses the page cache, microseconds; 0: not measured"/>
      <field name="diskModel" id="7" type="uint32" description="An arbitrary number shared by disks with comparable latencies: the same model, measured the same way"/>
      <field name="diskMediaErrors" id="8" type="uint32" description="Media errors over the disk's lifetime"/>
      <field name="linkMegabits" id="9" type="uint32" description="Speed of its node's link, Mb/s; 0: not known"/>
      <field name="linkBestMegabits" id="10" type="uint32" description="The highest speed that this link has had, Mb/s"/>
      <field name="diskKelvin" id="11" type="uint16" description="Temperature of the disk; 0: not known"/>
      <field name="diskWarnings" id="12" type="uint8" description="NVMe critical warning bits: 1 spare low, 2 temperature, 4 reliability degraded (also a failed ATA health check), 8 read-only, 16 power-loss protection failed. Additional bits: 64 the value 4 comes from ATA, 128 reads or writes fail"/>
      <field name="diskSpareUsedPercent" id="13" type="uint8" description="100 minus the percentage of spare capacity that is left"/>
      <field name="diskWearPercent" id="14" type="uint8" description="Share of the rated endurance that is used; may exceed 100"/>
      <field name="diskName" id="15" type="DeviceName" description="Device name on the node, such as nvme3n1"/>
      <field name="score" id="16" type="uint8" description="Effective health score, 0 to 100: the percentage of the chunk's capacity that is used as its weight; at 0 its data is moved away"/>
      <field name="deservedScore" id="17" type="uint8" description="The score without the limit of DISK_HEALTH_SHARE_PPM"/>
      <field name="ailment" id="18" type="Ailment" description="Why deservedScore is below 100"/>
      <field name="diskExtendedWarnings" id="19" type="uint8" presence="optional" sinceVersion="5" description="NVMe critical warning bits whose values mean something else in diskWarnings: 64 indeterminate personality state, 128 reserved by NVMe. Null: none"/>
      <field name="fileSystem" id="20" type="int64" presence="optional" sinceVersion="9" description="Equal for the chunks on one file system. Null: no other chunk is known to be on it"/>
      <field name="withheldBytes" id="21" type="uint64" presence="optional" sinceVersion="9" description="Capacity that the chunk offers but that does not count, because other chunks offer the same space, bytes. Null: none"/>
    </group>
  </sbe:message>

  <sbe:message name="SpreadReply" id="270" sinceVersion="4" description="Reply to SpreadQuery">
    <field name="header" id="1" type="ReplyHeader" description="Correlation, result, position"/>
    <field name="next" id="2" type="uint32" description="Send as after to get the next page; 0: this is the last page"/>
    <group name="rows" id="3" dimensionType="groupSizeEncoding" description="One entry per pool and tier that has capacity or data: the sums of the current reports">
      <field name="ageMs" id="4" type="int64" description="Age of the oldest of these reports, milliseconds"/>
      <field name="pool" id="5" type="uint32" description="Pool id"/>
      <field name="chunks" id="6" type="Survival" description="Extents by how many chunk failures they survive. Only segments that are current and reachable count"/>
      <field name="nodes" id="7" type="Survival" description="Extents by how many node failures they survive"/>
      <field name="bricks" id="8" type="Survival" description="Extents by how many brick failures they survive; a node without a brick counts as one"/>
      <field name="racks" id="9" type="Survival" description="Extents by how many rack failures they survive"/>
      <field name="zones" id="10" type="Survival" description="Extents by how many zone failures they survive"/>
      <field name="unreadable" id="11" type="uint32" description="Extents with too few current, reachable segments to be read; they also count as surviving no failure"/>
      <field name="degraded" id="12" type="uint32" description="Extents with a segment that is stale or unreachable"/>
      <field name="movesWaiting" id="13" type="uint32" description="Extents that are waiting for a move to improve their spread"/>
      <field name="movesRefused" id="14" type="uint32" description="Extents that a move would spread better, and whose last move was refused or failed"/>
      <field name="movesDone" id="15" type="uint32" description="Segments moved for spread since the present repair began"/>
      <field name="rebuilds" id="16" type="uint32" description="Segments whose rebuild is running or queued"/>
      <field name="tier" id="17" type="Tier" description="Tier"/>
      <field name="known" id="18" type="BooleanType" description="Every extent manager with data there has a current report. Otherwise other extents may survive less"/>
      <field name="repair" id="19" type="BalanceState" description="Whether poor spread is being repaired, or why not. EVEN: no report counts any; BLOCKED: all moves were refused"/>
      <field name="local" id="20" type="uint32" description="Replicated extents of attached volumes with a replica on the volume's node"/>
      <field name="remote" id="21" type="uint32" description="Replicated extents of attached volumes without a replica on the volume's node"/>
      <field name="localityWaiting" id="22" type="uint32" description="Remote extents that are waiting for a move to the volume's node"/>
      <field name="localityRefused" id="23" type="uint32" description="Remote extents whose last move to the volume's node was refused or failed"/>
      <field name="sinkBytes" id="24" type="uint64" description="PERFORMANCE only: nominal bytes of all segments of the extents that are due to sink"/>
      <field name="sinksRefused" id="25" type="uint32" description="PERFORMANCE only: extents that are due to sink, and whose last reservation for that was refused"/>
      <field name="pinsRefused" id="26" type="uint32" description="PERFORMANCE only: extents that should be pinned, and whose last reservation for that was refused"/>
      <field name="locality" id="27" type="BalanceState" description="Whether replicas are being moved to their volumes' nodes, or why not. EVEN: no report counts any that wait or were refused; BLOCKED: all moves were refused"/>
      <field name="survivalRule" id="28" type="SurvivalRule" presence="optional" sinceVersion="8" description="SURVIVE_LOSS_OF in this pool"/>
      <field name="ruleUnmet" id="29" type="uint32" presence="optional" sinceVersion="8" description="Extents that are known not to meet that rule, by where their current segments are"/>
      <field name="ruleUnknown" id="30" type="uint32" presence="optional" sinceVersion="8" description="Further extents that may not meet it, because they may be degraded and their extent manager does not count ruleUnmet"/>
      <field name="unlocatedNodes" id="31" type="uint32" presence="optional" sinceVersion="9" description="Nodes with data here whose zone or rack is not known. If there are any, all extents count as surviving no rack or zone failure"/>
    </group>
  </sbe:message>

  <sbe:message name="StopLockReply" id="271" sinceVersion="4" description="Reply to StopLockQuery">
    <field name="header" id="1" type="ReplyHeader" description="Correlation, result, position"/>
    <field name="owner" id="2" type="int64" description="Owner of the lock; 0: it is free"/>
    <field name="leftMs" id="3" type="int64" description="Time until it expires, milliseconds"/>
    <field name="nodes" id="4" type="uint32" description="Nodes that it keeps in maintenance"/>
    <field name="holder" id="5" type="Name" description="Who took the lock"/>
  </sbe:message>
  <sbe:message name="MemberStatusReply" id="272" sinceVersion="5" description="Reply to MemberStatusQuery. Not part of the state">
    <field name="header" id="1" type="ReplyHeader" description="Correlation, result, position"/>
    <group name="rows" id="2" dimensionType="groupSizeEncoding" description="One entry for each member that has reported in the last 3 s; none for a standalone server">
      <field name="logPosition" id="3" type="int64" description="Position up to which it has applied the replicated log"/>
      <field name="lagBytes" id="4" type="int64" description="Bytes of log that another member had applied before this report, and this one had not"/>
      <field name="lagMs" id="5" type="int64" description="For how long, at least, the oldest of these bytes had been applied elsewhere"/>
      <field name="freeBytes" id="6" type="int64" description="Free space on the disk of its data directory"/>
      <field name="minFreeBytes" id="7" type="int64" description="Its journal.min-free-bytes: with less free space, the disk is nearly full"/>
      <field name="flushMicros" id="8" type="int64" description="Duration of its last test flush, or the age of an unfinished one if that is longer, microseconds"/>
      <field name="certificateExpiryMs" id="9" type="int64" description="Expiry of its TLS certificate, ms since 1970; 0: it has no TLS listener"/>
      <field name="possibleLossMs" id="10" type="int64" description="When the cluster restarted although a majority may have lost log entries, ms since 1970; 0: not in the last 24 hours"/>
      <field name="member" id="11" type="int32" description="Member id"/>
      <field name="joined" id="12" type="BooleanType" description="Whether the member is leader or follower; false during an election or a leadership transfer"/>
      <field name="diskSlow" id="13" type="BooleanType" description="Whether its flushes have been slow for several seconds"/>
      <field name="certificateLacksName" id="14" type="BooleanType" description="Whether its certificate is not valid for its host name"/>
      <field name="encrypted" id="15" type="BooleanType" description="Whether it exchanges only encrypted datagrams with the other members"/>
    </group>
  </sbe:message>
  <sbe:message name="RevocationsReply" id="273" sinceVersion="5" description="Reply to RevocationsQuery">
    <field name="header" id="1" type="ReplyHeader" description="Correlation, result, position"/>
    <field name="next" id="2" type="uint32" description="Send as after to get the next page; 0: this is the last page"/>
    <group name="rows" id="3" dimensionType="groupSizeEncoding" description="One entry per revocation">
      <field name="revokedAtMs" id="4" type="int64" description="Log time of the revocation"/>
      <field name="subject" id="5" type="Name" description="The name or key"/>
      <field name="kind" id="6" type="RevocationKind" description="What the subject is"/>
    </group>
  </sbe:message>
  <sbe:message name="ClientsReply" id="274" sinceVersion="5" description="Reply to ClientsQuery. Not part of the state">
    <field name="header" id="1" type="ReplyHeader" description="Correlation, result, position"/>
    <field name="next" id="2" type="uint32" description="Send as after to get the next page; 0: this is the last page"/>
    <group name="rows" id="3" dimensionType="groupSizeEncoding" description="One entry per credential, role and address">
      <field name="expiryMs" id="4" type="int64" description="When its certificate expires, ms since 1970; 0: it has none"/>
      <field name="idleMs" id="5" type="int64" description="Time since it was last seen connected"/>
      <field name="name" id="6" type="Name" description="Common name of its certificate"/>
      <field name="key" id="7" type="Name" description="SHA-256 of its certificate's public key, hexadecimal"/>
      <field name="address" id="8" type="Name" description="Its IP address; not given for IPC, and for Aeron in a cluster"/>
      <field name="role" id="9" type="Role" description="Its role"/>
      <field name="credential" id="10" type="CredentialKind" description="How it authenticated"/>
    </group>
  </sbe:message>
  <sbe:message name="PlacementCheckReply" id="278" sinceVersion="5" description="Reply to PlacementCheckQuery">
    <field name="header" id="1" type="ReplyHeader" description="Correlation, result, position"/>
    <group name="rejected" id="2" dimensionType="groupSizeEncoding" description="The placements to release, in ascending order">
      <field name="placement" id="3" type="uint16" description="Index of a placement in the query, from 0"/>
    </group>
  </sbe:message>

  <sbe:message name="AuditReply" id="285" sinceVersion="5" description="Reply to AuditQuery">
    <field name="header" id="1" type="ReplyHeader" description="Correlation, result, position"/>
    <field name="next" id="2" type="uint64" description="Value of after for the next page; 0: this is the last"/>
    <field name="changesSinceMs" id="3" type="int64" description="The trail has every change after this time"/>
    <field name="refusalsSinceMs" id="4" type="int64" description="The trail has every recorded refusal after this time"/>
    <group name="rows" id="5" dimensionType="groupSizeEncoding" description="One entry for each command, oldest first">
      <field name="position" id="6" type="int64" description="Log position after the command"/>
      <field name="timeMs" id="7" type="int64" description="Time of the command, milliseconds of the log's clock"/>
      <field name="reason" id="8" type="Reason" description="The reason for a refusal"/>
      <field name="role" id="9" type="Role" description="Role of the client"/>
      <field name="name" id="10" type="Name" description="Name in the client's certificate; not given: it used none"/>
      <field name="address" id="11" type="Name" description="IP address of the client, or ipc for shared memory; not given: unknown"/>
      <field name="command" id="12" type="Name" description="Name of the message"/>
      <field name="result" id="13" type="Name" description="A result code, or REQUESTED for a leadership transfer, whose result is not replicated"/>
      <field name="details" id="14" type="Text512" description="The command's fields, for people; ends in ... if it was cut"/>
    </group>
  </sbe:message>

  <sbe:message name="PrefetchReply" id="279" sinceVersion="4" description="Reply to PrefetchQuery">
    <field name="header" id="1" type="ReplyHeader" description="Correlation, result, position"/>
    <field name="extents" id="2" type="uint64" description="Refill the stock up to this many, and release what exceeds it by half. 0: the pool is nearly full, a request is waiting for the space, or no such extent can be placed"/>
    <field name="fingerprint" id="3" type="uint32" presence="optional" sinceVersion="5" description="Hash of the conditions that decide a PlacementCheckQuery for this kind: check the stock again when it changes. 0 or absent: no check is available"/>
  </sbe:message>

  <!-- Events: pushed to the affected sessions -->

  <sbe:message name="TopologyChanged" id="300" description="The topology has changed; fetch it again">
    <field name="position" id="1" type="int64" description="Log position of the cause, bytes"/>
    <field name="topologyVersion" id="2" type="int64" description="Topology version"/>
    <field name="nodeMapVersion" id="3" type="int64" description="Node map version"/>
  </sbe:message>

  <sbe:message name="ReportWanted" id="301" description="To an extent manager: send a full report at once">
    <field name="position" id="1" type="int64" description="Log position of the cause, bytes"/>
    <field name="em" id="2" type="uint32" description="Extent manager id"/>
  </sbe:message>

  <sbe:message name="SlotsFreed" id="302" description="To an extent manager that waits: slots are free">
    <field name="position" id="1" type="int64" description="Log position of the cause, bytes"/>
    <field name="grant" id="2" type="int64" description="Number of this grant"/>
    <field name="chunk" id="3" type="uint32" description="Chunk id; 0: the whole cluster"/>
    <field name="allowed" id="4" type="uint16" description="Commands that the extent manager may now run"/>
    <field name="kind" id="5" type="CommandKind" description="Kind"/>
  </sbe:message>

  <sbe:message name="ModeChanged" id="303" description="To extent managers: modes of migrate, drain and elevate changed">
    <field name="position" id="1" type="int64" description="Log position of the cause, bytes"/>
    <field name="migrate" id="2" type="MigrateStrategy" description="What to migrate"/>
    <field name="drain" id="3" type="DrainMode" description="How aggressively to sink"/>
    <field name="elevate" id="4" type="BooleanType" description="Elevating is allowed"/>
    <field name="capacityLoadPpm" id="5" type="uint32" presence="optional" sinceVersion="3" description="How full the CAPACITY tier is, which decides migrate, parts per million"/>
    <field name="performanceLoadPpm" id="6" type="uint32" presence="optional" sinceVersion="3" description="How full the PERFORMANCE tier is, which decides drain and elevate, parts per million"/>
    <field name="modesVersion" id="7" type="int64" sinceVersion="4" description="As in EmHeartbeatReply"/>
  </sbe:message>

  <sbe:message name="ChunkStateChanged" id="304" description="State of a chunk changed">
    <field name="position" id="1" type="int64" description="Log position of the cause, bytes"/>
    <field name="chunk" id="2" type="uint32" description="Chunk id"/>
    <field name="health" id="3" type="Health" description="Health"/>
    <field name="adminState" id="4" type="AdminState" description="Admin state"/>
    <field name="isolation" id="5" type="Isolation" description="Isolation"/>
  </sbe:message>

  <sbe:message name="CapabilityEnabled" id="305" description="A capability is enabled now">
    <field name="position" id="1" type="int64" description="Log position of the cause, bytes"/>
    <field name="capabilities" id="2" type="uint64" description="Bits of all enabled capabilities"/>
  </sbe:message>

  <sbe:message name="LeaseOwnerHint" id="306" description="A chunk should give up its leases, or may take leases">
    <field name="position" id="1" type="int64" description="Log position of the cause, bytes"/>
    <field name="chunk" id="2" type="uint32" description="Chunk id"/>
    <field name="preferred" id="3" type="uint32" description="Chunk to take over; 0: any; the chunk itself: it may take leases again"/>
  </sbe:message>

  <sbe:message name="SafetyChanged" id="307" sinceVersion="4" description="To extent managers: list the chunks, count and send ReportSpread again. The topology, the reachable chunks or a stop check has changed">
    <field name="position" id="1" type="int64" description="Log position of the cause, bytes"/>
    <field name="safetyVersion" id="2" type="int64" description="Rises with each such change"/>
  </sbe:message>

  <sbe:message name="ChunkCapabilitiesEnabled" id="308" sinceVersion="4" description="To extent managers: a capability of chunks is now enabled">
    <field name="position" id="1" type="int64" description="Log position of the cause, bytes"/>
    <field name="capabilities" id="2" type="uint64" description="Bits of all enabled capabilities of chunks"/>
  </sbe:message>

  <sbe:message name="MaintenanceChanged" id="309" sinceVersion="4" description="To the service manager and operators: the maintenance of a node has started, has ended, or has a new end time">
    <field name="position" id="1" type="int64" description="Log position of the cause, bytes"/>
    <field name="until" id="2" type="int64" description="End, milliseconds of the log's clock; 0: none"/>
    <field name="node" id="3" type="uint32" description="Node id"/>
    <field name="on" id="4" type="BooleanType" description="The node is in maintenance"/>
  </sbe:message>

  <sbe:message name="TopologyStable" id="310" sinceVersion="4" description="To the service manager and operators: the topology has been unchanged for TOPOLOGY_STABLE_MS">
    <field name="position" id="1" type="int64" description="Log position of the cause, bytes"/>
    <field name="topologyVersion" id="2" type="int64" description="Topology version"/>
    <field name="nodeMapVersion" id="3" type="int64" description="Node map version"/>
  </sbe:message>

  <!-- Log entries written by the server -->

  <sbe:message name="ClusterStart" id="400" description="First entry of a log: identity of the cluster and what its decisions depend on">
    <field name="clusterHigh" id="1" type="int64" description="High half of the cluster UUID"/>
    <field name="clusterLow" id="2" type="int64" description="Low half of the cluster UUID"/>
    <field name="seed" id="3" type="int64" description="Seed of the generator that varies placement"/>
  </sbe:message>

  <sbe:message name="Tick" id="401" description="Time passes; the time is that of the log entry">
    <field name="sequence" id="1" type="int64" description="Sequence number of the tick on this server"/>
  </sbe:message>

  <sbe:message name="SessionClosed" id="402" description="A session ended: its unfinished reports are discarded">
    <field name="sessionId" id="1" type="int64" description="Session"/>
  </sbe:message>

  <sbe:message name="StartAfresh" id="403" description="Restarts an existing cluster with an empty state. Nothing is placed until each listed extent manager has reported or been removed">
    <field name="firstNewChunk" id="3" type="uint32" description="First id for new chunks, above every id that the cluster has assigned; existing chunks keep their ids"/>
    <group name="ems" id="1" dimensionType="groupSizeEncoding" description="Extent managers that the cluster had">
      <field name="em" id="2" type="uint32" description="Extent manager"/>
    </group>
  </sbe:message>

  <sbe:message name="SessionPrincipal" id="404" description="The identity of a cluster session, as authenticated by the leader. It is logged with the opening of the session, never as a separate entry">
    <field name="clusterHigh" id="1" type="int64" description="High half of the cluster UUID of the leader"/>
    <field name="clusterLow" id="2" type="int64" description="Low half of the cluster UUID"/>
    <field name="seed" id="3" type="int64" description="Seed of the cluster, used if this is its first session"/>
    <field name="rulesHash" id="4" type="int64" description="Hash over the settings of the leader that decide what is refused; all members must have the same"/>
    <field name="sender" id="5" type="uint32" description="Id of the extent manager or chunk, 0 for the others"/>
    <field name="role" id="6" type="Role" description="The authenticated role"/>
    <field name="started" id="7" type="BooleanType" sinceVersion="2" description="Whether the leader had a state when the session was requested. If so, a member without one is missing the cluster's initial state"/>
    <field name="secretId" id="8" type="int64" sinceVersion="5" description="Hash of the secret that the client proved, so that any leader can close the session once that is removed"/>
    <field name="credential" id="9" type="CredentialKind" sinceVersion="5" description="How the client authenticated"/>
    <field name="name" id="10" type="Name" sinceVersion="5" description="Name in the certificate of a TLS client, for the audit trail"/>
    <field name="address" id="11" type="Name" sinceVersion="5" description="IP address of a TLS client, for the audit trail"/>
    <field name="limits" id="12" type="LimitValues" sinceVersion="6" description="If given in the first session of a cluster, it starts with these limits, at the level below"/>
    <field name="level" id="13" type="uint16" presence="optional" sinceVersion="7" description="Feature level at which a cluster starts with these limits; not sent: 6"/>
  </sbe:message>

  <sbe:message name="RaiseLevel" id="405" sinceVersion="2" description="Later log entries are processed at a higher feature level, or with other limits">
    <field name="release" id="1" type="uint32" description="First version that supports the level: major x 65,536 + minor"/>
    <field name="level" id="2" type="uint16" description="Feature level"/>
    <field name="limits" id="3" type="LimitValues" sinceVersion="6" description="Limits from here on, from feature level 6"/>
  </sbe:message>

  <sbe:message name="ChunksHeard" id="406" sinceVersion="2" description="Chunks that sent keepalives with no changes since the previous ChunksHeard entry">
    <group name="words" id="1" dimensionType="groupSizeEncoding" description="64 chunks per entry, in row order">
      <field name="chunks" id="2" type="uint64" description="One bit for each chunk that sent a keepalive, starting at the lowest bit"/>
    </group>
  </sbe:message>

  <sbe:message name="RaiseChunkIds" id="407" sinceVersion="3" description="The state was restored from an older copy. Chunks that joined after the copy keep their ids, and new chunks get different ones">
    <field name="firstNewChunk" id="1" type="uint32" description="First id for new chunks, above every id that the cluster has assigned"/>
  </sbe:message>

  <sbe:message name="ServerStart" id="408" sinceVersion="9" description="A server has started, or members have formed a cluster, with a state that may be older than the disks">
    <field name="firstNewChunk" id="1" type="uint32" description="Id of the next new chunk, above every id that the cluster has assigned. Unused if this state has assigned none"/>
  </sbe:message>

  <sbe:message name="AuditClient" id="420" sinceVersion="5" description="Identifies a session's client for the audit trail. Precedes its first audited command">
    <field name="sessionId" id="1" type="int64" description="The session"/>
    <field name="role" id="2" type="Role" description="The authenticated role"/>
    <field name="name" id="3" type="Name" description="Name in the client's certificate"/>
    <field name="address" id="4" type="Name" description="IP address of the client, or ipc"/>
  </sbe:message>

  <sbe:message name="AuditOutcome" id="421" sinceVersion="5" description="Adds a command that the server handled without the engine to the audit trail">
    <field name="sessionId" id="1" type="int64" description="The session that sent it"/>
    <field name="reason" id="2" type="Reason" description="The reason for a refusal"/>
    <field name="result" id="3" type="ResultCode" description="The refusal; OK: the command was passed to the leader"/>
    <group name="frame" id="4" dimensionType="groupSizeEncoding" description="The command, cut after 512 bytes">
      <field name="octet" id="5" type="uint8" description="One byte"/>
    </group>
  </sbe:message>

</sbe:messageSchema>
