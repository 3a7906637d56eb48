package io.stowage.engine.state;

import io.stowage.engine.state.ExtentManagerTable.Safety;
import io.stowage.engine.state.SteeringTable.Field;

/**
 * A counter that shows whether extent managers' reports of which failures and node stops their data survives are up to
 * date. It increases with every change that can invalidate them, and a report is used only if it is based on a chunk
 * listing from after the last relevant change. It is inactive below feature level 4.
 */
public final class SafetyVersion {
    private final ClusterTable cluster;
    private final SteeringTable steering;
    private final StopCheckTable checks;
    private final ExtentManagerTable ems;

    /**
     * Whether the current log entry has raised the version. It is cleared after each entry, so it is not part of the
     * state.
     */
    private boolean hasRisen;

    SafetyVersion(
            final ClusterTable cluster,
            final SteeringTable steering,
            final StopCheckTable checks,
            final ExtentManagerTable ems) {
        this.cluster = cluster;
        this.steering = steering;
        this.checks = checks;
        this.ems = ems;
    }

    /** {@return the counter of cluster changes that affect data safety, which starts at 1; 0 below feature level 4} */
    public long current() {
        return isOn() ? steering.get(Field.SAFETY_CHANGES) + 1 : 0;
    }

    /**
     * {@return the lowest value of this change counter on which an extent manager's report of survivable failures may
     * be based and still count}
     */
    public long reportsValidFrom() {
        return Math.max(1, steering.get(Field.REPORTS_VALID_FROM));
    }

    /**
     * Invalidates all reports of which failures and node stops the data survives. Call it when the topology or the set
     * of responsive chunks changes. Does nothing below feature level 4.
     */
    public void outdateAll() {
        if (isOn()) {
            outdateChecks();
            steering.set(Field.REPORTS_VALID_FROM, current());
        }
    }

    /**
     * Increments the change counter and invalidates the extent managers' answers to whether nodes can be stopped
     * safely. Their counts of survivable failures stay valid. Called, for example, when a chunk restarts or enters
     * maintenance: it is still reachable, but a stop cannot rely on it.
     */
    public void outdateChecks() {
        if (isOn()) {
            raise();
            for (int check = 0; check < checks.highWater(); check++) {
                if (checks.is(check, StopCheckTable.Field.OWNER)) {
                    checks.set(check, StopCheckTable.Field.VALID_FROM, current());
                }
            }
        }
    }

    /**
     * Increments the change counter, which prompts extent managers to report again on their data's safety, but keeps
     * their current reports valid. Used when a stop check changes its nodes or ends.
     */
    public void raise() {
        steering.set(Field.SAFETY_CHANGES, steering.get(Field.SAFETY_CHANGES) + 1);
        hasRisen = true;
    }

    /**
     * Marks every extent manager's last heartbeat as outdated after an unresponsive chunk returns, because only a new
     * one shows whether the chunk missed writes. Does not block, and does nothing below feature level 4.
     */
    public void awaitHeartbeats() {
        for (int em = 0; isOn() && em < ems.highWater(); em++) {
            if (ems.isUsed(em)) {
                ems.safety(em, Safety.HAS_HEARTBEAT, false);
            }
        }
    }

    /**
     * Records that the existing data of every extent manager might have two segments of an extent on one node, so that
     * checks of whether nodes can be stopped do not assume otherwise. Does not affect placement, and does nothing below
     * feature level 4.
     */
    public void allowSharedNodes() {
        for (int em = 0; isOn() && em < ems.highWater(); em++) {
            if (ems.isUsed(em) && ems.hasData(em)) {
                ems.safety(em, Safety.MAY_SHARE_NODES, true);
            }
        }
    }

    /** {@return whether the counter of cluster changes that affect data safety has increased since the last call} */
    public boolean takeRise() {
        final boolean result = hasRisen;
        hasRisen = false;
        return result;
    }

    private boolean isOn() {
        return cluster.level() >= FeatureLevel.V0_4;
    }
}
