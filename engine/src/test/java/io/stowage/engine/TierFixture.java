package io.stowage.engine;

import io.stowage.codecs.CommandKind;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.CreatePoolEncoder;
import io.stowage.codecs.EmHeartbeatEncoder;
import io.stowage.codecs.EmHeartbeatReplyDecoder;
import io.stowage.codecs.PoolsQueryEncoder;
import io.stowage.codecs.PoolsReplyDecoder;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.ReserveForAllocationEncoder;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.codecs.wire.KeepAliveWriter;
import io.stowage.codecs.wire.ReserveForAllocationWriter;
import io.stowage.codecs.wire.SpaceClasses;
import io.stowage.codecs.wire.SpaceRowsWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * An engine fixture with two pools of three nodes. Each node has one chunk with space for 100 segments in each tier.
 * Chunks 1 to 3 are in the default pool, and 4 to 6 in pool 2.
 */
final class TierFixture extends EngineFixture {
    static final int EM = 1;
    static final int FAST = SpaceClasses.of(Tier.PERFORMANCE, Provision.THICK, Priority.NORMAL);
    static final int PINNED = SpaceClasses.of(Tier.PERFORMANCE, Provision.THICK, Priority.PRIORITIZED);

    private long version = 1;

    TierFixture(final int level) {
        super(level);
        setConfig(ConfigKey.CHUNK_SESSION_TIMEOUT_MS, 3_600_000);
        setConfig(ConfigKey.MODE_STAY_MS, 0);
        setConfig(ConfigKey.REBUILD_HEADROOM, 0);
        local.require(local.submit(
                local.begin(new CreatePoolEncoder(), operator()).name("other").encodedLength()));
        for (int node = 1; node <= 6; node++) {
            registerNode("10.0.0." + node, "n" + node, "z", "r" + node);
            local.require(local.registerChunk(
                    operator(), IpAddresses.parse("10.0.0." + node), 10_000, node > 3 ? "other" : "", 0, 0));
            keepAlive(node, 0);
        }
        connectEm(EM, 1);
    }

    void keepAlive(final int chunk, final int runningSinks) {
        final KeepAliveWriter alive = local.keepAlive(sender(Role.CHUNK, chunk, 1), -1);
        alive.fields().runningSinks(runningSinks);
        alive.tier(Tier.CAPACITY, 100 * EXTENT);
        alive.tier(Tier.PERFORMANCE, 100 * EXTENT);
        local.require(local.submit(alive.encodedLength()));
    }

    /**
     * Reports the given numbers of normal and pinned segments in the {@code PERFORMANCE} tier of each chunk of the
     * default pool, then advances one second.
     */
    void reportSegments(final int normal, final int pinned) {
        reportBegin(EM, ++version);
        final SpaceRowsWriter rows = local.reportRows(em(EM, 1), version);
        long checksum = 0;
        for (int chunk = 1; chunk <= 3; chunk++) {
            checksum += rows.row(chunk, FAST, normal, normal * EXTENT, 0, 0)
                    + rows.row(chunk, PINNED, pinned, pinned * EXTENT, 0, 0);
        }
        local.require(local.submit(rows.encodedLength()));
        local.require(reportEnd(EM, version, 6, checksum, 1 << 3));
        tick(1_000);
    }

    /**
     * Requests one extent of three replicas in the default pool, unless {@code customizer} changes these fields, and
     * returns the reply's item. {@code existing} lists the chunks that already hold segments of the extent.
     */
    ReserveForAllocationReplyDecoder.ItemsDecoder reserve(
            final int spaceClass,
            final Purpose purpose,
            final Consumer<ReserveForAllocationEncoder.ItemsEncoder> customizer,
            final int... existing) {
        final ReserveForAllocationWriter request = local.allocation(em(EM, 1), version);
        customizer.accept(request.item(spaceClass).purpose(purpose).extents(1).replicas((short) 3));
        Arrays.stream(existing).forEach(request::existing);
        local.submit(request.encodedLength());
        return grantedItem();
    }

    /**
     * Sends an extent manager's heartbeat that reports how many commands of {@code kind} are running and waiting for
     * {@code chunk}, and returns the reply.
     */
    EmHeartbeatReplyDecoder heartbeat(final CommandKind kind, final int chunk, final int running, final int waiting) {
        final EmHeartbeatEncoder heartbeat = local.begin(new EmHeartbeatEncoder(), em(EM, 1));
        heartbeat
                .quotasCount(1)
                .next()
                .grantSeen(0)
                .chunk(chunk)
                .kind(kind)
                .executing(running)
                .waiting(waiting)
                .allowed(0);
        heartbeat.unusableCount(0);
        local.require(local.submit(heartbeat.encodedLength()));
        return local.reply(new EmHeartbeatReplyDecoder());
    }

    EmHeartbeatReplyDecoder heartbeat() {
        return heartbeat(CommandKind.ELEVATE, 0, 0, 0);
    }

    /**
     * Returns, for each pool, how urgently data moves down to the capacity tier and whether data may move up, as text
     * such as {@code FAST FALSE}.
     */
    List<String> modes() {
        local.submit(local.begin(new PoolsQueryEncoder(), operator()).encodedLength());
        final List<String> modes = new ArrayList<>();
        local.reply(new PoolsReplyDecoder()).rows().forEach(row -> modes.add(row.drain() + " " + row.elevate()));
        return modes;
    }
}
