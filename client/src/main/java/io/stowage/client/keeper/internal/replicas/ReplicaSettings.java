package io.stowage.client.keeper.internal.replicas;

import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.SegmentTransport;
import io.stowage.client.keeper.TieredDisks;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The values of a {@code Replicas.Context}, which documents and checks them. */
@SuppressWarnings("doclint:missing")
public final class ReplicaSettings {
    public final SegmentTransport transport;

    /** 0 for half of an extent's replicas. */
    public int writeQuorum;

    public long replyTimeoutNs = TimeUnit.SECONDS.toNanos(5);
    public long timeoutNs = TimeUnit.MINUTES.toNanos(1);
    public long maxQueuedBytes = 256 << 20;
    /** Null if the SDK makes all copies. */
    public @Nullable Function<TieredDisks, TieredDisks> disks;

    public ReplicaSettings(final SegmentTransport transport) {
        this.transport = transport;
    }

    int quorumOf(final ExtentKind kind) {
        return writeQuorum == 0 ? Math.ceilDiv(kind.segments(), 2) : Math.min(writeQuorum, kind.segments());
    }
}
