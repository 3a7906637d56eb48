package io.stowage.client.space;

import io.stowage.codecs.Reason;
import java.util.concurrent.TimeUnit;

/** What the moves of a {@link GoalPicker} achieve. */
enum Goal {
    /** Fewer segments of an extent in one failure domain, or more in its preferred zone. */
    SPREAD(Reason.SPREAD_REPAIR_SUSPENDED, TimeUnit.SECONDS.toNanos(1), TimeUnit.SECONDS.toNanos(60)),

    /** A replica on the attached node. A full pool suspends these moves for as long as it stays full. */
    LOCALITY(Reason.LOCALITY_SUSPENDED, TimeUnit.SECONDS.toNanos(16), TimeUnit.SECONDS.toNanos(53));

    /** The refusal that concerns the whole pool rather than the extent. */
    final Reason suspension;

    /** The longest time between two requests that ask whether it still holds. */
    final long longestSuspensionNs;

    /** The longest time between two tries of a refused move. The goals differ in it: in step, the first would always be holding an extent that both retry. */
    final long longestRetryNs;

    Goal(final Reason suspension, final long longestSuspensionNs, final long longestRetryNs) {
        this.longestRetryNs = longestRetryNs;
        this.suspension = suspension;
        this.longestSuspensionNs = longestSuspensionNs;
    }
}
