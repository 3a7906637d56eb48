package io.stowage.engine.extentmanager;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ConnectEmDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Safeguard;
import io.stowage.codecs.TableState;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Protection;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/**
 * Refuses a new extent manager that lacks a table identity or fencing, unless it has waived them. One that is already
 * registered may have data to serve, so its gap is only recorded for {@code stowage health}.
 */
final class ManagerSafeguards {
    private final ClusterTable cluster;
    private final ExtentManagerTable ems;
    private final Replies replies;

    ManagerSafeguards(final Tables tables, final Replies replies) {
        cluster = tables.cluster;
        ems = tables.ems;
        this.replies = replies;
    }

    /** Returns whether the extent manager in row {@code em}, if any, may connect. Otherwise sends a refusal. */
    boolean admits(final CommandContext command, final ConnectEmDecoder connect, final int em) {
        // A running process is not new, even if a restored server has forgotten it.
        if (cluster.level() < FeatureLevel.V0_9
                || em != RowTable.NONE
                || connect.reconnects() == BooleanType.TRUE
                || !isStated(connect)) {
            return true;
        }
        final Reason gap = protectionOf(connect).gap();
        if (gap != Reason.NONE) {
            replies.send(command, ResultCode.MALFORMED, gap, 0, 0);
        }
        return gap == Reason.NONE;
    }

    void onConnected(final CommandContext command, final ConnectEmDecoder connect, final int em) {
        if (cluster.level() < FeatureLevel.V0_9) {
            return;
        }
        if (isStated(connect)) {
            ems.protection(em, protectionOf(connect));
        } else if (command.version() < ConnectEmDecoder.fencingSinceVersion()) {
            ems.protection(em, hasIdentity(connect) ? Protection.UNKNOWN : Protection.NO_TABLE_IDENTITY);
        } else if (connect.reconnects() != BooleanType.TRUE) {
            // An operator's tool. The HTTPS listener also states nothing, when it reconnects on a client's behalf.
            ems.protection(em, Protection.SETTLED);
        }
    }

    private static Protection protectionOf(final ConnectEmDecoder connect) {
        if (connect.tableIdentity() == Safeguard.WAIVED) {
            return Protection.SETTLED;
        }
        if (!hasIdentity(connect)) {
            return Protection.NO_TABLE_IDENTITY;
        }
        return connect.fencing() == Safeguard.PRESENT || connect.fencing() == Safeguard.WAIVED
                ? Protection.SETTLED
                : Protection.NO_FENCING;
    }

    private static boolean isStated(final ConnectEmDecoder connect) {
        return connect.fencing() != Safeguard.NOT_STATED && connect.fencing() != Safeguard.NULL_VAL;
    }

    private static boolean hasIdentity(final ConnectEmDecoder connect) {
        return connect.tableState() != TableState.NONE && connect.tableState() != TableState.NULL_VAL;
    }
}
