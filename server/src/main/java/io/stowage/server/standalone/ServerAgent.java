package io.stowage.server.standalone;

import io.aeron.Aeron;
import io.aeron.Subscription;
import io.stowage.server.admin.HostStatus;
import io.stowage.server.admin.LoopMeter;
import io.stowage.server.admin.ServerCounter;
import io.stowage.server.admin.ServerCounters;
import io.stowage.server.datagram.DatagramAdapter;
import io.stowage.server.driver.MediaContext;
import io.stowage.server.host.FeatureLevelUpgrade;
import io.stowage.server.host.Host;
import io.stowage.server.host.MachineSetup;
import io.stowage.server.ingress.RequestAdapter;
import io.stowage.server.ingress.RequestBatch;
import io.stowage.server.ingress.UnloggedKeepAlives;
import io.stowage.server.lifecycle.HostFailedException;
import io.stowage.server.lifecycle.ServerException;
import io.stowage.server.session.AccessControl;
import io.stowage.server.session.SessionSupervisor;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The standalone server's main loop: it receives requests, journals them, applies them and replies. A failure to
 * journal or apply ends the loop, because the state might no longer match the journal; a restart replays the journal.
 */
final class ServerAgent implements Agent {
    private static final Logger LOGGER = LoggerFactory.getLogger(ServerAgent.class);
    private static final String NAME = "stowage-server";
    private static final long SLOW_TICK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long SPACE_CHECK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /**
     * The interval for invoking the Aeron client's conductor and a threadless driver, and for reading the log's clock.
     * Their deadlines are milliseconds or megabytes away, while a duty cycle takes less than a microsecond.
     */
    private static final long CONDUCTOR_INTERVAL_NS = TimeUnit.MICROSECONDS.toNanos(10);

    /** The interval for publishing counters. Their readers poll at most once a second. */
    private static final long PUBLISH_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(1);

    /** A subscription, and the adapter that handles its frames. */
    record Ingress(Subscription subscription, RequestAdapter adapter) {}

    /**
     * The components that receive requests and send replies. {@code datagrams} is null if the datagram listener is
     * disabled.
     */
    record Clients(
            List<Ingress> ingresses,
            @Nullable DatagramAdapter datagrams,
            SessionSupervisor supervisor,
            UnloggedKeepAlives keepAlives,
            ReplyPublisher replies) {}

    private final Aeron aeron;
    private final AgentInvoker aeronInvoker;
    private final @Nullable AgentInvoker driverInvoker;
    private final MediaContext media;
    private final NanoClock nanoClock;
    private final IdleStrategy idleStrategy;
    private final long tickIntervalNs;
    private final List<Ingress> ingresses;
    private final @Nullable DatagramAdapter datagrams;
    private final SessionSupervisor supervisor;
    private final RequestBatch batch;
    private final CommandLog log;
    private final HostStatus status;
    private final AccessControl access;
    private final LoopMeter meter;
    private final MachineSetup machine;
    private final int fragmentLimit;
    private final HostEntries hostEntries;
    private final FeatureLevelUpgrade upgrade;
    private final FeatureLevelUpgrade.Entry raiseEntry;
    private final UnloggedKeepAlives keepAlives;
    private final ReplyPublisher replies;
    private final ServerCounters counters;
    private final LongSupplier errorCount;
    private final ErrorHandler errors;

    private long nowNs;
    private long nextConductorNs;
    private long nextSlowTickNs;
    private volatile long lastSlowTickNs;
    private long nextLogTickNs;
    private long nextSpaceCheckNs;
    private long nextPublishNs;
    private boolean countersChanged;
    private boolean hadSpace = true;
    private volatile @Nullable Throwable fault;
    private volatile @Nullable Throwable failure;
    private volatile boolean ended;

    ServerAgent(
            final StandaloneServer.Context ctx,
            final Aeron aeron,
            final @Nullable AgentInvoker driverInvoker,
            final Host host,
            final RecoveredState state,
            final Clients clients,
            final ServerCounters counters) {
        this.aeron = aeron;
        this.aeronInvoker = aeron.conductorAgentInvoker();
        this.driverInvoker = driverInvoker;
        this.media = ctx.media();
        this.nanoClock = ctx.nanoClock();
        this.idleStrategy = ctx.idleStrategySupplier().get();
        this.tickIntervalNs = TimeUnit.MILLISECONDS.toNanos(ctx.tickIntervalMs());
        this.ingresses = clients.ingresses();
        this.datagrams = clients.datagrams();
        this.supervisor = clients.supervisor();
        this.batch = state.batch();
        this.log = state.log();
        this.status = host.status();
        this.access = ctx.sessions().access();
        this.meter = state.meter();
        this.machine = new MachineSetup(ctx.machine());
        this.fragmentLimit = ctx.maxBatchCommands();
        this.hostEntries = state.entries();
        this.upgrade = state.upgrade();
        this.raiseEntry = (level, release) -> {
            hostEntries.addRaiseLevel(batch, level, release, ctx.configuredLimits());
            log.process(batch, clients.replies(), nowNs);
            LOGGER.info("the feature level is now {}", level);
        };
        this.keepAlives = clients.keepAlives();
        this.replies = clients.replies();
        this.counters = counters;
        this.errorCount = host.errors()::count;
        this.errors = host.errors();
    }

    @Override
    public void onStart() {
        machine.pinThread();
        nowNs = nanoClock.nanoTime();
        nextConductorNs = nowNs;
        nextSlowTickNs = nowNs;
        nextLogTickNs = nowNs + tickIntervalNs;
        nextSpaceCheckNs = nowNs;
        nextPublishNs = nowNs;
    }

    @Override
    public int doWork() {
        nowNs = nanoClock.nanoTime();
        int workCount = 0;
        if (nowNs - nextConductorNs >= 0) {
            nextConductorNs = nowNs + CONDUCTOR_INTERVAL_NS;
            workCount += invokeAeron();
            log.readClock(batch);
            workCount += log.answer(status, access);
            media.deserted(!supervisor.hasSessions());
            nowNs = nanoClock.nanoTime(); // exclude the work above from the batch time
        }
        workCount += pollIngress();
        workCount += addHostEntries();
        workCount += processBatch();
        workCount += supervisor.doWork(nowNs);
        if (nowNs - nextSlowTickNs >= 0) {
            workCount += slowTick();
        }
        if (workCount == 0) {
            prepareNext();
        }
        countersChanged |= workCount > 0;
        if (countersChanged && nowNs - nextPublishNs >= 0) {
            nextPublishNs = nowNs + PUBLISH_INTERVAL_NS;
            countersChanged = false;
            publishCounters();
        }
        return workCount;
    }

    @Override
    public String roleName() {
        return NAME;
    }

    /** Closes the sessions, and waits briefly for pending messages to be delivered. */
    @Override
    public void onClose() {
        if (!aeron.isClosed()) {
            nowNs = nanoClock.nanoTime();
            supervisor.endAll(nowNs);
            final long deadlineNs = nowNs + SessionSupervisor.ENDING_TIMEOUT_NS;
            while (supervisor.hasPendingWork() && nowNs - deadlineNs < 0 && !aeron.isClosed()) {
                nowNs = nanoClock.nanoTime();
                idleStrategy.idle(supervisor.doWork(nowNs) + invokeDriverAndClient());
            }
        }
        ended = true;
    }

    /** Returns a value that changes ten times a second while the loop runs. Thread-safe. */
    long progress() {
        return lastSlowTickNs;
    }

    /** Returns whether the loop has stopped or failed. Thread-safe. */
    boolean hasEnded() {
        return ended || failure != null;
    }

    /**
     * Makes the main loop stop at its next periodic check, every 100 ms, because another component has failed.
     * Thread-safe.
     */
    void end(final Throwable why) {
        fault = why;
    }

    /** Returns the error that ended the loop, or null. Thread-safe. */
    @Nullable
    Throwable failure() {
        return failure;
    }

    private int invokeAeron() {
        final int workCount = invokeDriverAndClient();
        if (aeron.isClosed()) {
            throw fail(new ServerException(
                    "the media driver is gone, or this process stalled for longer than the liveness timeout;"
                            + " restart the server"));
        }
        return workCount;
    }

    private int invokeDriverAndClient() {
        final int driverWork = driverInvoker == null ? 0 : driverInvoker.invoke();
        return driverWork + aeronInvoker.invoke();
    }

    private int pollIngress() {
        int workCount = 0;
        boolean isFull = false;
        for (int i = 0; i < ingresses.size(); i++) {
            final Ingress ingress = ingresses.get(i);
            final int taken = ingress.adapter().poll(ingress.subscription(), fragmentLimit, nowNs);
            isFull |= taken == fragmentLimit;
            workCount += taken;
        }
        if (datagrams != null) {
            workCount += datagrams.poll(fragmentLimit);
        }
        meter.recordBacklog(isFull, meter.isRecorded() ? supervisor.waitingBytes() : 0);
        return workCount;
    }

    private int addHostEntries() {
        if (hostEntries.isEmpty() || !log.hasSpace()) {
            return 0;
        }
        hostEntries.drainTo(batch, keepAlives);
        return 1;
    }

    private int processBatch() {
        try {
            return log.process(batch, replies, nowNs);
        } catch (final RuntimeException | Error e) {
            throw fail(e);
        }
    }

    private void prepareNext() {
        try {
            log.prepareNext();
        } catch (final RuntimeException | Error e) {
            throw fail(e);
        }
    }

    private int slowTick() {
        nextSlowTickNs = nowNs + SLOW_TICK_INTERVAL_NS;
        lastSlowTickNs = nowNs;
        final Throwable externalFault = fault;
        if (externalFault != null) {
            throw fail(externalFault);
        }
        if (nowNs - nextLogTickNs >= 0) {
            nextLogTickNs = nowNs + tickIntervalNs;
            hostEntries.tickIsDue();
        }
        if (nowNs - nextSpaceCheckNs >= 0) {
            nextSpaceCheckNs = nowNs + SPACE_CHECK_INTERVAL_NS;
            checkSpace();
            raiseLevel();
        }
        return supervisor.tick(nowNs);
    }

    private void raiseLevel() {
        try {
            if (log.hasSpace()) {
                upgrade.raiseServing(access.outdated(), raiseEntry);
            }
        } catch (final RuntimeException | Error e) {
            throw fail(e);
        }
    }

    private void checkSpace() {
        final boolean hasSpace = log.checkSpace();
        if (hasSpace != hadSpace) {
            hadSpace = hasSpace;
            counters.set(ServerCounter.DISK_FULL, hasSpace ? 0 : 1);
            if (hasSpace) {
                LOGGER.info("the journal has free space again: commands are accepted");
            } else {
                LOGGER.error(
                        "the journal's disk has {} bytes free, {} are needed: commands are refused until there is space",
                        log.freeBytes(),
                        log.neededBytes());
            }
        }
    }

    private void publishCounters() {
        long dropped = 0;
        long refused = 0;
        for (int i = 0; i < ingresses.size(); i++) {
            dropped += ingresses.get(i).adapter().droppedCount();
            refused += ingresses.get(i).adapter().refusedCount();
        }
        if (datagrams != null) {
            dropped += datagrams.droppedCount();
            counters.set(ServerCounter.DATAGRAMS_DROPPED, datagrams.droppedCount());
            refused += datagrams.refusedCount();
        }
        counters.set(ServerCounter.DROPPED, dropped);
        counters.set(ServerCounter.REFUSED, refused);
        meter.publish(counters);
        counters.set(ServerCounter.QUERIES, meter.queryCount());
        counters.set(ServerCounter.REPLIES_WAITING, supervisor.waitingBytes());
        counters.set(ServerCounter.JOURNAL_POSITION, log.position());
        counters.set(ServerCounter.REPLIES, replies.sentCount());
        counters.set(ServerCounter.BACK_PRESSURE, supervisor.queuedCount());
        counters.set(ServerCounter.ERRORS, errorCount.getAsLong());
    }

    private AgentTerminationException fail(final Throwable cause) {
        failure = cause;
        LOGGER.error("the server is stopping: {}", cause.getMessage(), cause);
        errors.onError(new HostFailedException(String.valueOf(cause.getMessage()), cause));
        return new AgentTerminationException(cause);
    }
}
