package io.stowage.sim.store;

import io.stowage.client.SessionContext;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;

/** Lets a blocking call of the SDK wait in virtual time. */
public record VirtualSession(Runnable tick) implements IdleStrategy {
    /** Returns the simulated extent manager's settings, with which each wait runs {@code tick}. */
    public static SessionContext of(final int em, final NanoClock clock, final Runnable tick) {
        return new SessionContext().senderId(em).nanoClock(clock).idleStrategy(new VirtualSession(tick));
    }

    @Override
    public void idle(final int workCount) {
        idle();
    }

    @Override
    public void idle() {
        tick.run();
    }

    @Override
    public void reset() {}
}
