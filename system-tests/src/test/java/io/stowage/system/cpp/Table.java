package io.stowage.system.cpp;

import static io.stowage.system.cpp.Numbers.flag;
import static java.util.Objects.requireNonNull;

import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.CommandKind;
import io.stowage.codecs.Health;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Tier;
import io.stowage.system.cpp.Numbers.Segment;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The simulated application of a {@link ExtentManagerHistory}. It keeps an extent table, and calls all operations of the extent
 * manager client at random.
 */
final class Table {
    static final int CODED_WIDTH = 4;

    private static final int THIN = 2;
    private static final int[] CLASSES = {0, 0, 0, THIN, THIN, 4, 5, 4 | THIN};
    private static final long ACCEPT = 0;
    private static final long ABANDON = 1;
    private static final long DEFER = 2;

    private static final class Extent {
        private final long id;
        private final List<Segment> segments;

        /** The chunk whose segment is to be replaced, or 0 if there is none. */
        private int leaving;

        private boolean isQueued;
        private boolean isCopying;

        /** Whether the extent is unchanged since it was granted. */
        private boolean isFresh = true;

        Extent(final long id, final List<Segment> segments) {
            this.id = id;
            this.segments = segments;
        }

        long[] numbers() {
            return Numbers.join(segments.stream().map(Segment::numbers).toArray(long[][]::new));
        }
    }

    private record Copy(Extent extent, int from, Segment to) {}

    private record Deferred(long request, List<Extent> extents) {}

    private record Command(long kind, long chunk) {}

    private final Random random;
    private final Puppet manager;
    private final IndexFeed index;
    private final Map<Long, Extent> extents = new TreeMap<>();
    private final Map<Long, Copy> copies = new TreeMap<>();
    private final Queue<Deferred> deferred = new ArrayDeque<>();
    private final Queue<Command> commands = new ArrayDeque<>();
    private final Set<Integer> lost = new TreeSet<>();
    private long lastExtent;
    private boolean isQuiescing;

    Table(final Random random, final Puppet manager) {
        this.random = random;
        this.manager = manager;
        index = new IndexFeed(random, manager);
    }

    long bytes(final int chunk, final Tier tier, final boolean isThin) {
        return extents.values().stream()
                .flatMap(extent -> extent.segments.stream())
                .filter(each -> each.chunk() == chunk && SpaceClass.tier(each.spaceClass()) == tier)
                .filter(each -> isThin == (SpaceClass.provision(each.spaceClass()) == Provision.THIN))
                .mapToLong(Segment::bytes)
                .sum();
    }

    /**
     * Loads the table's segments, running copies and running tiering commands into a newly started client. Space
     * versions, queued copies and undecided grants do not survive the restart.
     */
    void onStart() {
        deferred.clear();
        index.onStart();
        for (final Extent extent : extents.values()) {
            extent.segments.replaceAll(Table::withoutVersion);
            extent.segments.forEach(segment -> manager.call("preload", segment.numbers()));
            extent.isQueued = false;
        }
        copies.replaceAll((_, copy) -> new Copy(copy.extent, copy.from, withoutVersion(copy.to)));
        copies.forEach(
                (number, copy) -> manager.call("preloadCopy", Numbers.join(Numbers.of(number), copy.to.numbers())));
        for (final Command each : commands.stream().distinct().toList()) {
            final long count = commands.stream().filter(each::equals).count();
            manager.call("preloadCommands", each.kind, each.chunk, count);
        }
    }

    void act(final int chunks) {
        for (int actions = random.nextInt(4); actions > 0; actions--) {
            final List<Extent> all = List.copyOf(extents.values());
            final int dice = random.nextInt(100);
            if (dice < 18 || all.isEmpty()) {
                reserve(chunks);
            } else if (dice < 60) {
                // Half of the time pick the newest extent, whose space version may still be open.
                change(random.nextBoolean() ? all.getLast() : all.get(random.nextInt(all.size())));
            } else if (dice < 68) {
                endCopy(random.nextInt(5) != 0);
            } else if (dice < 84) {
                settle();
            } else if (dice < 92) {
                command(chunks);
            } else if (dice < 95) {
                manager.call("report");
            } else if (dice < 96) {
                manager.call("needsRecover", random.nextInt(2));
            } else if (manager.call("state")[0] != 0) {
                manager.call(random.nextBoolean() ? "chunks" : "owners", 1, 2, 3);
            }
        }
        for (final Extent extent : extents.values()) {
            extent.segments.stream()
                    .filter(segment -> lost.contains(segment.chunk()))
                    .findFirst()
                    .filter(_ -> !extent.isQueued && !extent.isCopying)
                    .ifPresent(missing -> queue("queue", extent, 0, missing.chunk()));
        }
        updateIndex();
        index.act(chunks);
    }

    private void updateIndex() {
        final Map<Long, List<Segment>> segments = new TreeMap<>();
        extents.forEach((id, extent) -> segments.put(id, extent.segments));
        index.update(segments);
    }

    void quiesce() {
        isQuiescing = true;
        while (!deferred.isEmpty() || !copies.isEmpty()) {
            settle();
            endCopy(true);
        }
        extents.values().forEach(this::unqueue);
    }

    long[] onCallback(final String name, final Numbers arguments) {
        switch (name) {
            case "reserved" -> {
                return Numbers.of(onReserved(arguments));
            }
            case "extentsOn" -> {
                final int chunk = arguments.nextInt();
                return extents.values().stream()
                        .filter(extent -> isOn(extent, chunk))
                        .mapToLong(extent -> extent.id)
                        .toArray();
            }
            case "movable" -> {
                final Extent extent = extents.get(arguments.next());
                final int chunk = arguments.nextInt();
                if (isQuiescing || extent == null || extent.isQueued || extent.isCopying || !isOn(extent, chunk)) {
                    return Numbers.of();
                }
                // Stop changing this extent, so that the move is still valid whenever it is granted.
                extent.leaving = chunk;
                extent.isFresh = false;
                return reposition(extent, 1, chunk);
            }
            case "bytesOf" -> {
                return Numbers.of(extent(arguments).segments.getFirst().bytes());
            }
            case "verified" -> {
                return Numbers.of(flag(index.isVerified(arguments.next())));
            }
            case "localBytes" -> {
                return Numbers.of((arguments.next() + arguments.next()) % 3 * ExtentManagerHistory.MIB);
            }
            case "located" -> index.onLocated(arguments);
            case "widths" -> {
                return Numbers.of(extents.values().stream()
                        .mapToLong(extent -> 1L << extent.segments.size())
                        .reduce(0, (a, b) -> a | b));
            }
            case "copy" -> onCopy(extent(arguments), arguments.next() != 0, arguments.next(), arguments.segment());
            case "stopCopy" -> end(arguments.next(), false);
            case "stopCommands" -> {
                while (!commands.isEmpty()) {
                    release();
                }
            }
            case "slots" -> acquire(new Command(arguments.next(), arguments.next()));
            case "chunk" -> {
                final int chunk = arguments.nextInt();
                if (arguments.next() == Health.LOST.value()) {
                    lost.add(chunk);
                } else {
                    lost.remove(chunk);
                }
            }
            default -> {}
        }
        return Numbers.of();
    }

    private void reserve(final int chunks) {
        final long[][] items = new long[1 + random.nextInt(3)][];
        for (int i = 0; i < items.length; i++) {
            items[i] = Numbers.join(
                    Numbers.of(CLASSES[random.nextInt(CLASSES.length)], random.nextInt(30) == 0 ? 500 : 1),
                    resiliency(random.nextInt(4) == 0 ? CODED_WIDTH : 3),
                    Numbers.of(random.nextInt(3) * ExtentManagerHistory.MIB, flag(random.nextInt(20) == 0)),
                    Numbers.of(random.nextInt(chunks + 1), random.nextInt(3), 1 + random.nextInt(chunks)));
        }
        manager.call("reserve", Numbers.join(items));
    }

    private long onReserved(final Numbers arguments) {
        final long request = arguments.next();
        final List<Extent> granted = new ArrayList<>();
        while (arguments.hasMore()) {
            arguments.next();
            arguments.next();
            for (long count = arguments.next(); count > 0; count--) {
                final List<Segment> segments = new ArrayList<>();
                for (long width = arguments.next(); width > 0; width--) {
                    segments.add(arguments.segment());
                }
                granted.add(new Extent(++lastExtent, segments));
            }
        }
        final int dice = random.nextInt(6);
        if (dice == 0 || granted.size() > 10) {
            return ABANDON;
        }
        if (dice == 1) {
            deferred.add(new Deferred(request, granted));
            return DEFER;
        }
        granted.forEach(extent -> extents.put(extent.id, extent));
        return ACCEPT;
    }

    private void settle() {
        final Deferred reply = deferred.poll();
        if (reply == null) {
            return;
        }
        for (final Extent extent : reply.extents) {
            if (random.nextBoolean()) {
                manager.call("abandon", Numbers.join(Numbers.of(reply.request), extent.numbers()));
            } else {
                extents.put(extent.id, extent);
                extent.segments.forEach(
                        each -> manager.call("commit", Numbers.join(Numbers.of(reply.request), each.numbers())));
            }
        }
        manager.call("settle", reply.request);
    }

    private void change(final Extent extent) {
        final Segment first = extent.segments.getFirst();
        final int dice = random.nextInt(10);
        if (extent.isQueued) {
            unqueue(extent);
        } else if (extent.leaving != 0) {
            manager.call("withdraw", extent.id);
        } else if (dice < 2 && extent.isFresh && manager.call("giveBack", extent.numbers())[0] > 0) {
            extents.remove(extent.id);
        } else if (dice < 4) {
            extents.remove(extent.id);
            extent.segments.forEach(segment -> manager.call("remove", segment.numbers()));
        } else if (dice < 6 && (first.spaceClass() & THIN) == 0) {
            extent.isFresh = false;
            extent.segments.forEach(segment -> manager.call("thin", segment.numbers()));
            extent.segments.replaceAll(
                    each -> new Segment(each.chunk(), each.spaceClass() | THIN, each.bytes(), each.version()));
        } else if (dice < 8) {
            queue(random.nextInt(5) == 0 ? "postpone" : "queue", extent, random.nextInt(2), first.chunk());
        } else {
            // Try to remove more bytes than the chunk has.
            manager.call("remove", first.chunk(), first.spaceClass(), 1L << 40, first.version());
        }
    }

    private void queue(final String name, final Extent extent, final int kind, final int chunk) {
        extent.isQueued = true;
        extent.isFresh = false;
        extent.leaving = chunk;
        manager.call(name, reposition(extent, kind, chunk));
    }

    private void unqueue(final Extent extent) {
        if (extent.isQueued && manager.call("unqueue", extent.id)[0] != 0) {
            extent.isQueued = false;
        }
    }

    private long[] reposition(final Extent extent, final int kind, final int chunk) {
        final Segment like = extent.segments.getFirst();
        return Numbers.join(
                Numbers.of(kind, extent.id, like.spaceClass(), chunk, like.bytes()),
                resiliency(extent.segments.size()),
                Numbers.of(random.nextInt(3), random.nextInt(2)),
                index.attachmentOf(extent.id),
                Numbers.of(flag(random.nextInt(4) == 0)),
                extent.segments.stream()
                        .mapToLong(Segment::chunk)
                        .filter(other -> other != chunk)
                        // For some extents, offer only a lost chunk as the source.
                        .map(other -> kind == 0 && extent.id % 7 == 0 && !lost.isEmpty()
                                ? lost.iterator().next()
                                : other)
                        .distinct()
                        .toArray());
    }

    private void onCopy(final Extent extent, final boolean isPicked, final long number, final Segment to) {
        final boolean isSuperseded = extent.isCopying || (isPicked && extent.isQueued);
        extent.isQueued &= isPicked;
        if (isSuperseded || !isOn(extent, extent.leaving) || isOn(extent, to.chunk())) {
            manager.call("end", number, 0);
        } else {
            extent.isCopying = true;
            copies.put(number, new Copy(extent, extent.leaving, to));
        }
    }

    private void endCopy(final boolean succeeded) {
        if (copies.isEmpty()) {
            return;
        }
        final long number = List.copyOf(copies.keySet()).get(random.nextInt(copies.size()));
        // Some copies are slow, so that their slots expire first.
        if (isQuiescing || requireNonNull(copies.get(number)).extent.id % 5 != 0 || random.nextInt(30) == 0) {
            end(number, succeeded);
        }
    }

    private void end(final long number, final boolean succeeded) {
        final Copy copy = requireNonNull(copies.remove(number));
        copy.extent.isCopying = false;
        manager.call("end", number, flag(succeeded));
        if (succeeded) {
            final List<Segment> segments = copy.extent.segments;
            final int at = segments.stream().map(Segment::chunk).toList().indexOf(copy.from);
            manager.call("remove", segments.set(at, copy.to).numbers());
            updateIndex();
        }
    }

    private void command(final int chunks) {
        final Command command = random.nextBoolean()
                ? new Command(CommandKind.SINK.value(), 1 + random.nextInt(Math.min(3, chunks)))
                : new Command(CommandKind.ELEVATE.value(), 0);
        switch (random.nextInt(3)) {
            case 0 -> manager.call("want", command.kind, command.chunk, random.nextInt(4));
            case 1 -> acquire(command);
            default -> release();
        }
    }

    private void acquire(final Command command) {
        if (manager.call("acquire", command.kind, command.chunk)[0] != 0) {
            commands.add(command);
        }
    }

    private void release() {
        final Command ended = commands.poll();
        if (ended != null) {
            manager.call("release", ended.kind, ended.chunk);
        }
    }

    private Extent extent(final Numbers arguments) {
        return requireNonNull(extents.get(arguments.next()));
    }

    private static boolean isOn(final Extent extent, final int chunk) {
        return extent.segments.stream().anyMatch(segment -> segment.chunk() == chunk);
    }

    private static long[] resiliency(final int width) {
        return width == CODED_WIDTH ? Numbers.of(0, 2, 2) : Numbers.of(width, 0, 0);
    }

    private static Segment withoutVersion(final Segment segment) {
        return new Segment(segment.chunk(), segment.spaceClass(), segment.bytes(), 0);
    }
}
