package io.stowage.engine.state;

import io.stowage.engine.state.ExtentManagerTable.Safety;
import io.stowage.engine.state.SteeringTable.Field;

/**
 * The counter that dates what extent managers count. It rises with every change that can make a count wrong, and a count is used only if it rests on a chunk
 * listing from after the last change that concerns it. It does not exist below feature level 4, where all of these calls do nothing.
 */
public final class SafetyVersion {
    private final ClusterTable cluster;
    private final SteeringTable steering;
    private final StopCheckTable checks;
    private final ExtentManagerTable ems;

    /** Not part of the state: it is taken at the end of each log entry. */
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

    /** {@return from 1 on; 0 below feature level 4} */
    public long current() {
        return isOn() ? steering.get(Field.SAFETY_CHANGES) + 1 : 0;
    }

    /** {@return the oldest version that a current spread report may rest on} */
    public long reportsValidFrom() {
        return Math.max(1, steering.get(Field.REPORTS_VALID_FROM));
    }

    /** The topology or the set of reachable chunks has changed: spread reports and answers to stop checks are outdated. */
    public void outdateAll() {
        if (isOn()) {
            outdateChecks();
            steering.set(Field.REPORTS_VALID_FROM, current());
        }
    }

    /** A chunk has restarted or entered maintenance: it is still reachable, but a stop cannot rely on it. */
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

    /** A stop check has another set, or has ended. */
    public void raise() {
        steering.set(Field.SAFETY_CHANGES, steering.get(Field.SAFETY_CHANGES) + 1);
        hasRisen = true;
    }

    /** An unresponsive chunk is back. It may have missed writes, which only the next heartbeat of each extent manager shows. */
    public void awaitHeartbeats() {
        for (int em = 0; isOn() && em < ems.highWater(); em++) {
            if (ems.isUsed(em)) {
                ems.safety(em, Safety.HAS_HEARTBEAT, false);
            }
        }
    }

    /** From now on, segments of an existing extent may share a node although MIN_SPREAD is NODE. */
    public void allowSharedNodes() {
        for (int em = 0; isOn() && em < ems.highWater(); em++) {
            if (ems.isUsed(em) && ems.hasData(em)) {
                ems.safety(em, Safety.MAY_SHARE_NODES, true);
            }
        }
    }

    /** {@return whether the version has risen since the last call} */
    public boolean takeRise() {
        final boolean result = hasRisen;
        hasRisen = false;
        return result;
    }

    private boolean isOn() {
        return cluster.level() >= RulesLevel.V0_4;
    }
}
