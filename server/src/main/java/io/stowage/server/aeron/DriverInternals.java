package io.stowage.server.aeron;

import io.aeron.CncFileDescriptor;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.Receiver;
import io.aeron.driver.Sender;
import io.aeron.status.HeartbeatTimestamp;
import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.Selector;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.broadcast.BroadcastBufferDescriptor;
import org.agrona.concurrent.ringbuffer.ManyToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBuffer;
import org.agrona.concurrent.status.CountersReader;

/**
 * The parts of a media driver in shared threading mode that {@code DriverScheduler} needs. Aeron has no accessors for
 * its agents and its selector, so they are found by reflection; a version that moves them fails at startup.
 */
public final class DriverInternals {
    private final MediaDriver.Context context;
    private final Agent all;
    private final Sender sender;
    private final Receiver receiver;
    private final Selector selector;
    private final Runnable wakeUp;
    private final RingBuffer commands;
    private final UnsafeBuffer broadcasts;

    public DriverInternals(final MediaDriver driver, final MappedByteBuffer cnc) {
        context = driver.context();
        all = ((AgentRunner) AeronFields.get(driver, "sharedRunner")).agent();
        final Agent[] agents = (Agent[]) AeronFields.get(all, "agents");
        sender = (Sender) agents[0];
        receiver = (Receiver) agents[1];
        // A selector of our own would delay the closing of sockets, and so the reuse of their ports.
        selector = (Selector) AeronFields.get(context, "dataTransportPoller", "selector");
        wakeUp = selector::wakeup;
        final UnsafeBuffer metaData = CncFileDescriptor.createMetaDataBuffer(cnc);
        commands = new ManyToOneRingBuffer(CncFileDescriptor.createToDriverBuffer(cnc, metaData));
        broadcasts = CncFileDescriptor.createToClientsBuffer(cnc, metaData);
    }

    /** Sends at most one datagram of each stream. */
    public void send() {
        run(sender);
    }

    public void receive() {
        run(receiver);
    }

    /** Runs a whole duty cycle, which also updates flow control and checks timers. */
    public void runCycle() {
        run(all);
    }

    private void run(final Agent agent) {
        try {
            agent.doWork();
        } catch (final Exception e) {
            context.countedErrorHandler().onError(e);
        }
    }

    /** Blocks until a data socket is readable, and returns whether one is. The timeout is at least a millisecond. */
    public boolean awaitData(final long timeoutNs) {
        try {
            return selector.select(key -> {}, Math.max(1, TimeUnit.NANOSECONDS.toMillis(timeoutNs))) > 0;
        } catch (final IOException e) {
            context.countedErrorHandler().onError(e);
            return true;
        }
    }

    /** Returns the action that ends {@link #awaitData}. */
    public Runnable wakeUp() {
        return wakeUp;
    }

    /** Returns a value that grows with each command from a client, and each response or notification to one. */
    public long controlPosition() {
        return commands.producerPosition()
                + commands.consumerPosition()
                + broadcasts.getLongVolatile(broadcasts.capacity()
                        - BroadcastBufferDescriptor.TRAILER_LENGTH
                        + BroadcastBufferDescriptor.TAIL_COUNTER_OFFSET);
    }

    /** Returns whether the IDs of all connected Aeron clients pass a test. */
    public boolean allClientsMatch(final LongPredicate test) {
        final CountersReader counters = context.countersManager();
        for (int id = 0;
                id <= counters.maxCounterId() && counters.getCounterState(id) != CountersReader.RECORD_UNUSED;
                id++) {
            if (counters.getCounterState(id) == CountersReader.RECORD_ALLOCATED
                    && counters.getCounterTypeId(id) == HeartbeatTimestamp.HEARTBEAT_TYPE_ID
                    && !test.test(counters.getCounterOwnerId(id))) {
                return false;
            }
        }
        return true;
    }
}
