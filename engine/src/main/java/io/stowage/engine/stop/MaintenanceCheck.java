package io.stowage.engine.stop;

import static io.stowage.engine.state.StopCheckTable.CHECKS;
import static io.stowage.engine.state.StopCheckTable.LOCK;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.MaintenanceDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.StopAnswer;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.SafetyVersion;
import io.stowage.engine.state.StopCheckTable;
import io.stowage.engine.state.StopCheckTable.Field;
import io.stowage.engine.state.StopNodeTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/**
 * Runs the stop check that a node must pass to enter maintenance, from feature level 9 on. The sender repeats its
 * command until the extent managers have answered.
 *
 * <p>It needs no lock. A node that enters maintenance outdates the answers to all other checks, so that two nodes cannot
 * each be approved by relying on the other.
 */
final class MaintenanceCheck {
    private final ClusterTable cluster;
    private final NodeTable nodes;
    private final ExtentManagerTable ems;
    private final StopCheckTable checks;
    private final StopNodeTable sets;
    private final SafetyVersion safety;
    private final StopVerdict verdict;
    private final Replies replies;

    MaintenanceCheck(final Tables tables, final StopVerdict verdict, final Replies replies) {
        cluster = tables.cluster;
        nodes = tables.nodes;
        ems = tables.ems;
        checks = tables.stopChecks;
        sets = tables.stopNodes;
        safety = tables.safety;
        this.verdict = verdict;
        this.replies = replies;
    }

    /** Returns whether the command may proceed, and otherwise replies to it. */
    boolean admits(final CommandContext command, final MaintenanceDecoder request) {
        final int node = nodes.findById((int) request.node());
        if (node == RowTable.NONE || !asksForCheck(request) || isInOwnOrApprovedMaintenance(node)) {
            return true;
        }
        final int check = findOrStart(command, node);
        if (check == RowTable.NONE) {
            replies.send(command, ResultCode.BUSY, Reason.LIMIT_REACHED, CHECKS - 1, CHECKS - 1);
            return false;
        }
        final StopAnswer answer = verdict.evaluate(check, false, false, command.timestampMs());
        if (answer == StopAnswer.PENDING) {
            checks.set(check, Field.DEADLINE, command.timestampMs() + StopCheckTable.MAX_CHECK_MS);
            replies.send(command, ResultCode.NOT_READY, Reason.STOP_CHECK_PENDING, 0, 0);
            return false;
        }
        if (answer != StopAnswer.YES) {
            refuse(command, check, answer);
        }
        sets.remove(node, check);
        checks.free(check);
        safety.raise();
        return answer == StopAnswer.YES;
    }

    /** A client of 0.8 is not checked, because it would take a pending answer for a failure and could not force. */
    private boolean asksForCheck(final MaintenanceDecoder request) {
        return cluster.level() >= FeatureLevel.V0_9
                && request.actingVersion() >= MaintenanceDecoder.forceSinceVersion()
                && request.on() == BooleanType.TRUE
                && request.until() >= 0
                && request.force() != BooleanType.TRUE;
    }

    /** Such a node may be down already, so its deadline can always be changed. */
    private boolean isInOwnOrApprovedMaintenance(final int node) {
        if (sets.isIn(node, LOCK) && checks.is(LOCK, Field.IS_HOLDING) && !checks.is(LOCK, Field.IS_CONFIRMED)) {
            return sets.ownMaintenanceUntilMs(node) != StopNodeTable.NO_MAINTENANCE;
        }
        return nodes.inMaintenance(node);
    }

    private int findOrStart(final CommandContext command, final int node) {
        // All senders share the node's check, because the command has no token of its own.
        final long owner = Long.MIN_VALUE + Integer.toUnsignedLong(nodes.id(node));
        for (int check = LOCK + 1; check < CHECKS; check++) {
            if (checks.get(check, Field.OWNER) == owner && sets.isIn(node, check) && sets.size(check) == 1) {
                return check;
            }
        }
        final int check = checks.unused();
        if (check != RowTable.NONE) {
            safety.raise();
            sets.add(node, check);
            checks.set(check, Field.OWNER, owner);
            checks.set(check, Field.REQUESTED_AT, command.timestampMs());
            checks.set(check, Field.VALID_FROM, safety.current());
        }
        return check;
    }

    private void refuse(final CommandContext command, final int check, final StopAnswer answer) {
        final int em = verdict.objector(check);
        final long id = Integer.toUnsignedLong(ems.id(em));
        if (answer == StopAnswer.NO) {
            replies.send(command, ResultCode.CONFLICT, Reason.STOP_UNSAFE, id, verdict.harmed(em, check));
        } else {
            replies.send(
                    command,
                    ResultCode.CONFLICT,
                    Reason.STOP_NOT_KNOWN,
                    id,
                    verdict.basis(em).value());
        }
    }
}
