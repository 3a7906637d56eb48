package io.stowage.engine.stop;

import static io.stowage.engine.state.StopCheckTable.CHECKS;
import static io.stowage.engine.state.StopCheckTable.LOCK;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.CheckStopDecoder;
import io.stowage.codecs.CheckStopReplyEncoder;
import io.stowage.codecs.MaintenanceDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.StopAnswer;
import io.stowage.codecs.StopMode;
import io.stowage.engine.chunk.IsolationCommands;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.state.AssumedLocations;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.DomainTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Names;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.SafetyVersion;
import io.stowage.engine.state.StopCheckTable;
import io.stowage.engine.state.StopCheckTable.Field;
import io.stowage.engine.state.StopNodeTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/**
 * Handles stop checks, which determine whether nodes can be stopped safely, and the stop lock, which lets only one
 * operator at a time take nodes down. An owner has one check at a time, and repeats its command to poll the answer and
 * renew the check. The lock changes state as follows:
 *
 * <pre>
 *  from       to         when
 *  free       locked     the owner sends LOCK
 *  locked     holding    the owner sends HOLD, which puts the nodes into maintenance
 *  holding    confirmed  the answer is YES
 *  holding    locked     the answer is NO or NOT_KNOWN, or there is no YES in time
 *  confirmed  locked     the owner sends LOCK
 *  confirmed  holding    the owner sends HOLD for other nodes
 *  any        free       RELEASE, the deadline passes, or an operator ends the last held node's maintenance
 * </pre>
 */
public final class StopCommands {
    private static final long MAX_LOCK_MS = 7L * 86_400_000;
    private static final long GRACE_MS = 5_000;

    private final ClusterTable cluster;
    private final NodeTable nodes;
    private final DomainTable domains;
    private final AssumedLocations assumed;
    private final StopCheckTable checks;
    private final StopNodeTable sets;
    private final SafetyVersion safety;
    private final HeldMaintenance maintenance;
    private final StopVerdict verdict;
    private final MaintenanceCheck maintenanceCheck;
    private final Replies replies;

    /** Indexed by node row: whether the current command selects the node. */
    private final boolean[] isNamed;

    private final CheckStopDecoder request = new CheckStopDecoder();
    private final MaintenanceDecoder ownMaintenance = new MaintenanceDecoder();
    private final CheckStopReplyEncoder reply = new CheckStopReplyEncoder();

    public StopCommands(final Tables tables, final IsolationCommands isolation, final Replies replies) {
        cluster = tables.cluster;
        nodes = tables.nodes;
        domains = tables.domains;
        assumed = tables.assumedLocations;
        checks = tables.stopChecks;
        sets = tables.stopNodes;
        safety = tables.safety;
        maintenance = new HeldMaintenance(tables, isolation);
        verdict = new StopVerdict(tables);
        maintenanceCheck = new MaintenanceCheck(tables, verdict, replies);
        this.replies = replies;
        isNamed = new boolean[nodes.capacity()];
    }

    public void checkStop(final CommandContext command) {
        request.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final StopMode mode = request.mode();
        final long owner = request.owner();
        final int own = find(owner);
        final boolean locks = mode == StopMode.LOCK || mode == StopMode.HOLD;
        if (mode == StopMode.SBE_UNKNOWN || mode == StopMode.NULL_VAL) {
            replies.send(command, ResultCode.MALFORMED, Reason.BAD_ENUM, 0, request.modeRaw());
        } else if (owner == 0) {
            replies.send(command, ResultCode.MALFORMED, Reason.BAD_VALUE, 1, 0);
        } else if ((locks || own == LOCK || ignoresUnexplained())
                && command.header().role() != Role.OPERATOR) {
            replies.send(command, ResultCode.NOT_AUTHORISED, Reason.NONE, 0, CheckStopDecoder.TEMPLATE_ID);
        } else if (mode == StopMode.RELEASE) {
            if (own != RowTable.NONE) {
                end(command, own);
            }
            replies.send(command, ResultCode.OK);
        } else if (locks ? own != LOCK && checks.is(LOCK, Field.OWNER) : own == LOCK) {
            refuseAsLocked(command);
        } else if (isValid(command, locks ? MAX_LOCK_MS : StopCheckTable.MAX_CHECK_MS) && readSet(command)) {
            final int check = locks ? LOCK : own == RowTable.NONE ? checks.unused() : own;
            if (check == RowTable.NONE) {
                replies.send(command, ResultCode.BUSY, Reason.LIMIT_REACHED, CHECKS - 1, CHECKS - 1);
                return;
            }
            if (own != RowTable.NONE && own != check) {
                end(command, own);
            }
            startOrRenew(command, check, mode == StopMode.HOLD);
            answer(command, check);
        }
    }

    private boolean ignoresUnexplained() {
        return cluster.level() >= FeatureLevel.V0_6 && request.ignoreUnexplained() == BooleanType.TRUE;
    }

    private void refuseAsLocked(final CommandContext command) {
        replies.send(
                command,
                ResultCode.CONFLICT,
                Reason.STOP_LOCK_HELD,
                checks.get(LOCK, Field.OWNER),
                Math.max(0, checks.get(LOCK, Field.DEADLINE) - command.timestampMs()));
    }

    private boolean isValid(final CommandContext command, final long maxMs) {
        final long durationMs = request.durationMs();
        if (durationMs < 1 || durationMs > maxMs) {
            replies.send(command, ResultCode.MALFORMED, Reason.BAD_VALUE, durationMs < 1 ? 1 : maxMs, durationMs);
            return false;
        } else if (!Names.isWellFormed(command.buffer(), holderOffset(command))
                || !Names.isPrintable(command.buffer(), holderOffset(command))) {
            replies.send(command, ResultCode.MALFORMED, Reason.BAD_NAME, 0, 0);
            return false;
        }
        return true;
    }

    private static int holderOffset(final CommandContext command) {
        return command.messageOffset() + CheckStopDecoder.holderEncodingOffset();
    }

    /**
     * Marks in {@link #isNamed} the nodes that the command lists, plus all nodes of the zone, rack or brick that it
     * names, and returns true. Sends a refusal and returns false if a node or that domain is unknown.
     */
    private boolean readSet(final CommandContext command) {
        final int domain = (int) request.domain();
        final int row = domain == 0 ? RowTable.NONE : domains.findById(domain);
        boolean isDomainKnown = domain == 0;
        for (int node = 0; node < nodes.highWater(); node++) {
            isNamed[node] = domain != 0 && nodes.isUsed(node) && isInDomain(node, domain);
            isDomainKnown |= isNamed[node];
            // A node without a location may go down with the domain.
            isNamed[node] |= row != RowTable.NONE && nodes.isUsed(node) && assumed.mayBeIn(node, row);
        }
        if (!isDomainKnown) {
            replies.send(command, ResultCode.CONFLICT, Reason.UNKNOWN_DOMAIN, 0, request.domain());
            return false;
        }
        for (final CheckStopDecoder.NodesDecoder each = request.nodes(); each.hasNext(); ) {
            final int node = nodes.findById((int) each.next().node());
            if (node == RowTable.NONE) {
                replies.send(command, ResultCode.UNKNOWN_NODE, Reason.NONE, 0, each.node());
                return false;
            }
            isNamed[node] = true;
        }
        return true;
    }

    private boolean isInDomain(final int node, final int id) {
        return domains.id(nodes.statedZone(node)) == id
                || domains.id(nodes.statedRack(node)) == id
                || (nodes.statedBrick(node) != RowTable.NONE && domains.id(nodes.statedBrick(node)) == id);
    }

    private void startOrRenew(final CommandContext command, final int check, final boolean holds) {
        boolean isNew = !checks.is(check, Field.OWNER) || holds != checks.is(check, Field.IS_HOLDING);
        for (int node = 0; node < nodes.highWater(); node++) {
            isNew |= isNamed[node] != sets.isIn(node, check);
        }
        checks.set(check, Field.OWNER, request.owner());
        checks.set(check, Field.DEADLINE, command.timestampMs() + request.durationMs());
        checks.holder(check, command.buffer(), holderOffset(command));
        if (isNew) {
            clear(command, check);
            for (int node = 0; node < nodes.highWater(); node++) {
                if (isNamed[node]) {
                    sets.add(node, check);
                }
            }
            checks.set(check, Field.REQUESTED_AT, command.timestampMs());
            checks.set(check, Field.VALID_FROM, safety.current());
        }
        if (holds) {
            maintenance.hold(command);
        }
    }

    private void answer(final CommandContext command, final int check) {
        final StopAnswer answer = verdict.evaluate(
                check, ignoresUnexplained(), request.allowBlockedWrites() == BooleanType.TRUE, command.timestampMs());
        if (isUnconfirmed(check) && answer == StopAnswer.YES) {
            checks.set(check, Field.IS_CONFIRMED, 1);
        } else if (isUnconfirmed(check) && answer != StopAnswer.PENDING) {
            abandonHold(command);
        }
        reply.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader());
        Replies.fill(reply.header(), command, ResultCode.OK, Reason.NONE);
        reply.answer(answer).held(checks.is(check, Field.IS_CONFIRMED) ? BooleanType.TRUE : BooleanType.FALSE);
        verdict.encode(reply, check);
        replies.send(command, reply.encodedLength());
    }

    private boolean isUnconfirmed(final int check) {
        return checks.is(check, Field.IS_HOLDING) && !checks.is(check, Field.IS_CONFIRMED);
    }

    /**
     * Ends the maintenance that the stop lock set, because stopping the nodes was not confirmed as safe. The owner
     * keeps the lock for at most {@code ANSWER_TIMEOUT_MS} more, so that it can retry.
     */
    private void abandonHold(final CommandContext command) {
        maintenance.undo(command);
        checks.set(
                LOCK,
                Field.DEADLINE,
                Math.min(checks.get(LOCK, Field.DEADLINE), command.timestampMs() + StopVerdict.ANSWER_TIMEOUT_MS));
    }

    /**
     * Ends expired stop checks and an expired stop lock. Also ends the maintenance that the lock set, if stopping its
     * nodes was not confirmed as safe in time. It must run before the tick expires any node's maintenance.
     */
    public void onTick(final CommandContext command) {
        final long nowMs = command.timestampMs();
        for (int check = 0; check < checks.highWater(); check++) {
            if (checks.is(check, Field.OWNER) && nowMs >= checks.get(check, Field.DEADLINE)) {
                end(command, check);
            }
        }
        // The grace period lets the owner read NOT_KNOWN before its next HOLD starts a new check.
        if (isUnconfirmed(LOCK)
                && nowMs - checks.get(LOCK, Field.REQUESTED_AT) >= StopVerdict.ANSWER_TIMEOUT_MS + GRACE_MS) {
            abandonHold(command);
        }
    }

    /**
     * Returns whether a {@code Maintenance} command may proceed, and otherwise sends a refusal. The service manager may
     * not end maintenance that an operator's stop lock has set, and a start must pass a {@link MaintenanceCheck}.
     */
    public boolean admitsMaintenance(final CommandContext command) {
        if (heldNode(command) != RowTable.NONE
                && ownMaintenance.on() == BooleanType.FALSE
                && command.header().role() == Role.SERVICE_MANAGER) {
            refuseAsLocked(command);
            return false;
        }
        return maintenanceCheck.admits(command, ownMaintenance);
    }

    /**
     * Updates the stop lock after a {@code Maintenance} command for a node that the lock keeps in maintenance. If
     * maintenance was ended, the node leaves the lock, which is released with its last node. If it was set, that
     * setting is saved to outlast the lock.
     */
    public void onMaintenance(final CommandContext command) {
        final int node = heldNode(command);
        if (node == RowTable.NONE) {
            return;
        }
        if (!nodes.inMaintenance(node)) {
            sets.remove(node, LOCK);
            safety.outdateChecks();
            if (sets.size(LOCK) == 0) {
                end(command, LOCK);
            }
        } else if (ownMaintenance.on() == BooleanType.TRUE && ownMaintenance.until() >= 0) {
            maintenance.onOwnMaintenance(command, node);
        }
    }

    /**
     * Returns the table row of a {@code Maintenance} command's node if the stop lock keeps it in maintenance, or else
     * {@link RowTable#NONE}.
     */
    private int heldNode(final CommandContext command) {
        ownMaintenance.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final int node = nodes.findById((int) ownMaintenance.node());
        return maintenance.isOn() && node != RowTable.NONE && sets.isIn(node, LOCK) ? node : RowTable.NONE;
    }

    private void end(final CommandContext command, final int check) {
        clear(command, check);
        checks.free(check);
    }

    /**
     * Removes all nodes from stop check number {@code check}, which keeps its owner, and prompts extent managers to
     * report again which failures their data survives. For the stop lock, also ends the maintenance that it set.
     */
    private void clear(final CommandContext command, final int check) {
        if (check == LOCK) {
            maintenance.undo(command);
        }
        for (int node = 0; node < sets.highWater(); node++) {
            sets.remove(node, check);
        }
        safety.raise();
    }

    private int find(final long owner) {
        for (int check = 0; check < CHECKS; check++) {
            if (checks.get(check, Field.OWNER) == owner) {
                return check;
            }
        }
        return RowTable.NONE;
    }
}
