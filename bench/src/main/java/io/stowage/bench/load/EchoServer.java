package io.stowage.bench.load;

import io.aeron.Aeron;
import io.aeron.ControlledFragmentAssembler;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.Header;
import io.stowage.codecs.wire.Protocol;
import io.stowage.server.driver.EmbeddedDriver;
import io.stowage.server.driver.MediaContext;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The baseline for a server: answers each request with a recorded reply. Its media driver and Aeron client are
 * configured like the server's, and run in the same loop.
 */
final class EchoServer implements AutoCloseable {
    static final int REQUEST_STREAM_ID = Protocol.INGRESS_STREAM_ID;
    static final int REPLY_STREAM_ID = Protocol.INGRESS_STREAM_ID + 1;

    /** The maximum number of Aeron fragments read per poll, as in the real server. */
    private static final int FRAGMENT_LIMIT = 256;

    /** The interval between invocations of the media driver and the Aeron client conductor, as in the real server. */
    private static final long CONDUCTOR_INTERVAL_NS = TimeUnit.MICROSECONDS.toNanos(10);

    private static final int BUFFER_LENGTH = 4_096;

    private final String directory;
    private final EmbeddedDriver driver;
    private final AgentInvoker driverInvoker;
    private final Aeron aeron;
    private final AgentInvoker aeronInvoker;
    private final Subscription requests;
    private final ExclusivePublication publication;
    private final ControlledFragmentAssembler assembler = new ControlledFragmentAssembler(this::onRequest);
    private final UnsafeBuffer received = new UnsafeBuffer(new byte[BUFFER_LENGTH]);
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[BUFFER_LENGTH]);
    private final EchoReplies replies;
    private long nextConductorNs = System.nanoTime();

    EchoServer(final MediaContext like, final EchoReplies replies) {
        this.replies = replies;
        directory = like.aeronDirectoryName() + "-echo";
        driver = EmbeddedDriver.launch(
                like,
                Throwable::printStackTrace,
                settings -> settings.aeronDirectoryName(directory).dirDeleteOnStart(true));
        driverInvoker = Objects.requireNonNull(driver.invoker(), "threading mode INVOKER");
        aeron = Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(directory)
                .driverTimeoutMs(TimeUnit.NANOSECONDS.toMillis(like.livenessTimeoutNs()))
                .useConductorAgentInvoker(true)
                .driverAgentInvoker(driverInvoker)
                .errorHandler(thrownByTheCall -> {}));
        aeronInvoker = aeron.conductorAgentInvoker();
        requests = aeron.addSubscription(Protocol.IPC_CHANNEL, REQUEST_STREAM_ID);
        publication = aeron.addExclusivePublication(Protocol.IPC_CHANNEL, REPLY_STREAM_ID);
    }

    String aeronDirectoryName() {
        return directory;
    }

    int doWork() {
        final long nowNs = System.nanoTime();
        int workCount = 0;
        if (nowNs - nextConductorNs >= 0) {
            nextConductorNs = nowNs + CONDUCTOR_INTERVAL_NS;
            workCount += driverInvoker.invoke() + aeronInvoker.invoke();
        }
        return workCount + requests.controlledPoll(assembler, FRAGMENT_LIMIT);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(aeron, driver);
    }

    private ControlledFragmentHandler.Action onRequest(
            final DirectBuffer request, final int offset, final int length, final Header header) {
        // Read the whole request, as a real echo would, so that each cache line is fetched from the client's core.
        received.putBytes(0, request, offset, length);
        final int replyLength = replies.copyTo(buffer, received, 0);
        return publication.offer(buffer, 0, replyLength) > 0
                ? ControlledFragmentHandler.Action.CONTINUE
                : ControlledFragmentHandler.Action.ABORT;
    }
}
