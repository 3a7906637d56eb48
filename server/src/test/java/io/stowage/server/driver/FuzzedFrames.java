package io.stowage.server.driver;

import io.aeron.Aeron;
import io.aeron.FragmentAssembler;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.cluster.ConsensusModule;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.logbuffer.Header;
import io.aeron.protocol.HeaderFlyweight;
import io.stowage.server.aeron.GuardedMember;
import io.stowage.server.cluster.join.CheckedConsensusFilter;
import io.stowage.server.cluster.join.CheckedConsensusFilter.Outcome;
import io.stowage.server.cluster.join.ConsensusDatagrams;
import io.stowage.server.config.EncryptionMode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NoOpIdleStrategy;
import org.agrona.concurrent.NoOpLock;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A Jazzer target that sends datagrams to a receive port and a send port of a real media driver on loopback. Aeron is
 * the oracle: its driver and client must report no error, and deliver only frames that were sent as frames. The receive
 * port is a member's consensus port, and {@link CheckedConsensusFilter} is the oracle of its filter.
 *
 * <p>The first byte of the input says whether the stream is set up, and the second chooses the member's state. A
 * sequence of steps follows. Each takes one of the valid {@link #TEMPLATES}, replaces some of its words, and may change
 * its length. Every input has a new incoming stream.
 */
public final class FuzzedFrames implements AutoCloseable {
    static final int STREAM = ConsensusModule.Configuration.consensusStreamId();
    static final int TERM = 1 << 16;
    /** Stands for the session ID of the current incoming stream. */
    static final int IN = 0x5E55_1011;
    /** The session ID of the outgoing stream. */
    static final int OUT = 7;

    static final int DATA = HeaderFlyweight.HDR_TYPE_DATA << 16 | 0xC000;
    static final int PAD = 0xC000;
    static final int[] SETUP = {40, HeaderFlyweight.HDR_TYPE_SETUP << 16, 0, IN, STREAM, 0, 0, TERM, 1408, 0};
    static final int[] STATUS = {36, HeaderFlyweight.HDR_TYPE_SM << 16, OUT, STREAM, 0, 0, TERM / 2, 0, 0};
    static final int[] NAK = {28, HeaderFlyweight.HDR_TYPE_NAK << 16, OUT, STREAM, 0, 0, 64};
    static final int[] ERROR = {44, HeaderFlyweight.HDR_TYPE_ERR << 16, OUT, STREAM, 0, 0, 0, 0, 1, 4, 0};
    private static final int[][] AERON_TEMPLATES = {
        SETUP,
        STATUS,
        NAK,
        ERROR,
        {40, HeaderFlyweight.HDR_TYPE_RTTM << 16 | 0x8000, IN, STREAM, 0, 0, 0, 0, 0, 0},
        {0, DATA, 256, IN, STREAM, 0, 0, 0},
        {64, PAD, 0, IN, STREAM, 0, 0, 0},
        {32, DATA, 0, IN, STREAM, 0, 0, 0, 32, DATA, 32, IN, STREAM, 0, 0, 0},
        data(0, 64),
        data(32, 96),
        data(64, 64)
    };
    private static final int[][] TEMPLATES = Stream.concat(
                    Stream.of(AERON_TEMPLATES),
                    ConsensusDatagrams.all(IN).stream().map(FuzzedFrames::words))
            .toArray(int[][]::new);
    private static final List<GuardedMember> MEMBERS = List.of(GuardedMember.values());
    private static final int[] EDGES = {-1, -32, 1, 31, TERM, TERM - 32, 1 << 30, Integer.MAX_VALUE, Integer.MIN_VALUE};
    private static final int MAX_STEPS = 16;
    private static final int INPUTS_PER_DRIVER = 200;
    private static @Nullable FuzzedFrames shared;
    private static int inputCount;

    private final List<Throwable> errors = new ArrayList<>();
    private final CheckedConsensusFilter filter;
    private final CrowdedDriver driver;
    private final Aeron aeron;
    private final Subscription subscription;
    private final FragmentAssembler assembler = new FragmentAssembler((_, _, _, _) -> {});
    private final DatagramChannel socket;
    private final List<SocketAddress> ports = new ArrayList<>();
    private long nowNs;
    private int session = 1_000;
    private int deliveredCount;

    FuzzedFrames(final boolean hasEncryption) throws IOException {
        filter = new CheckedConsensusFilter(hasEncryption ? EncryptionMode.OPTIONAL : EncryptionMode.OFF);
        driver = CrowdedDriver.launch(
                new MediaDriver.Context()
                        .aeronDirectoryName(Aeron.Context.generateRandomDirName())
                        .dirDeleteOnShutdown(true)
                        .sharedIdleStrategy(NoOpIdleStrategy.INSTANCE)
                        .threadingMode(ThreadingMode.INVOKER)
                        .nanoClock(() -> nowNs)
                        .counterValuesBufferLength(1 << 20)
                        .termBufferSparseFile(true)
                        .performStorageChecks(false)
                        .errorHandler(errors::add),
                filter);
        aeron = Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(driver.driver().aeronDirectoryName())
                .useConductorAgentInvoker(true)
                .clientLock(NoOpLock.INSTANCE)
                .driverAgentInvoker(driver.driver().sharedAgentInvoker())
                .errorHandler(errors::add));
        socket = DatagramChannel.open().bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0));
        subscription = aeron.addSubscription("aeron:udp?endpoint=127.0.0.1:0", STREAM);
        final Publication publication = aeron.addExclusivePublication(
                "aeron:udp?term-length=64k|init-term-id=0|term-id=0|term-offset=0|session-id=" + OUT
                        + "|endpoint=127.0.0.1:" + socket.socket().getLocalPort(),
                STREAM);
        work();
        socket.configureBlocking(false);
        SocketAddress sender = null;
        while (sender == null) {
            work();
            sender = socket.receive(ByteBuffer.allocate(64));
        }
        ports.add(sender);
        final String endpoint = Objects.requireNonNull(subscription.resolvedEndpoint());
        ports.add(new InetSocketAddress(
                InetAddress.ofLiteral("127.0.0.1"), Integer.parseInt(endpoint.substring(endpoint.indexOf(':') + 1))));
        while (publication.offer(new UnsafeBuffer(bytes(data(0, 512)))) < 0) {
            send(STATUS);
        }
    }

    /** Returns an input for each template and each state of the member. */
    public static List<byte[]> corpus() {
        final List<byte[]> inputs = new ArrayList<>();
        for (byte member = 0; member < MEMBERS.size(); member++) {
            for (byte template = 0; template < TEMPLATES.length; template++) {
                // The zeros repeat the setup frame, and give a mutation bytes to change.
                inputs.add(new byte[] {1, member, template, 0, 0, 0, 0, 0, 0, 0});
            }
        }
        return inputs;
    }

    /** Returns what the consensus filter of the current driver has done. */
    public static Set<Outcome> outcomes() {
        return Objects.requireNonNull(shared).filter.outcomes();
    }

    public static void fuzzerTestOneInput(final byte[] input) {
        try {
            if (shared == null || ++inputCount % INPUTS_PER_DRIVER == 0) {
                CloseHelper.close(shared);
                shared = new FuzzedFrames(inputCount / INPUTS_PER_DRIVER % 2 == 1);
            }
            shared.run(input);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static void fuzzerTearDown() {
        CloseHelper.close(shared);
        shared = null;
        inputCount = 0;
    }

    private void run(final byte[] input) throws IOException {
        final ByteBuffer steps = ByteBuffer.wrap(Arrays.copyOf(input, input.length + 32));
        newStream();
        if (steps.get() % 4 != 0) {
            send(SETUP);
        }
        filter.become(MEMBERS.get(Math.floorMod(steps.get(), MEMBERS.size())));
        for (int step = 0; step < MAX_STEPS && steps.position() < input.length; step++) {
            final int[] words = TEMPLATES[Math.floorMod(steps.get(), TEMPLATES.length)].clone();
            final int changes = steps.get();
            for (int i = 0; i < (changes & 3); i++) {
                final int index = Math.floorMod(steps.get(), words.length);
                final int kind = steps.get();
                words[index] = kind < 0 ? steps.getInt() : kind < 64 ? kind % 8 * 32 : EDGES[kind % EDGES.length];
            }
            final byte[] datagram = bytes(words);
            send(changes > 100 ? Arrays.copyOf(datagram, steps.get() & 0xFF) : datagram);
        }
    }

    /** Returns a data frame whose payload would be harmful if it were read as a header. */
    static int[] data(final int termOffset, final int length) {
        final int[] words = Arrays.copyOf(new int[] {length, DATA, termOffset, IN, STREAM}, length / Integer.BYTES);
        words[6] = (int) ConsensusDatagrams.tag();
        words[7] = (int) (ConsensusDatagrams.tag() >>> Integer.SIZE);
        Arrays.fill(words, 8, words.length, Integer.MAX_VALUE);
        return words;
    }

    void newStream() {
        session++;
        deliveredCount = 0;
    }

    int deliveredCount() {
        return deliveredCount;
    }

    long invalidCount() {
        return aeron.countersReader().getCounterValue(SystemCounterDescriptor.INVALID_PACKETS.id());
    }

    void send(final int[] words) throws IOException {
        send(bytes(words));
    }

    private void send(final byte[] datagram) throws IOException {
        for (final SocketAddress port : ports) {
            socket.send(ByteBuffer.wrap(datagram), port);
        }
        work();
    }

    private byte[] bytes(final int[] words) {
        final ByteBuffer bytes =
                ByteBuffer.allocate(words.length * Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        Arrays.stream(words).forEach(word -> bytes.putInt(word == IN ? session : word));
        return bytes.array();
    }

    private static int[] words(final byte[] datagram) {
        final int[] words = new int[Math.ceilDiv(datagram.length, Integer.BYTES)];
        ByteBuffer.wrap(Arrays.copyOf(datagram, words.length * Integer.BYTES))
                .order(ByteOrder.LITTLE_ENDIAN)
                .asIntBuffer()
                .get(words);
        return words;
    }

    private void work() {
        for (int cycle = 0; cycle < 6; cycle++) {
            nowNs += TimeUnit.MILLISECONDS.toNanos(5);
            driver.driver().sharedAgentInvoker().invoke();
            aeron.conductorAgentInvoker().invoke();
            subscription.poll(this::onFragment, Integer.MAX_VALUE);
        }
        // Aeron passes on the text of a well-formed error frame.
        errors.removeIf(error -> String.valueOf(error.getMessage()).startsWith("WARN - onPublicationError:"));
        if (!errors.isEmpty()) {
            throw new AssertionError("Aeron has reported " + errors, errors.getFirst());
        }
    }

    private void onFragment(final DirectBuffer buffer, final int offset, final int length, final Header header) {
        deliveredCount++;
        if (length < 0 || length > 256 || header.streamId() != STREAM || header.termOffset() != header.offset()) {
            throw new AssertionError("Aeron has delivered a frame that was never sent");
        }
        assembler.onFragment(buffer, offset, length, header);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(socket, aeron, driver);
    }
}
