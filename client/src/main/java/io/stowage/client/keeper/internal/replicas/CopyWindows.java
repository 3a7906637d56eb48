package io.stowage.client.keeper.internal.replicas;

import io.stowage.client.keeper.Chunk;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.LongHashSet;

/**
 * Starts a block of a copy or scrub when its disks, their nodes' links and this process all have space for it. A block
 * that waits holds nothing, so a hung disk delays only its own blocks.
 */
final class CopyWindows {
    private static final long DISK_BYTES = 8 << 20;
    private static final long NODE_BYTES = 256 << 20;

    /** Twice this bounds the memory of copies. */
    private static final long RELAYED_BYTES = 32 << 20;

    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Whether a block's data passes through this process. */
    enum Route {
        RELAYED,
        DIRECT
    }

    /** Each direction has a window, or the blocks that wait for one direction of a link would leave the other idle. */
    private record Duplex(CopyWindow in, CopyWindow out) {
        Duplex(final long maxBytes) {
            this(new CopyWindow(maxBytes), new CopyWindow(maxBytes));
        }
    }

    private static final class Block {
        final long extent;
        final List<CopyWindow> windows;
        final long bytes;
        final Runnable start;

        /** The windows whose queue it has passed. It may exceed those, or two busy ones would pass it back and forth. */
        final List<CopyWindow> passed = new ArrayList<>(0);

        Block(final long extent, final List<CopyWindow> windows, final long bytes, final Runnable start) {
            this.extent = extent;
            this.windows = windows;
            this.bytes = bytes;
            this.start = start;
        }
    }

    /** The blocks that wait at one window. Those for which a user's write waits go first. */
    private record Waiting(Queue<Block> urgent, Queue<Block> others) {
        Waiting() {
            this(new ArrayDeque<>(), new ArrayDeque<>());
        }

        Queue<Block> next() {
            return urgent.isEmpty() ? others : urgent;
        }
    }

    private final Executor inPoll;
    private final CopyWindow relayed = new CopyWindow(RELAYED_BYTES);
    private final Int2ObjectHashMap<Duplex> disks = new Int2ObjectHashMap<>();
    private final Map<String, Duplex> nodes = new HashMap<>();

    /** Each waiting block is queued at one window that has no space for it. */
    private final Map<CopyWindow, Waiting> waiting = new LinkedHashMap<>();

    /** The extents whose copy has held a write in this interval. */
    private final LongHashSet hurried = new LongHashSet();

    private long adjustedAtNs;

    CopyWindows(final Executor inPoll) {
        this.inPoll = inPoll;
    }

    /** Returns the result of an action, which holds its bytes until its future completes. */
    <T> CompletableFuture<T> run(
            final long extent,
            final Chunk source,
            final List<Chunk> destinations,
            final long bytes,
            final Route route,
            final Supplier<CompletableFuture<T>> action) {
        final List<CopyWindow> windows = windowsOf(source, destinations, route);
        final CompletableFuture<Supplier<CompletableFuture<T>>> turn = new CompletableFuture<>();
        final CompletableFuture<T> result = turn.thenCompose(Supplier::get);
        final CompletableFuture<?> _ = result.whenCompleteAsync((_, _) -> release(windows, bytes), inPoll);
        startOrPark(new Block(extent, windows, bytes, () -> turn.complete(action)));
        return result;
    }

    private List<CopyWindow> windowsOf(final Chunk source, final List<Chunk> destinations, final Route route) {
        final List<CopyWindow> windows = new ArrayList<>(List.of(diskOf(source).out, nodeOf(source).out));
        for (final Chunk chunk : destinations) {
            windows.add(diskOf(chunk).in);
            windows.add(nodeOf(chunk).in);
        }
        if (route == Route.RELAYED) {
            windows.add(relayed);
        }
        return destinations.size() < 2 ? windows : windows.stream().distinct().toList();
    }

    private Duplex diskOf(final Chunk chunk) {
        return disks.computeIfAbsent(chunk.id(), _ -> new Duplex(DISK_BYTES));
    }

    private Duplex nodeOf(final Chunk chunk) {
        return nodes.computeIfAbsent(chunk.ip(), _ -> new Duplex(NODE_BYTES));
    }

    private void startOrPark(final Block block) {
        for (final CopyWindow window : block.windows) {
            final boolean fits = block.passed.contains(window)
                    ? window.tolerates(block.bytes)
                    : window.admits(block.bytes) && !waiting.containsKey(window);
            if (!fits) {
                park(window, block);
                return;
            }
        }
        block.windows.forEach(window -> window.add(block.bytes));
        block.start.run();
    }

    private void park(final CopyWindow window, final Block block) {
        final Waiting queue = waiting.computeIfAbsent(window, _ -> new Waiting());
        (hurried.contains(block.extent) ? queue.urgent : queue.others).add(block);
    }

    /** Lets an extent's blocks go first, because a write waits for them. Call it in each poll while that is so. */
    void hurry(final long extent) {
        if (hurried.add(extent)) {
            waiting.values()
                    .forEach(
                            queue -> queue.others.removeIf(block -> block.extent == extent && queue.urgent.add(block)));
        }
    }

    private void release(final List<CopyWindow> windows, final long bytes) {
        windows.forEach(window -> window.add(-bytes));
        windows.forEach(this::wake);
    }

    private void wake(final CopyWindow window) {
        for (Waiting queue;
                (queue = waiting.get(window)) != null
                        && window.admits(queue.next().element().bytes); ) {
            final Block block = queue.next().remove();
            if (queue.next().isEmpty()) {
                waiting.remove(window);
            }
            if (!block.passed.contains(window)) {
                block.passed.add(window);
            }
            startOrPark(block);
        }
    }

    void onUserReply(final Chunk chunk, final long latencyNs) {
        final Duplex node = nodeOf(chunk);
        node.in.onUserReply(latencyNs);
        node.out.onUserReply(latencyNs);
        relayed.onUserReply(latencyNs);
    }

    void poll(final long nowNs) {
        if (nowNs - adjustedAtNs >= INTERVAL_NS) {
            adjustedAtNs = nowNs;
            hurried.clear();
            relayed.adjust();
            for (final Duplex node : nodes.values()) {
                node.in.adjust();
                node.out.adjust();
            }
            List.copyOf(waiting.keySet()).forEach(this::wake);
        }
    }
}
