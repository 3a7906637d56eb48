package io.stowage.bench.micro;

import io.stowage.bench.fleet.BenchFleet;
import io.stowage.bench.fleet.FleetShape;
import io.stowage.codecs.KeepAliveReplyDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.SpaceReplyDecoder;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.KeepAliveWriter;
import io.stowage.engine.command.ReplySink;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.local.Sender;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/** Times keepalives and space queries, visiting the chunks in random order. */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@State(Scope.Thread)
public class ChunkBenchmark implements ReplySink {
    private static final double FILL_SHARE = 0.5;
    private static final long SEED = 5707;

    /** The number of chunks in the cluster. */
    @Param({"100", "1000", "10000"})
    public int chunks;

    private final Sender operator = new Sender(Role.OPERATOR, 0, 1, 1);
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final KeepAliveReplyDecoder alive = new KeepAliveReplyDecoder();
    private final SpaceReplyDecoder space = new SpaceReplyDecoder();
    private @Nullable LocalEngine local;
    private int[] ids = {};
    private int[] order = {};
    private long[] fences = {};
    private long[] capacities = {};
    private int turn;
    private long answer;

    public ChunkBenchmark() {}

    /** Builds a half-full cluster, and shuffles the order in which its chunks are visited. */
    @Setup(Level.Trial)
    public void build() {
        final FleetShape shape = new FleetShape(chunks);
        local = BenchFleet.start(shape.limits());
        ids = new BenchFleet(local).build(shape, FILL_SHARE);
        order = new int[chunks];
        fences = new long[chunks];
        capacities = new long[chunks];
        final Random random = new Random(SEED);
        for (int i = 0; i < chunks; i++) {
            fences[i] = -1;
            capacities[i] = shape.capacityBytes(i);
            final int other = random.nextInt(i + 1);
            order[i] = order[other];
            order[other] = i;
        }
    }

    /** Frees the engine's memory. */
    @TearDown(Level.Trial)
    public void close() {
        local().close();
    }

    /**
     * Sends the next chunk's keepalive. Returns the log position (fence) from the reply, and saves it for that chunk's
     * next keepalive.
     */
    @Benchmark
    public long keepAlive() {
        final LocalEngine engine = local();
        final int index = next();
        final KeepAliveWriter request = engine.keepAlive(operator.actFor(ids[index]), fences[index]);
        request.tier(Tier.CAPACITY, capacities[index]);
        engine.submit(request.encodedLength(), this);
        fences[index] = answer;
        return answer;
    }

    /** Queries the next chunk's space, and returns its free bytes. */
    @Benchmark
    public long spaceView() {
        final LocalEngine engine = local();
        engine.submit(engine.spaceQuery(operator.actFor(0), ids[next()]).encodedLength(), this);
        return answer;
    }

    @Override
    public void onReply(final long sessionId, final DirectBuffer reply, final int offset, final int length) {
        header.wrap(reply, offset);
        final ResultCode result;
        if (header.templateId() == KeepAliveReplyDecoder.TEMPLATE_ID) {
            alive.wrapAndApplyHeader(reply, offset, header);
            result = alive.header().result();
            answer = alive.fence();
        } else {
            space.wrapAndApplyHeader(reply, offset, header);
            result = space.header().result();
            final SpaceReplyDecoder.RowsDecoder rows = space.rows();
            answer = rows.hasNext() ? rows.next().free() : -1;
        }
        if (result != ResultCode.OK || answer <= 0) {
            throw new IllegalStateException(
                    "template " + header.templateId() + " was answered " + result + ", " + answer);
        }
    }

    @Override
    public void onEvent(final Role role, final int id, final DirectBuffer event, final int offset, final int length) {}

    private int next() {
        turn = turn + 1 == order.length ? 0 : turn + 1;
        return order[turn];
    }

    private LocalEngine local() {
        return Objects.requireNonNull(local);
    }
}
