package io.stowage.client;

import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.SurvivalRule;
import io.stowage.codecs.wire.TableVersions;
import java.time.Instant;
import java.util.Locale;

/**
 * Formats result codes as one-line messages that state the problem, the relevant numbers and the remedy. All Stowage
 * tools use these messages.
 */
public final class ResultText {
    private static final String[] BYTE_UNITS = {"B", "KiB", "MiB", "GiB", "TiB", "PiB", "EiB"};
    private static final int UNIT_STEP = 1024;
    private static final int MAX_SEGMENTS_PER_ROW = 1 << 28;

    private ResultText() {}

    /**
     * Returns the message for a reply's result.
     *
     * @param result the reply's result code.
     * @param reason the reply's reason.
     * @param expected the reply's {@code expected} value, whose meaning depends on the reason.
     * @param found the reply's {@code found} value, whose meaning depends on the reason.
     * @return one line, without the name of the result code and without a final full stop.
     */
    public static String of(final ResultCode result, final Reason reason, final long expected, final long found) {
        return reason == Reason.NONE || reason == Reason.NULL_VAL || reason == Reason.SBE_UNKNOWN
                ? ofResult(result)
                : ofReason(reason, expected, found);
    }

    /**
     * Formats a size with a binary unit.
     *
     * @param bytes the size in bytes.
     * @return a rounded size, such as {@code 1.5 TiB}.
     */
    public static String ofBytes(final long bytes) {
        double value = bytes;
        int unit = 0;
        while (Math.abs(value) >= UNIT_STEP && unit < BYTE_UNITS.length - 1) {
            value /= UNIT_STEP;
            unit++;
        }
        final String figure = unit == 0 || value == Math.rint(value)
                ? Long.toString(Math.round(value))
                : String.format(Locale.ROOT, value >= 100 ? "%.0f" : "%.1f", value);
        return figure + ' ' + BYTE_UNITS[unit];
    }

    /**
     * Formats a size that a message compares with {@code other}. Uses exact bytes if the two differ but would look
     * equal after rounding.
     */
    private static String size(final long bytes, final long other) {
        return bytes != other && ofBytes(bytes).equals(ofBytes(other))
                ? String.format(Locale.ROOT, "%,d bytes", bytes)
                : ofBytes(bytes);
    }

    /**
     * Returns the message for a refused extent table, with the command that accepts it.
     *
     * @param em the extent manager's id.
     * @param reason one of the {@code TABLE_} reasons.
     * @param expected the recorded table version; 0 for none.
     * @param found the version of the refused table.
     * @return one line, without a final full stop.
     */
    public static String ofRefusedTable(final int em, final Reason reason, final long expected, final long found) {
        return ofRefusedTable(Integer.toUnsignedString(em), reason, expected, found);
    }

    private static String ofRefusedTable(final String em, final Reason reason, final long expected, final long found) {
        final String name = TableVersions.format(found);
        final String problem = switch (reason) {
            case TABLE_FOREIGN -> "belongs to another extent manager";
            case TABLE_EMPTY -> "is empty, but the disks hold segments of this extent manager";
            case TABLE_UNVERIFIED -> "is empty, and the disks with this extent manager's data could not be listed";
            case TABLE_DIFFERENT -> "is unrelated to the recorded one";
            case TABLE_OUTDATED -> "is outdated";
            default -> "is refused";
        };
        return "extent table " + name + ' ' + problem
                + (expected == 0 ? " (no table is recorded)" : " (expected " + TableVersions.format(expected) + ')')
                + "; check the mount and start with the newest table. If that is lost, rebuild it from the disks."
                + " Only if you cannot, run 'stowage em accept-table " + em + ' ' + name
                + "': extents that were created or moved since this table was current may be lost";
    }

    private static String ofResult(final ResultCode result) {
        return switch (result) {
            case OK -> "done";
            case PARTIAL -> "the request was only partly granted; add space or request the rest later";
            case NO_SPACE -> "too few chunks have enough free space; ask for less or add space";
            case NO_DOMAIN -> "too few separate nodes or domains; add some, ask for fewer replicas or relax the spread";
            case NO_SLOT -> "no free command slot; wait for the event that announces a free slot";
            case NO_SOURCE -> "no healthy source segment is reachable; bring one of the extent's chunks back";
            case STALE_VERSION -> "the space version is older than the last report; use the current one";
            case FENCED -> "a newer incarnation has connected; stop this one, or restart it with a higher incarnation";
            case WRONG_CLUSTER -> "the command names another cluster and nothing was changed; check the cluster UUID";
            case NOT_READY -> "not every extent manager has reported yet; send a space report and try again";
            case NOT_LEADER -> "another member is the leader; the client reconnects automatically, try again";
            case NOT_AUTHORISED ->
                "this role is not permitted to send the command, or the server accepts remote clients only over TLS;"
                        + " use a session with a role that is, or a tls: channel";
            case MALFORMED -> "the command is malformed; correct it before you retry";
            case UNKNOWN_CHUNK -> "no such chunk; list the chunks, or register it first";
            case UNKNOWN_NODE -> "no such node; list the nodes, or register it first";
            case UNKNOWN_EM -> "no such extent manager; connect it first";
            case CONFLICT -> "the command conflicts with the current state; check the state and try again";
            case LICENCE_EXCEEDED -> "the licence does not cover it; extend the licence";
            case LEDGER_MISMATCH -> "the report is inconsistent with the server's state; send a full report";
            case CAPABILITY_MISSING -> "the software lacks an enabled capability; upgrade it";
            case BUSY -> "the server cannot accept the command now; try again later";
            case SBE_UNKNOWN -> "the server answered with a result that this build does not know; upgrade the client";
            case NULL_VAL -> "the request timed out, so the outcome is unknown; check the state, then try again";
        };
    }

    private static String ofReason(final Reason reason, final long expected, final long found) {
        return switch (reason) {
            case TRUNCATED ->
                "the message is truncated: " + (expected > 0 ? expected : "more") + " bytes expected, " + found
                        + " found; correct the sender";
            case UNKNOWN_TEMPLATE -> "no such command: template " + found + "; upgrade the server";
            case WRONG_SCHEMA ->
                "the message has schema " + found + ", not " + expected + "; check what is sent to this channel";
            case BAD_ENUM -> "an enumerated field has no value " + found + "; correct the sender";
            case TOO_MANY_ITEMS -> found + " entries exceed the limit of " + expected + "; split the command";
            case MOVE_UPHILL ->
                "every chunk that could take the segment is much fuller than its own; to empty a chunk, remove it";
            case MOVE_LOWERS_SPREAD ->
                "every possible destination would reduce the extent's spread; move another segment";
            case CLUSTER_WIDE_SETTING -> "the setting applies to the whole cluster, and no pool can override it";
            case IN_MEMORY -> "the chunk is on tmpfs, which a reboot erases; use a directory on a disk";
            case KEY_MISSING ->
                "a repetition of this command would reserve or release space twice; send an Idempotency-Key header,"
                        + " such as a UUID, and reuse it for retries";
            case KEY_REUSED -> "this Idempotency-Key came with another request before; give each request a new one";
            case ALREADY_APPLIED ->
                "the command with this Idempotency-Key has taken effect, and its response is no longer stored;"
                        + " the next report releases what it has reserved";
            case SURVIVAL_DOMAIN_FULL -> ofFullDomain(expected, found);
            case SURVIVAL_IMPOSSIBLE ->
                survivalRule(expected) + ", but the pool has too few " + domainOf(expected)
                        + "s for that, or the extent too little redundancy; add " + domainOf(expected)
                        + "s, ask for more redundancy, or lower the rule";
            case SPREAD_AWAITED ->
                "the chunks that would preserve the extent's spread are in maintenance, unresponsive or"
                        + " starting; try again later";
            case SIBLINGS_IN_THE_WAY ->
                "the underfilled chunks share a failure domain with other segments of the extent; move"
                        + " another segment";
            case NOTHING_TO_BALANCE ->
                "enough data has been moved off the chunk, or balance is paused; wait for the next plan";
            case SPREAD_NOT_IMPROVED ->
                "no chunk that would spread the extent better has free space below HIGH_WATER_PPM; add capacity";
            case SPREAD_REPAIR_SUSPENDED ->
                "moves are paused, or the topology has changed within TOPOLOGY_STABLE_MS; ask again later";
            case ELEVATE_LOAD_EXCEEDED ->
                "the pool's PERFORMANCE tier would pass ELEVATE_LOAD_PPM; wait until data has sunk";
            case LOCAL_NODE_UNAVAILABLE ->
                "the volume's node has a replica already, or no chunk with free space below LOCALITY_LOAD_PPM; add capacity there";
            case LOCALITY_SUSPENDED ->
                "the tier is too full for locality moves, more urgent copies come first, or moves are paused; ask again later";
            case REPLICA_IS_LOCAL -> "the replica is on the node where its volume is attached; move another segment";
            case STOP_LOCK_HELD ->
                "another operation holds the stop lock for " + Math.ceilDiv(found, 1_000)
                        + " s more; wait for it to end";
            case STOP_CHECK_PENDING -> "the extent managers are checking whether the node may stop; ask again";
            case STOP_UNSAFE ->
                "without the node, " + found + (found == 1 ? " extent" : " extents") + " of extent manager " + expected
                        + " could not be read or written; wait for the other nodes and for repairs, or drain the node";
            case STOP_NOT_KNOWN ->
                "extent manager " + expected + " has not confirmed that its data stays readable and writable without"
                        + " the node; 'stowage node may-stop' shows why";
            case UNKNOWN_DOMAIN -> "there is no zone, rack or brick " + found + "; 'stowage topology show' lists them";
            case EMPTY -> "the request is empty; add an item";
            // A small 'expected' need not be a limit: for an inconsistent report row it is the segment count.
            case BAD_SIZE ->
                expected >= MAX_SEGMENTS_PER_ROW
                        ? "the size or count " + found + " is out of range; it must be above 0 and at most " + expected
                        : "the size or count " + found + " is invalid (compared with " + expected
                                + "); in a report row, segments and bytes must both be zero or both be positive, as must rxSegments"
                                + " and rxBytes; a request needs at least one extent; a tier cannot use more than its total";
            case BAD_RESILIENCY ->
                found > expected
                        ? "an extent of " + found + " segments, including existing ones, exceeds the limit of "
                                + expected + "; ask for fewer"
                        : "the resiliency is not valid; specify either replicas or data and parity shards, with at most "
                                + expected + " segments in total";
            case BAD_NAME -> "a name is missing or not valid; specify one of at most 64 bytes";
            case SIMILAR_NAME ->
                "the name differs only in whitespace or case from an existing one (id " + expected
                        + "); use the existing spelling, or choose another name";
            case BAD_ADDRESS -> "an address or port is missing or not valid; specify an IP address and a port above 0";
            case INCARNATION_TOO_OLD ->
                "incarnation " + found + " is older than the current " + expected
                        + "; stop it, or restart it with a higher one";
            case VERSION_BELOW_REPORT ->
                "space version " + found + " is below the last report's " + expected + "; use the current version";
            case VERSIONS_IN_FLIGHT -> "more than " + expected + " space versions are open; send a space report first";
            case NOT_RESERVED ->
                "only " + size(expected, found) + " are reserved but " + size(found, expected)
                        + " would be released; release no more than was reserved";
            case ROW_COUNT_MISMATCH ->
                expected + " rows arrived but " + found + " were announced; send the report again";
            case CHECKSUM_MISMATCH ->
                "the checksum of the rows is " + Long.toHexString(expected) + ", not " + Long.toHexString(found)
                        + "; send the report again";
            case NO_REPORT_OPEN -> "no report of that version is open in this session; restart the report";
            case DUPLICATE_ROW -> "chunk " + found + " is listed twice; merge the two entries";
            case NEGATIVE_RESULT ->
                "a change of " + found + " would make " + expected + " negative; send a full report";
            case UNKNOWN_CHUNK_IN_ROW -> "chunk " + found + " is unknown; list the chunks, and omit this one";
            case FENCE_FROM_THE_FUTURE ->
                "the fence " + found + " is beyond the newest position " + expected + "; start again without a fence";
            case NODE_HAS_CHUNKS -> "the node still has " + found + " chunks; remove them first";
            case ALREADY_REMOVING -> "the chunk is already being removed; wait, or cancel the removal";
            case NOT_REMOVING -> "the chunk is not being removed; start its removal first";
            case SEGMENTS_LEFT -> found + " segments are still there; wait until they are moved away";
            case RESERVATIONS_LEFT ->
                found + " bytes are still reserved there; wait until the extent managers have reported";
            case CAPABILITY_IN_USE ->
                "the capabilities 0x" + Long.toHexString(found) + " are enabled and in use; they cannot be disabled";
            case REPOSITIONS_LEFT -> found + " repositions still read or write there; wait until they finish";
            case LIMIT_REACHED ->
                "the server's limit of " + expected
                        + " is reached; remove something, or restart it with a higher limit";
            case UNKNOWN_POOL -> "no such storage pool; create it first";
            case POOL_NOT_EMPTY -> "the pool still has " + found + " chunks; move or remove them first";
            case POOL_DIFFERS -> "the chunk is registered in another pool; move it, or specify that pool";
            case NODE_DIFFERS ->
                "the node at that address is registered with another name or location; change them with"
                        + " 'stowage node rename' or 'stowage node move'";
            case DISK_FULL ->
                "the journal needs " + size(expected, found) + " but " + size(found, expected)
                        + " are free; free space on its disk";
            case UNKNOWN_KEY -> "no configuration key has number " + found + "; list the configuration";
            case BAD_VALUE -> "the value " + found + " is outside its range; the nearest one allowed is " + expected;
            case LICENCE_NODES -> "the licence covers " + expected + " nodes; extend it";
            case LICENCE_CHUNKS -> "the licence covers " + expected + " chunks; extend it";
            case LICENCE_CAPACITY ->
                "the licence covers " + size(expected, found) + " but the total would be " + size(found, expected)
                        + "; extend it";
            // The reply to a refused reservation does not include the expiry time.
            case LICENCE_EXPIRED ->
                (found == 0 ? "the licence has expired" : "the licence expired at " + Instant.ofEpochMilli(found))
                        + "; renew it";
            case MISSING_CAPABILITIES ->
                "the software lacks the enabled capabilities 0x" + Long.toHexString(found) + "; upgrade it";
            case CLUSTER_NOT_STARTED -> "the log has no cluster yet; start the server once, or run stowage init";
            case SENDER_MISMATCH ->
                "the session of sender " + expected + " may not act for " + found + "; connect as that sender";
            case OVERFLOW -> "adding " + found + " would overflow a counter; use a smaller value";
            case UNKNOWN_ROLE -> "no such role; use a role that the schema defines";
            case CREDENTIALS_WRONG -> "the proof does not match the secret of the role; check the secrets file";
            case CREDENTIALS_NEEDED ->
                "without secrets only aeron:ipc and loopback are accepted; run stowage init and share the secrets file";
            case CREDENTIALS_REVOKED -> "these credentials are revoked; get new ones with 'stowage client issue'";
            case OUT_OF_SCOPE ->
                "the client's certificate is for another node or other extent managers; if an address changed or a disk"
                        + " moved, issue one with both the old and the new --node";
            case WOULD_LOCK_OUT ->
                "this would revoke your own credentials; send it as another named operator ('stowage client issue')";
            case PROTOCOL_VERSION ->
                "protocol version " + version(found) + " is incompatible with the server's " + version(expected)
                        + "; use builds of the same major version";
            case TOO_MANY_SESSIONS ->
                "the server's limit of " + expected
                        + " sessions is reached; close some, or restart it with a higher limit";
            case ALREADY_STARTED -> "the cluster is already initialized and keeps its UUID; use another directory";
            case CHUNK_REMOVED -> "the chunk was removed, and cannot rejoin; wipe its disk to use it as a new chunk";
            case CHUNK_ELSEWHERE ->
                expected != 0
                        ? "the server identifies chunk " + found + " at its new address as chunk " + expected
                                + "; remove the latter, then return to the old address or raise the feature level to 3"
                        : "chunk " + found
                                + " is active at another address: its disk was copied, or has just moved; run only one of them";
            case NO_TABLE_IDENTITY ->
                "the extent table has no identity, so an old or empty one would go unnoticed; give it one, or declare"
                        + " withoutTableIdentity (HTTPS: \"tableIdentity\":\"WAIVED\"). See docs/coding/interfaces.md";
            case NO_FENCING ->
                "the disks are not fenced, so a replaced extent manager could overwrite newer data; add fencing, or"
                        + " declare withoutFencing (HTTPS: \"fencing\":\"WAIVED\"). See docs/coding/interfaces.md";
            case NO_STORED_ID ->
                "the chunk's id is not stored on its disk, so an empty disk could pass for it; set directory (HTTPS:"
                        + " keepsId and incarnation), or declare withoutStoredId (HTTPS: \"storedId\":\"WAIVED\")";
            case DISK_MAYBE_EMPTY ->
                "the disk has no id, but chunk " + found + " at its address has segments; check the mount. "
                        + (expected == 0
                                ? "Then set emptyDisk: false if this disk has those segments, true if it is new"
                                : "If the disk was replaced, run 'stowage chunk declare-lost " + found + "'");
            case SOURCES_SILENT ->
                "source chunks: " + expected + " needed, " + found + " alive; bring the unresponsive chunks back";
            case SOURCES_LOST ->
                "source segments: " + expected + " needed, " + found
                        + " left; the data is lost, unless a LOST chunk is brought back";
            case NOT_DISCONNECTED ->
                "only an unresponsive chunk can be declared lost; stop it, or wait until it is disconnected";
            case SESSION_SUPERSEDED ->
                "a newer session has replaced this one (session " + expected + ", this one was " + found
                        + "); make sure that no second process uses the same sender id";
            case REPORTS_MISSING ->
                found + " of " + expected
                        + " extent managers have not reported since the state was restored or started afresh; start them, or"
                        + " remove those that are gone with stowage em remove";
            case STATE_LOST ->
                "the cluster has lost its state: it started empty, but a disk is its chunk " + found
                        + "; restore the state or start afresh (docs/operating/backup.md)";
            case NOT_EMPTY ->
                "only an empty state can be started afresh; there are " + found + " chunks and extent managers";
            case PREFERS_EXCLUDED ->
                "chunk " + found
                        + " is preferred and also excluded or replaced in the same item; remove it from one of the two";
            case REBUILD_HEADROOM ->
                (found == 0
                                ? "too little free space is left for new data"
                                : "an extent needs " + size(found, expected) + ", but new data may use "
                                        + (expected == 0 ? "no" : "only " + size(expected, found)) + " more")
                        + ": the rest is reserved for rebuilds; free or add space, or lower REBUILD_HEADROOM";
            case CHUNKS_SILENT ->
                "the request fits once unresponsive or starting chunks send keepalives; try again later";
            case SPACE_UNSETTLED ->
                "new thin segments, reservations from before a restart and prefetched placements hold space until they"
                        + " are reported and measured; wait for the next report, and ask again";
            case CHUNKS_FULL -> "too few chunks have enough free space; ask for less, or free or add space";
            case OVERSUBSCRIBED ->
                "the chunks have reached their thin oversubscription limit; free or add space, or raise"
                        + " OVERSUBSCRIPTION_PPM";
            case CHUNKS_UNUSABLE ->
                "the chunks with free space are lost, isolated, in maintenance, being removed or reporting"
                        + " an error; return them to service, or add others";
            case TOO_FEW_DOMAINS ->
                "too few separate nodes or domains offer the tier; add some, ask for fewer replicas or relax the spread";
            case UNKNOWN_ZONE -> "no such zone; list the topology";
            case NOT_LEADING -> "member " + found + " is not the leader, member " + expected + " is; specify that one";
            case NO_SUCCESSOR ->
                "only " + found + " of the other members are reachable, but electing another leader takes " + expected
                        + "; start the others first";
            case UNKNOWN_MEMBER ->
                "the cluster has no member " + found + "; list the members with stowage cluster members";
            case MEMBER_COUNT ->
                "the list has " + found + " members but the cluster has " + expected + "; list each of them once";
            case DUPLICATE_MEMBER -> "member " + found + " is listed twice; list each member once";
            case LIST_TOO_OLD ->
                "the current member list has generation " + expected + ", and this one (generation " + found
                        + ") is older or differs; check the current list, then send one with a higher generation";
            case TOO_MANY_MOVES ->
                "the list moves " + found + " members, but at most " + expected
                        + " may move at a time to keep a majority; move one, wait until it is running, then move the next";
            case NAME_NOT_MOVABLE ->
                "member " + found
                        + " is configured with an IP address or a shared host name, so it cannot move; give each"
                        + " member its own host name in cluster.members";
            case BAD_HOST ->
                "the host of member " + found
                        + " is neither a host name nor an address; specify one without a port, which cannot change";
            case NO_MEMBERS -> "this is a standalone server, which has no members; connect to a cluster";
            case NO_MAJORITY ->
                "no majority of the members is reachable from it; start the others, or check the network";
            case TABLE_FOREIGN, TABLE_EMPTY, TABLE_UNVERIFIED, TABLE_DIFFERENT, TABLE_OUTDATED ->
                ofRefusedTable("EM", reason, expected, found);
            case UNEXPLAINED_SEGMENTS ->
                "chunk " + found + " holds segments that the table of extent manager " + expected
                        + " does not account for; start it with its newest table or a rebuilt one, follow 'stowage health' if the segments are obsolete,"
                        + " or disregard them with --ignore-unexplained";
            case LOSS_DIFFERS ->
                "the extent manager's table lacks " + expected + " segments, not " + found
                        + "; check its id and the number in 'stowage health'";
            case LISTING_DISKS ->
                "extent manager " + expected
                        + " has just started and is still listing the disks; try again in a few seconds";
            case NOT_AVAILABLE -> "this version does not support the command yet; see the list of known limits";
            // A newer server may send a reason that this build lacks. A test checks that every known reason has a
            // message.
            default -> "the server gives reason " + reason + ", which this build cannot explain; upgrade the client";
        };
    }

    /** {@code rule} and {@code node} are 0 if the reply does not name them. */
    private static String ofFullDomain(final long rule, final long node) {
        final String domain = domainOf(rule);
        if (node == 0) {
            return survivalRule(rule) + ", but each " + domain
                    + " that may take a segment is full; free or add space there, or lower the rule";
        }
        return survivalRule(rule) + ", but " + (rule == SurvivalRule.NODE.value() ? "" : "the " + domain + " of ")
                + "node " + node + " is full; free or add space there, or lower the rule";
    }

    private static String survivalRule(final long rule) {
        return "the data must survive the loss of a " + domainOf(rule) + " (SURVIVE_LOSS_OF)";
    }

    private static String domainOf(final long rule) {
        return rule >= SurvivalRule.NODE.value() && rule <= SurvivalRule.ZONE.value()
                ? SurvivalRule.get((short) rule).name().toLowerCase(Locale.ROOT)
                : "failure domain";
    }

    private static String version(final long code) {
        return (code >>> 16) + "." + (code >>> 8 & 0xFF) + "." + (code & 0xFF);
    }
}
