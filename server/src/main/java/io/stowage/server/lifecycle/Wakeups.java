package io.stowage.server.lifecycle;

import io.aeron.Aeron;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.IdleStrategy;

/**
 * Lets the threads of a cluster member sleep, although Aeron expects them to poll.
 *
 * <p>On the path of a command, each thread wakes the next. Everything else, such as an election, a snapshot or a new
 * session, is <em>control activity</em>: all threads then poll, and slow down gradually when it ends. Every sleep has
 * a timeout, so a missing wake-up only delays work. Thread-safe.
 */
public final class Wakeups {
    /** The longest sleep of a thread without urgent timers. */
    public static final long MAX_SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** The longest sleep of a thread without timers, whose work always comes with a wake-up. */
    public static final long LONG_SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(400);

    private static final long GRID_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Processes on one machine share the clock. Their periodic tasks must not all take the cores at the same moment. */
    private static final long GRID_OFFSET_NS = ThreadLocalRandom.current().nextLong(GRID_NS);

    /** The sleep of a thread that polls. */
    public static final long MIN_SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(2);

    /** For this long after control activity, a thread that does any work wakes all the others. */
    private static final long ACTIVE_NS = TimeUnit.MILLISECONDS.toNanos(5);

    /** Conductors sleep this much longer than other threads, because the driver wakes them reliably. */
    private static final int CONDUCTOR_FACTOR = 10;

    private final Sleeper driver = new Sleeper();
    private final Sleeper standby = new Sleeper();
    private final Sleeper archive = new Sleeper();
    private final Sleeper consensus = new Sleeper();
    private final Sleeper service = new Sleeper();
    private final Sleeper tls = new Sleeper();
    private final Sleeper datagrams = new Sleeper();
    private final Set<Long> ownClients = ConcurrentHashMap.newKeySet();
    private volatile Sleeper[] conductors = {};
    private volatile long activityNs = System.nanoTime();
    private volatile boolean isEnabled;

    /** Makes the threads that start from now on sleep. Otherwise they poll, and wake-ups have no effect. */
    public void enable() {
        isEnabled = true;
    }

    public boolean isEnabled() {
        return isEnabled;
    }

    public Sleeper driver() {
        return driver;
    }

    /** Returns the sleeper of the media driver's own thread, while another thread runs the driver. */
    public Sleeper standby() {
        return standby;
    }

    public Sleeper archive() {
        return archive;
    }

    public Sleeper consensus() {
        return consensus;
    }

    public Sleeper service() {
        return service;
    }

    public Sleeper tls() {
        return tls;
    }

    public Sleeper datagrams() {
        return datagrams;
    }

    /** Starts or prolongs a period in which all threads poll. */
    public void onControlActivity() {
        final boolean wasActive = isActive();
        activityNs = System.nanoTime();
        if (!wasActive) {
            wakeAll();
        }
    }

    /** Returns whether there was control activity in the last few milliseconds. */
    public boolean isActive() {
        return System.nanoTime() - activityNs < ACTIVE_NS;
    }

    /** Returns how long a thread may sleep now: half the time since the last control activity, up to its own limit. */
    public long sleepNs(final long maxNs) {
        final long sleepNs = Math.max(MIN_SLEEP_NS, (System.nanoTime() - activityNs) / 2);
        return sleepNs < maxNs ? sleepNs : aligned(maxNs);
    }

    /**
     * Rounds a long sleep so that it ends together with those of other threads. Waking an idle core costs more than
     * what most periodic tasks do.
     */
    public static long aligned(final long sleepNs) {
        return sleepNs < GRID_NS
                ? sleepNs
                : sleepNs
                        + GRID_NS / 2
                        - Math.floorMod(System.nanoTime() + GRID_OFFSET_NS + sleepNs + GRID_NS / 2, GRID_NS);
    }

    /** Wakes the threads that exchange messages through Aeron. */
    public void wakeAll() {
        driver.wake();
        standby.wake();
        archive.wake();
        consensus.wake();
        service.wake();
        tls.wake();
    }

    /** Wakes the threads of {@link #connect} and {@link #conductorIdleStrategy}, which wait for the media driver. */
    public void wakeConductors() {
        for (final Sleeper conductor : conductors) {
            conductor.wake();
        }
    }

    /** Connects an Aeron client whose users wake the media driver when they publish, or can wait for its timeout. */
    public Aeron connect(final Aeron.Context context) {
        if (!isEnabled) {
            return Aeron.connect(context);
        }
        final Sleeper conductor = new Sleeper();
        final Aeron client = Aeron.connect(context.idleStrategy(conductorIdleStrategy(conductor)));
        client.addCloseHandler(() -> remove(conductor));
        addOwnClient(client);
        return client;
    }

    /** Records that the media driver need not poll for this client's publications. */
    public void addOwnClient(final Aeron client) {
        ownClients.add(client.clientId());
    }

    public boolean isOwnClient(final long clientId) {
        return ownClients.contains(clientId);
    }

    /** Returns the idle strategy for a thread that has work only when the media driver sets up or removes something. */
    public synchronized IdleStrategy conductorIdleStrategy(final Sleeper conductor) {
        final Sleeper[] extended = Arrays.copyOf(conductors, conductors.length + 1);
        extended[conductors.length] = conductor;
        conductors = extended;
        return new WakingIdleStrategy(this, conductor, MAX_SLEEP_NS, workCount -> {
            if (workCount == 0) {
                conductor.park(aligned(CONDUCTOR_FACTOR * sleepNs(MAX_SLEEP_NS / 5)));
            }
            return workCount == 0;
        });
    }

    private synchronized void remove(final Sleeper conductor) {
        conductors = Arrays.stream(conductors)
                .filter(each -> !each.equals(conductor))
                .toArray(Sleeper[]::new);
    }
}
