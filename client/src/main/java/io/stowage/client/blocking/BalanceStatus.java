package io.stowage.client.blocking;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.DrainMode;
import io.stowage.codecs.MigrateStrategy;
import io.stowage.codecs.RebalanceReplyDecoder;
import java.util.List;

/**
 * What holds for the balance of all pools, the modes of the cluster, and each pool.
 *
 * @param plan               number of the newest plan.
 * @param performanceLoadPpm how full the PERFORMANCE tier is, parts per million.
 * @param startMinute        first minute of the window.
 * @param endMinute          minute after its last; equal to the start: 24 hours.
 * @param offsetMinutes      by how much these are ahead of UTC.
 * @param days               days on which it opens, a bit each from Monday as the lowest; 0: all.
 * @param paused             an operator has paused balance.
 * @param inWindow           the window is open now.
 * @param migrate            what to migrate first.
 * @param drain              how hard to sink.
 * @param elevate            elevating is allowed.
 * @param pools              one for each pool and tier that has capacity.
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
