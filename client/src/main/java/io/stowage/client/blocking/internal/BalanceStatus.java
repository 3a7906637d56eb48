package io.stowage.client.blocking.internal;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.DrainMode;
import io.stowage.codecs.MigrateStrategy;
import io.stowage.codecs.RebalanceReplyDecoder;
import java.util.List;

/**
 * The state of balancing: its cluster-wide schedule, the cluster's data movement modes, and the progress in each pool.
 *
 * @param plan the number of the latest balance plan.
 * @param performanceLoadPpm the usage of the PERFORMANCE tier, in parts per million.
 * @param startMinute the start of the window in which balancing may run, in minutes after local midnight.
 * @param endMinute the exclusive end of the window; if equal to the start, the window lasts 24 hours.
 * @param offsetMinutes the number of minutes by which the window's local time is ahead of UTC.
 * @param days the bit mask of the days on which the window opens, with Monday as bit 0; 0 for every day.
 * @param paused whether an operator has paused balancing.
 * @param inWindow whether the window is open now.
 * @param migrate which kinds of moves have priority.
 * @param drain how aggressively data sinks from the PERFORMANCE tier to the CAPACITY tier.
 * @param elevate whether data may move up to the PERFORMANCE tier.
 * @param pools one row for each pool and tier that has capacity.
 */
public record BalanceStatus(
        long plan,
        int performanceLoadPpm,
        int startMinute,
        int endMinute,
        int offsetMinutes,
        int days,
        boolean paused,
        boolean inWindow,
        MigrateStrategy migrate,
        DrainMode drain,
        boolean elevate,
        List<BalanceRow> pools) {
    static BalanceStatus of(final RebalanceReplyDecoder row, final List<BalanceRow> pools) {
        return new BalanceStatus(
                row.plan(),
                (int) row.performanceLoadPpm(),
                row.startMinute(),
                row.endMinute(),
                row.offsetMinutes(),
                row.days(),
                row.paused() == BooleanType.TRUE,
                row.inWindow() == BooleanType.TRUE,
                row.migrate(),
                row.drain(),
                row.elevate() == BooleanType.TRUE,
                pools);
    }
}
