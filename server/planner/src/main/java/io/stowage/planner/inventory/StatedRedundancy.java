package io.stowage.planner.inventory;

import io.stowage.engine.state.Limits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Collects what the files say about the redundancy, and decides which statements apply to each class of disks. */
final class StatedRedundancy {
    /** Matches a line of {@code ceph osd pool ls detail} or {@code ceph osd dump}. */
    private static final Pattern CEPH_POOL =
            Pattern.compile("\\s*+pool \\d++ '([^']*+)' (?:replicated size (\\d{1,2})\\b|erasure )");

    /** Matches the figures of an erasure-coded pool. Its size is k + m, and it needs at least k shards to serve I/O. */
    private static final Pattern CEPH_CODE = Pattern.compile(" size (\\d{1,2}) min_size (\\d{1,2})\\b");

    private static final Pattern CEPH_STRIPE = Pattern.compile(" stripe_width (\\d{1,9})\\b");

    /** Matches the lines of {@code ceph osd erasure-code-profile get} that decide how many shards may be lost. */
    private static final Pattern CEPH_PROFILE = Pattern.compile("\\s*+(plugin|m|c)=(\\w{1,20})\\s*+");

    /** The plugins whose codes survive the loss of fewer shards than they have beyond k. */
    private static final List<String> CEPH_WEAK_PLUGINS = List.of("lrc", "shec");

    /** The losses that these plugins survive with their usual profiles. */
    private static final int WEAK_TOLERANCE = 2;

    /** Ceph's default for the part of a stripe that each data shard holds. */
    private static final int CEPH_STRIPE_UNIT_BYTES = 4_096;

    /** Ceph's own small pools, which keep three replicas whatever the user's data has. */
    private static final List<String> CEPH_INTERNAL_POOLS = List.of(".mgr", "device_health_metrics");

    /** Matches a line of {@code hdfs fsck}, or the setting of HDFS or Longhorn. */
    private static final Pattern SETTING = Pattern.compile("(?i)[\\s#]*+(?:(?:default )?replication[ _]factor"
            + "|dfs\\.replication|numberOfReplicas)\\s*+[:=]\\s*+[\"']?(\\d{1,2})[\"']?\\s*+$");

    /** Matches a title's remark. A higher number is more likely a count of the replicas on some node. */
    private static final Pattern REMARK = Pattern.compile("(?i)(?<![\\w.,-])([1-3]) (?:replicas?|copies)\\b");

    /** The statements that do not name the disks to which they apply. */
    private final Set<Redundancy> general = new HashSet<>();

    private final Map<String, Set<Redundancy>> byClass = new HashMap<>();
    private final InventoryBuilder builder;

    /** The codes of Ceph's pools, if they are Reed-Solomon codes. A pool's line does not say that. */
    private final Map<String, Set<Redundancy>> cephCodes = new TreeMap<>();

    private final List<String> cephPlugins = new ArrayList<>();
    private int leastProfileTolerance = WEAK_TOLERANCE;

    StatedRedundancy(final InventoryBuilder builder) {
        this.builder = builder;
    }

    /** Returns whether a file has a pool or a setting that {@link #read} understands. */
    static boolean isIn(final InventoryFile file) {
        return file.lines()
                .anyMatch(line -> CEPH_POOL.matcher(line.text()).lookingAt()
                        || SETTING.matcher(line.text()).lookingAt()
                        || line.text().strip().startsWith("plugin="));
    }

    void read(final InventoryFile file) {
        for (final InventoryFile.Line line : file.eachLine()) {
            final Matcher pool = CEPH_POOL.matcher(line.text());
            final Matcher setting = SETTING.matcher(line.text());
            final Matcher profile = CEPH_PROFILE.matcher(line.text());
            if (profile.matches()) {
                readProfile(profile.group(1), profile.group(2));
            } else if (setting.lookingAt()) {
                add(setting.group(1));
            } else if (pool.lookingAt() && !CEPH_INTERNAL_POOLS.contains(pool.group(1))) {
                if (pool.group(2) == null) {
                    addCephCode(pool.group(1), line.text());
                } else {
                    add(pool.group(2));
                }
            }
        }
    }

    private void readProfile(final String key, final String value) {
        if (key.equals("plugin")) {
            cephPlugins.add(value);
        } else if (value.equals("1")) {
            leastProfileTolerance = 1;
        }
    }

    /** Lets each Ceph code also be a weaker one of the same width, unless a profile for each pool rules that out. */
    private void addWeakCodes() {
        final boolean hasWeakPlugin = cephPlugins.stream().anyMatch(CEPH_WEAK_PLUGINS::contains);
        if (!hasWeakPlugin && cephPlugins.size() >= cephCodes.size()) {
            return;
        }
        final int tolerance = hasWeakPlugin ? leastProfileTolerance : WEAK_TOLERANCE;
        cephCodes.forEach((pool, codes) -> codes.stream()
                .filter(code -> code.tolerated() > tolerance)
                .forEach(code -> {
                    add(new Redundancy(code.segments() - tolerance, code.segments()));
                    builder.warn(
                            "These pools may use LRC or SHEC, which survive fewer losses (add the output of 'ceph osd erasure-code-profile get' for each, or set --redundancy K+M)",
                            pool);
                }));
    }

    private void addCephCode(final String pool, final Redundancy code) {
        add(code);
        cephCodes.computeIfAbsent(pool, first -> new HashSet<>()).add(code);
    }

    /** Reads a line above a table, such as {@code 4 nodes with 2 replicas}. */
    void readTitle(final String title) {
        REMARK.matcher(title).results().forEach(remark -> add(remark.group(1)));
    }

    /** Records the redundancy of some data on the disks of one class. */
    void add(final String deviceClass, final Redundancy redundancy) {
        if (isValid(redundancy)) {
            byClass.computeIfAbsent(InventoryBuilder.key(deviceClass), first -> new HashSet<>())
                    .add(redundancy);
        }
    }

    private void add(final String digits) {
        add(new Redundancy(1, Integer.parseInt(digits)));
    }

    private void add(final Redundancy redundancy) {
        if (isValid(redundancy)) {
            general.add(redundancy);
        }
    }

    private static boolean isValid(final Redundancy redundancy) {
        return redundancy.segments() > 0 && redundancy.segments() <= Limits.MAX_SEGMENTS_PER_EXTENT;
    }

    /**
     * Adds the code of a Ceph pool. The stripe gives k if that agrees with min_size, which is k + 1 or k. Otherwise every
     * code that the line allows is added: a stripe is a multiple of k units.
     */
    private void addCephCode(final String pool, final String line) {
        final Matcher code = CEPH_CODE.matcher(line);
        if (code.find()) {
            final int width = Integer.parseInt(code.group(1));
            final int minSize = Integer.parseInt(code.group(2));
            final Matcher stripe = CEPH_STRIPE.matcher(line);
            final int units = stripe.find() ? Integer.parseInt(stripe.group(1)) / CEPH_STRIPE_UNIT_BYTES : 0;
            if (units > 0 && units < width && (units == minSize || units == minSize - 1)) {
                addCephCode(pool, new Redundancy(units, width));
                return;
            }
            IntStream.rangeClosed(2, Math.min(minSize, width - 1))
                    .filter(k -> units % k == 0)
                    .forEach(k -> addCephCode(pool, new Redundancy(k, width)));
        }
        builder.warn(
                "These pools are erasure-coded, and the listing does not give their code (set it with --redundancy K+M)",
                pool);
    }

    /** Returns the redundancy of each class of the disks. */
    Map<String, PoolRedundancy> resolve(final List<Disk> disks, final Hints hints) {
        if (hints.redundancy() == null) {
            addWeakCodes();
        }
        final Map<String, Set<Place>> nodes = new TreeMap<>();
        for (final Disk disk : disks) {
            final Set<Place> own = nodes.computeIfAbsent(disk.deviceClass(), first -> new HashSet<>());
            if (disk.state() != Disk.State.OUT) {
                own.add(disk.place());
            }
        }
        final int mostNodes = nodes.values().stream().mapToInt(Set::size).max().orElse(0);
        final Map<String, PoolRedundancy> all = new HashMap<>();
        nodes.forEach((deviceClass, own) -> {
            final Set<Redundancy> stated = statedFor(deviceClass, own.size(), mostNodes, hints);
            final PoolRedundancy found =
                    stated.isEmpty() ? PoolRedundancy.DEFAULT : PoolRedundancy.of(stated, own.size());
            final PoolRedundancy used = hints.redundancy() == null ? found : PoolRedundancy.of(hints.redundancy());
            all.put(deviceClass, used);
            if (!found.isDefault()) {
                final String statement = "The files state "
                        + found.listed()
                        + (nodes.size() == 1 || deviceClass.isEmpty()
                                ? ""
                                : " for " + builder.words().pool() + ' ' + deviceClass);
                note(statement, found, used);
            }
        });
        return all;
    }

    /**
     * Returns the statements that may apply to a class. A general one does not apply to a class with too few nodes for
     * it, provided that another class has enough and another statement remains.
     */
    private Set<Redundancy> statedFor(
            final String deviceClass, final int nodeCount, final int mostNodes, final Hints hints) {
        final Set<Redundancy> stated = new HashSet<>(general);
        if (general.stream().anyMatch(each -> each.segments() <= nodeCount)) {
            stated.removeIf(each -> each.segments() > nodeCount && each.segments() <= mostNodes);
        }
        if (hints.isOnePool()) {
            byClass.values().forEach(stated::addAll);
        } else {
            stated.addAll(byClass.getOrDefault(InventoryBuilder.key(deviceClass), Set.of()));
        }
        return stated;
    }

    private void note(final String statement, final PoolRedundancy found, final PoolRedundancy used) {
        if (!used.equals(found)) {
            builder.warn(statement + ", but the plan follows --redundancy");
        } else if (found.isMixed()) {
            builder.warn(statement + ": space is planned as if all data had " + found.planned()
                    + ", and a loss is bounded for any mix");
        } else {
            builder.note(statement);
        }
    }
}
