package io.stowage.engine;

import static io.stowage.engine.EngineFixture.MIB;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Tier;
import io.stowage.engine.SpaceCommandSender.SpaceKey;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.SpaceClass;
import io.stowage.model.space.Amount;
import io.stowage.model.space.KeepAlive;
import io.stowage.model.space.LimitRules;
import io.stowage.model.space.RowKey;
import io.stowage.model.space.SegmentKind;
import io.stowage.model.space.Space;
import io.stowage.model.space.SpaceModel;
import io.stowage.model.space.Terms;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the engine's space accounting with the reference model, using random commands in all space classes on chunks
 * that fill up quickly. The model predicts whether each command is accepted, and both must agree after every step.
 */
class SpacePropertyTest {
    private static final int STEPS = 300;
    private static final int CHUNKS = 5;
    private static final int EMS = 3;

    private final SpaceModel model = new SpaceModel();
    private final long[] version = {0, 1, 1, 1};
    private final long[] lastVersion = new long[EMS + 1];
    private final long[] incarnation = {0, 1, 1, 1};
    private final long[] lastSeen = new long[EMS + 1];
    private final List<List<Long>> fences = new ArrayList<>(List.of(List.of()));

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldMatchTheModelAfterEveryCommand(final long seed) {
        try (EngineFixture fixture = new EngineFixture()) {
            final SpaceCommandSender commands = new SpaceCommandSender(fixture);
            final SplittableRandom random = new SplittableRandom(seed);
            final ExpandableArrayBuffer snapshot = new ExpandableArrayBuffer();
            int snapshotLength = 0;
            start(commands);
            for (int step = 0; step < STEPS; step++) {
                fixture.local.pass(random.nextInt(3));
                step(commands, random);
                compare(commands, "seed " + seed + ", step " + step);
                if (step == STEPS / 2) {
                    snapshotLength = takeSnapshot(fixture.engine, snapshot);
                }
                if (step % 16 == 0) {
                    fixture.engine.verify();
                }
            }
            try (Engine loaded = new Engine(Limits.small())) {
                loaded.load(snapshot, 0, snapshotLength);
                loaded.verify();
                EngineFixture.replay(fixture.log, loaded);
                loaded.verify();
                assertThat(loaded.stateHash()).isEqualTo(fixture.engine.stateHash());
            }
        }
    }

    private void start(final SpaceCommandSender commands) {
        set(commands, ConfigKey.REBUILD_HEADROOM, 0);
        set(commands, ConfigKey.HEADROOM_NEW_PPM, 100_000);
        set(commands, ConfigKey.HEADROOM_PROTECT_PPM, 30_000);
        set(commands, ConfigKey.THIN_WATERMARK_PPM, 850_000);
        set(commands, ConfigKey.OVERSUBSCRIPTION_PPM, 1_200_000);
        set(commands, ConfigKey.PRIORITIZED_SHARE_PPM, 400_000);
        model.configure(ConfigKey.EXTENT_BYTES, EngineFixture.EXTENT);
        for (int i = 1; i <= CHUNKS; i++) {
            assertThat(commands.fixture.healthyChunk(i, 1)).isEqualTo(i);
            fences.add(new ArrayList<>(List.of(-1L)));
            keepAlive(commands, i, -1, Map.of(0, new long[] {6_000 * MIB, 0, 0, 0}, 1, new long[] {4_000 * MIB, 0, 0, 0
            }));
        }
        for (int em = 1; em <= EMS; em++) {
            connect(commands, em);
        }
    }

    private void set(final SpaceCommandSender commands, final ConfigKey key, final long value) {
        assertThat(commands.fixture.setConfig(key, value)).isEqualTo(ResultCode.OK);
        model.configure(key, value);
    }

    private void connect(final SpaceCommandSender commands, final int em) {
        assertThat(commands.fixture.connectEm(em, incarnation[em])).isEqualTo(ResultCode.OK);
        model.connected(em, incarnation[em]);
        recordLastSeen(commands, em);
    }

    private void recordLastSeen(final SpaceCommandSender commands, final int em) {
        lastSeen[em] = commands.fixture.local.nowMs();
    }

    private void step(final SpaceCommandSender commands, final SplittableRandom random) {
        final int em = random.nextInt(1, EMS + 1);
        final int roll = random.nextInt(100);
        if (roll < 30) {
            reserve(commands, random, em);
        } else if (roll < 42) {
            free(commands, random, em);
        } else if (roll < 52) {
            reposition(commands, random, em);
        } else if (roll < 64) {
            report(commands, random, em);
        } else if (roll < 80) {
            delta(commands, random, em);
        } else if (roll < 97) {
            keepAlive(commands, random);
        } else if (roll < 99) {
            incarnation[em]++;
            connect(commands, em);
        } else {
            remove(commands, em);
        }
    }

    private SpaceKey place(final SplittableRandom random) {
        return new SpaceKey(random.nextInt(1, CHUNKS + 1), random.nextInt(8));
    }

    private static long size(final SplittableRandom random) {
        return random.nextInt(4) == 0 ? random.nextInt(1, 700) * MIB + random.nextInt(3) - 1 : 256 * MIB;
    }

    private void reserve(final SpaceCommandSender commands, final SplittableRandom random, final int em) {
        final SpaceKey preferred = place(random);
        final SpaceCommandSender.Item item = new SpaceCommandSender.Item(preferred.spaceClass());
        item.bytes = size(random);
        item.prefer = random.nextBoolean() ? preferred.chunk() : 0;
        item.purpose = random.nextInt(3) == 0 ? Purpose.TEMPORARY : Purpose.NEW;
        item.exclude = random.nextInt(3) == 0 ? new int[] {random.nextInt(1, CHUNKS + 1)} : item.exclude;
        final boolean protects = item.purpose == Purpose.TEMPORARY;
        final List<Integer> fitting = new ArrayList<>();
        for (int chunk = 1; chunk <= CHUNKS; chunk++) {
            final boolean excluded = item.exclude.length > 0 && item.exclude[0] == chunk;
            if (!excluded && fits(new SpaceKey(chunk, preferred.spaceClass()), item.bytes, protects, false)) {
                fitting.add(chunk);
            }
        }

        item.prefer = fitting.contains(item.prefer) ? item.prefer : 0;
        final ResultCode result = commands.reserve(em, incarnation[em], version[em], item);

        final SpaceCommandSender.Granted granted = commands.granted().getFirst();
        assertThat(result).isEqualTo(granted.result());
        recordLastSeen(commands, em);
        if (fitting.isEmpty()) {
            assertThat(result).isIn(ResultCode.NO_SPACE, ResultCode.NO_DOMAIN);
            assertThat(granted.chunks()).isEmpty();
        } else {
            assertThat(result).isEqualTo(ResultCode.OK);
            assertThat(granted.bytes()).isEqualTo(item.bytes);
            final int chunk = granted.chunks().getFirst();
            assertThat(fitting).contains(chunk);
            model.reserve(
                    em, version[em], key(new SpaceKey(chunk, preferred.spaceClass())), new Amount(1, item.bytes, 0, 0));
        }
    }

    private void reposition(final SpaceCommandSender commands, final SplittableRandom random, final int em) {
        final SpaceKey preferred = place(random);
        final SpaceCommandSender.Item item = new SpaceCommandSender.Item(preferred.spaceClass());
        item.bytes = size(random);
        item.prefer = preferred.chunk();
        item.replace = preferred.chunk() % CHUNKS + 1;
        final boolean recover = random.nextBoolean();
        item.existing = new int[] {item.replace % CHUNKS + 1};
        final boolean fits = fits(preferred, item.bytes, recover, true);

        final ResultCode result = commands.reposition(
                em, incarnation[em], version[em], recover ? RepositionKind.RECOVER : RepositionKind.MIGRATE, item);

        recordLastSeen(commands, em);
        final SpaceCommandSender.Moved moved = commands.moved().getFirst();
        assertThat(moved.result()).isEqualTo(result);
        if (result == ResultCode.OK) {
            final SpaceKey chosen = new SpaceKey(moved.destination(), preferred.spaceClass());
            assertThat(chosen.chunk()).isNotIn(item.replace, item.existing[0]);
            assertThat(fits(chosen, item.bytes, recover, true)).isTrue();
            model.reserve(em, version[em], key(chosen), new Amount(0, 0, 1, item.bytes));
        } else {
            assertThat(fits).isFalse();
        }
    }

    private void free(final SpaceCommandSender commands, final SplittableRandom random, final int em) {
        final Map<SpaceKey, Amount> rows = byPlace(model.pending(em).getOrDefault(version[em], Map.of()));
        final SpaceKey place = rows.isEmpty() || random.nextInt(8) == 0
                ? place(random)
                : List.copyOf(rows.keySet()).get(random.nextInt(rows.size()));
        final Amount reserved = rows.getOrDefault(place, Amount.NONE);
        final boolean rx = reserved.segments() == 0 == random.nextInt(5) > 0;
        final long segments = Math.max(1, rx ? reserved.rxSegments() : reserved.segments());
        final int count = random.nextInt(4) == 0 ? random.nextInt(1, 4) : (int) segments;
        final long all = rx ? reserved.rxBytes() : reserved.bytes();
        final long bytes = random.nextInt(5) == 0 || all == 0 ? size(random) : Math.max(1, all / segments);
        final Amount freed = rx ? new Amount(0, 0, count, count * bytes) : new Amount(count, count * bytes, 0, 0);
        final boolean fits = reserved.minus(freed).isValid();
        final List<Integer> chunks = java.util.Collections.nCopies(count, place.chunk());
        final long hash = commands.fixture.engine.stateHash();

        final ResultCode result = rx
                ? commands.freeRx(em, incarnation[em], version[em], place.spaceClass(), bytes, chunks)
                : commands.free(em, incarnation[em], version[em], place.spaceClass(), bytes, chunks);

        if (fits) {
            assertThat(result).isEqualTo(ResultCode.OK);
            model.free(em, version[em], key(place), freed);
            recordLastSeen(commands, em);
        } else {
            assertThat(result).isEqualTo(ResultCode.CONFLICT);
            assertThat(commands.fixture.commandReply().expected()).isEqualTo(all);
            assertThat(commands.fixture.engine.stateHash()).isEqualTo(hash);
        }
    }

    private void report(final SpaceCommandSender commands, final SplittableRandom random, final int em) {
        final long reported = version[em] + 1;
        final Map<SpaceKey, Amount> rows = byPlace(model.reported(em));
        rows.keySet().removeIf(place -> random.nextInt(5) == 0);
        for (final Map<RowKey, Amount> open : model.pending(em).values()) {
            byPlace(open).forEach((place, amount) -> rows.merge(place, amount, Amount::plus));
        }
        for (int i = random.nextInt(3); i > 0; i--) {
            final long segments = random.nextInt(3);
            final long rxSegments = segments == 0 ? 1 : random.nextInt(2);
            final long bytes = size(random);
            rows.put(place(random), new Amount(segments, segments * bytes, rxSegments, rxSegments * bytes));
        }
        rows.replaceAll((place, amount) -> amount.rxSegments() > 0 && random.nextBoolean()
                ? new Amount(amount.segments() + 1, amount.bytes() + 256 * MIB, 0, 0)
                : amount);
        final List<Map.Entry<SpaceKey, Amount>> all = List.copyOf(rows.entrySet());
        assertThat(commands.begin(em, incarnation[em], reported)).isEqualTo(ResultCode.OK);
        for (int from = 0; from < all.size(); from += 3) {
            final int to = Math.min(all.size(), from + 3);
            assertThat(commands.rows(em, incarnation[em], reported, all.subList(from, to), -1))
                    .isEqualTo(ResultCode.OK);
            assertThat(commands.reportReply().rows()).isEqualTo(to);
        }
        recordLastSeen(commands, em);
        if (random.nextInt(6) == 0) {
            return;
        }
        assertThat(commands.end(em, incarnation[em], reported, all.size(), SpaceCommandSender.checksum(all)))
                .isEqualTo(ResultCode.OK);
        model.report(
                em, reported, all.stream().collect(Collectors.toMap(row -> key(row.getKey()), Map.Entry::getValue)));
        lastVersion[em] = reported;
        version[em] = random.nextInt(4) == 0 ? reported + 1 : reported;
        if (version[em] > reported) {
            reserve(commands, random, em);
        }
    }

    private void delta(final SpaceCommandSender commands, final SplittableRandom random, final int em) {
        final Map<SpaceKey, Amount> reported = byPlace(model.reported(em));
        final List<SpaceKey> places = List.copyOf(reported.keySet());
        final List<Map.Entry<SpaceKey, Amount>> rows = new ArrayList<>();
        for (int i = random.nextInt(1, 4); i > 0; i--) {
            final SpaceKey place = places.isEmpty() || random.nextInt(10) == 0
                    ? place(random)
                    : places.get(random.nextInt(places.size()));
            rows.add(Map.entry(place, change(random, reported.getOrDefault(place, Amount.NONE))));
        }
        final long hash = commands.fixture.engine.stateHash();
        final List<Map.Entry<SpaceKey, Amount>> signedRows = new ArrayList<>();
        final ResultCode result;
        switch (random.nextInt(3)) {
            case 0 -> {
                rows.replaceAll(row -> Map.entry(thick(row.getKey()), positive(row.getValue())));
                for (final Map.Entry<SpaceKey, Amount> row : rows) {
                    signedRows.add(Map.entry(row.getKey(), Amount.NONE.minus(row.getValue())));
                    signedRows.add(Map.entry(thin(row.getKey()), row.getValue()));
                }
                result = commands.becomeThin(em, incarnation[em], version[em], rows, -1);
            }
            case 1 -> {
                rows.replaceAll(row -> Map.entry(row.getKey(), positive(row.getValue())));
                rows.forEach(row -> signedRows.add(Map.entry(row.getKey(), Amount.NONE.minus(row.getValue()))));
                result = commands.removeExtents(em, incarnation[em], version[em], rows, -1);
            }
            default -> {
                signedRows.addAll(rows);
                result = commands.delta(em, incarnation[em], version[em], rows, -1);
            }
        }
        if (isValidDelta(reported, signedRows)) {
            assertThat(result).as("%s", signedRows).isEqualTo(ResultCode.OK);
            signedRows.forEach(row -> model.delta(em, key(row.getKey()), row.getValue()));
            recordLastSeen(commands, em);
        } else {
            assertThat(result).as("%s", signedRows).isEqualTo(ResultCode.LEDGER_MISMATCH);
            assertThat(commands.fixture.engine.stateHash()).isEqualTo(hash);
        }
    }

    /**
     * Returns whether a delta is valid: each change, applied in order, leaves its row consistent, and thick plus thin
     * bytes do not grow.
     */
    private static boolean isValidDelta(
            final Map<SpaceKey, Amount> reported, final List<Map.Entry<SpaceKey, Amount>> changes) {
        final Map<SpaceKey, Amount> rows = new HashMap<>(reported);
        final Map<SpaceKey, Long> growth = new HashMap<>();
        for (final Map.Entry<SpaceKey, Amount> change : changes) {
            if (!rows.merge(change.getKey(), change.getValue(), Amount::plus).isValid()) {
                return false;
            }
            growth.merge(thick(change.getKey()), change.getValue().allBytes(), Long::sum);
        }
        return growth.values().stream().allMatch(bytes -> bytes <= 0);
    }

    /** Returns a random change that is usually valid for the row. */
    private static Amount change(final SplittableRandom random, final Amount row) {
        return switch (random.nextInt(6)) {
            case 0 -> Amount.NONE.minus(row);
            case 1 -> new Amount(row.rxSegments(), row.rxBytes(), -row.rxSegments(), -row.rxBytes());
            case 2 -> new Amount(-row.segments(), -row.bytes(), row.segments(), row.bytes());
            case 3 -> row.segments() > 1 ? new Amount(-1, -MIB, 0, 0) : new Amount(0, -MIB, 0, 0);
            case 4 -> new Amount(0, 0, -1, -size(random));
            default -> new Amount(-1, -256 * MIB, 0, 0);
        };
    }

    private static Amount positive(final Amount amount) {
        return new Amount(Math.abs(amount.segments()), Math.abs(amount.bytes()), 0, 0);
    }

    private static SpaceKey thick(final SpaceKey place) {
        return new SpaceKey(place.chunk(), place.spaceClass() & 5);
    }

    private static SpaceKey thin(final SpaceKey place) {
        return new SpaceKey(place.chunk(), place.spaceClass() | 2);
    }

    private void keepAlive(final SpaceCommandSender commands, final SplittableRandom random) {
        final int chunk = random.nextInt(1, CHUNKS + 1);
        final List<Long> known = fences.get(chunk);
        final long fence = known.get(Math.max(0, known.size() - 1 - random.nextInt(3)));
        final Map<Integer, long[]> tiers = new TreeMap<>();
        for (int tier = 0; tier < 2; tier++) {
            if (random.nextInt(12) != 0) {
                final long total = (tier == 0 ? 6_000 : 4_000) * MIB;
                tiers.put(tier, new long[] {
                    total,
                    random.nextInt(5) == 0 ? total / 3 : 0,
                    random.nextInt(2_000) * MIB / 4,
                    random.nextInt(1_000) * MIB / 4
                });
            }
        }
        keepAlive(commands, chunk, fence, tiers);
    }

    private void keepAlive(
            final SpaceCommandSender commands, final int chunk, final long fence, final Map<Integer, long[]> tiers) {
        assertThat(commands.keepAlive(chunk, fence, 0, tiers)).isEqualTo(ResultCode.OK);
        final long position = commands.fixture.engine.position();
        assertThat(commands.fence()).isEqualTo(position);
        final Map<Tier, KeepAlive.TierReading> readings = new EnumMap<>(Tier.class);
        tiers.forEach((tier, bytes) -> readings.put(
                Tier.get(tier.shortValue()), new KeepAlive.TierReading(bytes[0], bytes[1], bytes[2], bytes[3])));
        model.keepAlive(new KeepAlive(chunk, position, fence, readings));
        fences.get(chunk).add(position);
    }

    private void remove(final SpaceCommandSender commands, final int em) {
        assertThat(commands.fixture.removeEm(em)).isEqualTo(ResultCode.OK);
        model.removeExtentManager(em);
        lastVersion[em] = 0;
        connect(commands, em);
    }

    private void compare(final SpaceCommandSender commands, final String where) {
        model.verify();
        final Map<List<Integer>, List<Long>> views = new SpaceViews(commands.fixture).views();
        final long[] capacity = new long[2];
        final long[] allocated = new long[2];
        for (int chunk = 1; chunk <= CHUNKS; chunk++) {
            for (int tier = 0; tier < 2; tier++) {
                final List<Long> expected = view(chunk, Tier.get((short) tier));
                capacity[tier] += expected.getFirst();
                allocated[tier] += expected.get(3);
                final List<Long> actual = views.get(List.of(chunk, tier));
                if (actual == null) {
                    final Space space = model.space(chunk, Tier.get((short) tier));
                    assertThat(space.offered()).as(where).isFalse();
                    assertThat(space.allocated()).as(where).isZero();
                } else if (!actual.equals(expected)) {
                    assertThat(actual)
                            .as("%s, chunk %d, tier %d", where, chunk, tier)
                            .isEqualTo(expected);
                }
            }
        }
        final var status = commands.fixture.status();
        assertThat(List.of(
                        status.capacityBytes(),
                        status.capacityAllocated(),
                        status.performanceBytes(),
                        status.performanceAllocated()))
                .as(where)
                .isEqualTo(List.of(capacity[0], allocated[0], capacity[1], allocated[1]));
        final Map<Integer, List<Long>> ems = new SpaceViews(commands.fixture).extentManagers();
        for (int em = 1; em <= EMS; em++) {
            final List<Long> expected = List.of(
                    lastVersion[em],
                    model.pending(em).values().stream()
                            .flatMap(rows -> rows.values().stream())
                            .mapToLong(Amount::allBytes)
                            .sum(),
                    model.reported(em).values().stream()
                            .mapToLong(Amount::allBytes)
                            .sum(),
                    (long) model.reported(em).size(),
                    (long) model.pending(em).size(),
                    lastSeen[em]);
            assertThat(ems.get(em)).as("%s, extent manager %d", where, em).isEqualTo(expected);
        }
    }

    /** Returns the model's expected entry of {@link SpaceViews#views} for a chunk and tier. */
    private List<Long> view(final int chunk, final Tier tier) {
        final long capacity = model.capacity(chunk, tier);
        final long total = model.total(chunk, tier);
        final List<Long> view = new ArrayList<>(List.of(
                capacity, total, total - capacity, model.terms(chunk, tier).allocated()));
        for (final Priority priority : List.of(Priority.NORMAL, Priority.PRIORITIZED)) {
            final Terms terms = model.terms(chunk, tier, priority);
            view.addAll(List.of(terms.thick(), terms.thickPending(), terms.thickRx()));
            view.addAll(List.of(terms.thinUsed(), terms.thinNewFresh(), terms.thinNewAging()));
            view.addAll(List.of(terms.thinPending(), terms.thinRx(), terms.thinNominal()));
        }
        view.add(IntStream.rangeClosed(1, EMS)
                .mapToObj(model::reported)
                .flatMap(rows -> rows.entrySet().stream())
                .filter(row -> row.getKey().chunk() == chunk && row.getKey().tier() == tier)
                .mapToLong(row -> row.getValue().segments() + row.getValue().rxSegments())
                .sum());
        return view;
    }

    private boolean fits(final SpaceKey place, final long bytes, final boolean protects, final boolean isReposition) {
        final SegmentKind kind = key(place).kind();
        return new LimitRules(model.settings(), kind, protects, isReposition)
                .fits(model.space(place.chunk(), kind.tier()), bytes);
    }

    private static RowKey key(final SpaceKey place) {
        return new RowKey(
                place.chunk(),
                Tier.get((short) SpaceClass.tier(place.spaceClass())),
                SpaceClass.isThin(place.spaceClass()) ? Provision.THIN : Provision.THICK,
                Priority.get((short) SpaceClass.priority(place.spaceClass())));
    }

    private static Map<SpaceKey, Amount> byPlace(final Map<RowKey, Amount> rows) {
        final Map<SpaceKey, Amount> byPlace = new HashMap<>();
        rows.forEach((key, amount) -> byPlace.put(
                new SpaceKey(
                        key.chunk(),
                        SpaceClass.of(
                                key.tier().value(),
                                key.provision().value(),
                                key.priority().value())),
                amount));
        return byPlace;
    }

    private static int takeSnapshot(final Engine engine, final ExpandableArrayBuffer target) {
        final int[] length = {0};
        engine.snapshot((buffer, offset, count) -> {
            target.putBytes(length[0], buffer, offset, count);
            length[0] += count;
        });
        return length[0];
    }
}
