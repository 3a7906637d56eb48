package io.stowage.bench.recover;

import io.stowage.client.SessionContext;
import io.stowage.client.keeper.ExtentKeeper;
import java.util.List;
import java.util.function.DoubleSupplier;

/** Carries the data of a run's keepers, and keeps the virtual time. */
interface DataPath {
    long nowNs();

    /** Advances the clock until a keeper may have something to do, but not beyond a whole millisecond's limit. */
    void advance(long limitNs);

    /** Returns the bytes that have passed so far, for both directions of every node's card. */
    List<DoubleSupplier> linkTotals();

    Copies copies();

    /** Returns the settings of a keeper. {@code wake} runs when it should be polled. */
    ExtentKeeper.Context context(SessionContext session, SimulatedStore store, Runnable wake);
}
