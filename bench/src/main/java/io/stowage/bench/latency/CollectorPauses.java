package io.stowage.bench.latency;

import com.sun.management.GarbageCollectionNotificationInfo;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAccumulator;
import javax.management.ListenerNotFoundException;
import javax.management.Notification;
import javax.management.NotificationEmitter;
import javax.management.NotificationListener;
import javax.management.openmbean.CompositeData;

/** Finds the longest pause of this process's garbage collector, to the millisecond. It stops every measured thread. */
final class CollectorPauses implements AutoCloseable {
    /** ZGC and Shenandoah also announce their cycles, during which the application runs. */
    private final List<NotificationEmitter> collectors = ManagementFactory.getGarbageCollectorMXBeans().stream()
            .filter(collector -> !collector.getName().endsWith("Cycles"))
            .map(NotificationEmitter.class::cast)
            .toList();

    private final LongAccumulator longestMs = new LongAccumulator(Math::max, 0);
    private final NotificationListener listener = (notification, _) -> onPause(notification);

    CollectorPauses() {
        collectors.forEach(collector -> collector.addNotificationListener(listener, null, null));
    }

    private void onPause(final Notification notification) {
        longestMs.accumulate(GarbageCollectionNotificationInfo.from((CompositeData) notification.getUserData())
                .getGcInfo()
                .getDuration());
    }

    /** Returns the longest pause since the previous call, or 0 if there was none. */
    long takeLongestNs() {
        return TimeUnit.MILLISECONDS.toNanos(longestMs.getThenReset());
    }

    @Override
    public void close() {
        for (final NotificationEmitter collector : collectors) {
            try {
                collector.removeNotificationListener(listener);
            } catch (final ListenerNotFoundException closedTwice) {
                throw new IllegalStateException(closedTwice);
            }
        }
    }
}
