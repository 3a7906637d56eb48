package io.stowage.client.keeper;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** The optional values of an {@link ExtentKeeper.Context}, which documents and checks them. */
final class KeeperSettings {
    long compareIntervalNs = TimeUnit.MINUTES.toNanos(10);
    long policyScanIntervalNs = TimeUnit.MINUTES.toNanos(1);
    long slowIdleNs = TimeUnit.MINUTES.toNanos(60);
    long normalIdleNs = TimeUnit.MINUTES.toNanos(30);
    long elevationWindowNs = TimeUnit.MINUTES.toNanos(10);
    long attachmentDelayNs = TimeUnit.MINUTES.toNanos(10);
    int maxCopies = 16;
    int minRedundancy = 1;
    int maxPrefetchedExtents;
    long maxPrefetchedBytes;
    boolean balances = true;
    Consumer<Chunk> chunkListener = _ -> {};
    LeaseHintListener leaseHintListener = (_, _) -> {};
    LongConsumer chunkCapabilityListener = _ -> {};
}
