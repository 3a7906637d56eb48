package io.stowage.agent;

import io.stowage.probe.FileSystemProbe;
import io.stowage.probe.NodeProbe;
import java.util.concurrent.TimeUnit;

/**
 * Creates file system probes with long timeouts, so that a busy test machine does not make a disk appear unresponsive.
 */
final class LongTimeoutProbe {
    private static final long LIMIT_NS = TimeUnit.MINUTES.toNanos(1);

    private LongTimeoutProbe() {}

    static FileSystemProbe ofFileSystems() {
        return new NodeProbe.Context()
                .answerLimitNs(LIMIT_NS)
                .totalLimitNs(LIMIT_NS)
                .conclude()
                .fileSystems();
    }
}
