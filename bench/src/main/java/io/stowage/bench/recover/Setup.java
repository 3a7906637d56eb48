package io.stowage.bench.recover;

import io.stowage.client.keeper.ExtentKeeper;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Tier;
import java.util.function.Consumer;

/**
 * How the store uses Stowage in one run.
 *
 * @param name identifies the setup within its scenario.
 * @param pace applies the keepers' limit on concurrent copies.
 * @param capBytesPerSecond the operator's cap on each node's copy traffic; 0 for none.
 */
record Setup(
        String name,
        int keepers,
        Consumer<ExtentKeeper.Context> pace,
        Route route,
        Provision provision,
        long capBytesPerSecond) {
    static final String CAPPED = "capped";

    private static final int CAP_PERIOD_BASE_SECONDS = 75;
    private static final int CAP_PERIOD_COPIES = 50;

    /** What copies the data, and the way that it takes. */
    enum Route {
        /** The SDK's copier and flow control, from daemon to daemon. */
        SDK,

        /** The application's own copier, from daemon to daemon. */
        DIRECT,

        /** The application's own copier, through the keeper's machine, whose network card is as fast as that of a node. */
        THROUGH_KEEPER
    }

    /** Returns the tutorial's settings, which are the defaults of {@code Replicas}. */
    static Setup tutorial(final int keepers) {
        return new Setup("tutorial", keepers, _ -> {}, Route.SDK, Provision.THICK, 0);
    }

    /** Returns a setup with the application's own copier, which erasure codes need. */
    static Setup ownAdaptive(final int keepers) {
        return new Setup(
                "own-adaptive", keepers, context -> context.adaptiveCopies(true), Route.DIRECT, Provision.THICK, 0);
    }

    /** Returns a setup with the application's own copier, and its default limit of 16 copies. */
    static Setup ownDefault(final int keepers) {
        return new Setup("own-default", keepers, _ -> {}, Route.DIRECT, Provision.THICK, 0);
    }

    static Setup ownRelayed(final int keepers) {
        return new Setup("own-relayed", keepers, ownAdaptive(keepers).pace, Route.THROUGH_KEEPER, Provision.THICK, 0);
    }

    /** Returns the tutorial's settings with a cap. The server also fails over when half of the segments are rebuilt. */
    static Setup capped(final int keepers, final Provision provision, final long capBytesPerSecond) {
        final String name = provision == Provision.THIN ? CAPPED + "-thin" : CAPPED;
        return new Setup(name, keepers, _ -> {}, Route.SDK, provision, capBytesPerSecond);
    }

    static Setup ownCapped(final int keepers, final long capBytesPerSecond) {
        return new Setup(
                "own-" + CAPPED, keepers, ownAdaptive(keepers).pace, Route.DIRECT, Provision.THICK, capBytesPerSecond);
    }

    boolean isCapped() {
        return capBytesPerSecond > 0;
    }

    /** Returns the shortest period over which the manual promises that the cap holds. */
    int capPeriodSeconds() {
        return CAP_PERIOD_BASE_SECONDS
                + (int) Math.ceilDiv(CAP_PERIOD_COPIES * Scenario.SEGMENT_BYTES, capBytesPerSecond);
    }

    int spaceClass() {
        return SpaceClass.of(Tier.CAPACITY, provision, Priority.NORMAL);
    }
}
