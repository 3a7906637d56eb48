package io.stowage.client.keeper.internal.basics;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.GrantListener;
import io.stowage.client.keeper.LeaseHintListener;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/** The optional values of an {@code ExtentKeeper.Context}, which documents and checks them. */
@SuppressWarnings("doclint:missing")
public final class KeeperSettings {
    public static final int DEFAULT_COPIES = 16;
    public static final int DEFAULT_STOCK_EXTENTS = 16;
    public static final long DEFAULT_STOCK_BYTES = 16L << 30;

    public long compareIntervalNs = TimeUnit.MINUTES.toNanos(10);
    public long policyScanIntervalNs = TimeUnit.MINUTES.toNanos(1);
    public long slowIdleNs = TimeUnit.MINUTES.toNanos(60);
    public long normalIdleNs = TimeUnit.MINUTES.toNanos(30);
    public long elevationWindowNs = TimeUnit.MINUTES.toNanos(10);
    public long attachmentDelayNs = TimeUnit.MINUTES.toNanos(10);
    public long startupWaitNs = TimeUnit.SECONDS.toNanos(10);
    public long surveyTimeoutNs = TimeUnit.SECONDS.toNanos(5);
    public int maxCopies = DEFAULT_COPIES;
    public boolean adaptsCopies;
    public int maxAdaptiveCopies = 16_384;
    public int minRedundancy = 1;
    public int maxPrefetchedExtents;
    public long maxPrefetchedBytes;
    public boolean hasAsyncTableChanges;
    public int maxPendingTableChanges = 4_096;
    public boolean balances = true;
    public boolean appliesReplicaCounts;
    public Consumer<Chunk> chunkListener = ignored -> {};
    public LeaseHintListener leaseHintListener = (chunk, mayOwn) -> {};
    public @Nullable GrantListener grantListener;
    public LongConsumer chunkCapabilityListener = ignored -> {};

    public LongSupplier random = () -> UUID.randomUUID().getLeastSignificantBits();

    /** Without a clock, time advances only with each poll. */
    public @Nullable NanoClock clock;

    /** Conversions are not measured, so a high bound for adaptive copies does not apply to them. */
    public int maxConversions() {
        return adaptsCopies ? Math.min(maxCopies, DEFAULT_COPIES) : maxCopies;
    }
}
