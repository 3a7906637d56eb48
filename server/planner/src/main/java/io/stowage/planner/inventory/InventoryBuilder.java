package io.stowage.planner.inventory;

import io.stowage.common.text.NaturalOrder;
import io.stowage.common.text.Text;
import io.stowage.common.text.ToolException;
import java.text.Normalizer;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Builds an inventory from the disks and notes that a reader finds. It does the normalisation common to all systems:
 * each name gets one spelling, each node one location, and each disk is counted once.
 */
final class InventoryBuilder {
    static final String NO_SIZE = "Left out with any data they hold, because they have no size";

    private static final int NAMES_SHOWN = 5;
    private static final Pattern INVISIBLE = Pattern.compile("[\\s\\p{Z}\\p{Cf}]");

    private final Hints hints;
    private final Vocabulary words;
    private final Map<String, Disk> disks = new LinkedHashMap<>();
    private final Map<String, Place> places = new HashMap<>();
    private final Map<String, String> spellings = new HashMap<>();
    private final Map<String, Set<String>> notes = new LinkedHashMap<>();
    private final Set<String> warnings = new HashSet<>();
    private final Set<String> downOrOut = new HashSet<>();
    private final Set<String> sizeless = new HashSet<>();
    private final StatedRedundancy statedRedundancy = new StatedRedundancy(this);
    private boolean hasRunningDisk;
    private Map<String, Long> maxAvailBytes = Map.of();
    private boolean hasMissingData;
    private List<Volume> volumes = List.of();
    private long capacityBytes;

    InventoryBuilder(final Hints hints, final Vocabulary words) {
        this.words = words;
        this.hints = hints;
    }

    /**
     * Normalises a name for comparison, by removing whitespace and invisible characters and converting it to lower
     * case.
     */
    static String key(final String name) {
        return INVISIBLE
                .matcher(Normalizer.normalize(name, Normalizer.Form.NFKC))
                .replaceAll("")
                .toLowerCase(Locale.ROOT);
    }

    /** Joins names, shortening a long list as in {@code a, b, c, d, e and 7 more}. */
    static String abbreviatedList(final Collection<String> names) {
        return names.stream().limit(NAMES_SHOWN).collect(Collectors.joining(", "))
                + (names.size() > NAMES_SHOWN ? " and " + Text.count(names.size() - NAMES_SHOWN) + " more" : "");
    }

    void note(final String sentence) {
        notes.putIfAbsent(sentence, Set.of());
    }

    /**
     * Adds a note about one item. Each sentence is printed once, followed by the names of the items that it applies to.
     */
    void note(final String sentence, final String name) {
        notes.computeIfAbsent(sentence, first -> new LinkedHashSet<>()).add(name);
    }

    /** Adds a warning about the input, which is shown prominently with the plan's result. */
    void warn(final String sentence) {
        warnings.add(sentence);
        note(sentence);
    }

    void warn(final String sentence, final String name) {
        warnings.add(sentence);
        note(sentence, name);
    }

    /** Warns if a total in a file is not the sum of what the file lists. */
    void checkTotal(final InventoryFile file, final String what, final Range stated, final Range sum) {
        if (!stated.overlaps(sum)) {
            warn(
                    "The totals in " + file.name()
                            + " differ from the sum of its rows, so rows may be missing or repeated",
                    what + " is " + Text.bytes(Math.round(stated.middle())) + " but the rows add up to "
                            + Text.bytes(Math.round(sum.middle())));
        }
    }

    /**
     * Returns {@code used + free} if that is notably less than the disk's {@code size}, because the rest is reserved or
     * taken by other files, and adds a note. Otherwise, or if either is unknown, returns {@code size}.
     *
     * @param tolerance the fraction of the size that may be a rounding error.
     */
    long usableBytes(final String name, final long size, final long used, final long free, final double tolerance) {
        if (used == Disk.UNKNOWN || free == Disk.UNKNOWN || size - used - free <= size * tolerance) {
            return size;
        }
        note("Counted as used plus free space, because the rest of their size is not available", name);
        return used + free;
    }

    Vocabulary words() {
        return words;
    }

    StatedRedundancy statedRedundancy() {
        return statedRedundancy;
    }

    void missingData() {
        hasMissingData = true;
    }

    void maxAvail(final Map<String, Long> bytesByClass) {
        maxAvailBytes = bytesByClass;
    }

    void volumes(final List<Volume> all) {
        volumes = all;
    }

    /**
     * Adds a disk. If {@code identity} was already added, {@link RepeatedDisks} merges the entries; a
     * different size or node is an error. A disk without a size is dropped if it is up or out; otherwise it is kept,
     * because its data may have to be copied elsewhere.
     */
    void add(final String identity, final Disk found) {
        if (found.state() == Disk.State.DOWN || found.state() == Disk.State.OUT) {
            downOrOut.add(key(identity));
        } else {
            hasRunningDisk = true;
        }
        if (found.capacityBytes() <= 0) {
            // Those that are left out take memory too, and one row of a table can describe a million.
            sizeless.add(key(identity));
            checkDiskLimit(sizeless.size());
        }
        if (found.capacityBytes() <= 0 && found.state() == Disk.State.OUT) {
            note("Out of service and without a size, so left out", found.title());
            return;
        }
        if (found.capacityBytes() <= 0 && found.state() == Disk.State.UP) {
            warn(NO_SIZE, found.title());
            return;
        }
        final Disk disk =
                found.at(mergeLocation(found.place()), hints.isOnePool() ? "" : spelling("class", found.deviceClass()));
        final Disk known = disks.putIfAbsent(key(identity), disk);
        if (known == null) {
            count(disk);
        } else if (known.capacityBytes() == disk.capacityBytes()
                && known.place().node().equals(disk.place().node())) {
            disks.put(key(identity), RepeatedDisks.merge(known, disk, this));
        } else {
            throw new ToolException(known.title() + " has " + Text.count(known.capacityBytes())
                    + " bytes, and is listed again as " + disk.title() + " with " + Text.count(disk.capacityBytes())
                    + "; leave out the one that is outdated");
        }
    }

    private static void checkDiskLimit(final int count) {
        if (count > Inventory.MAX_DISKS) {
            throw new ToolException("there are more than " + Text.count(Inventory.MAX_DISKS)
                    + " disks, the most that a plan takes; plan for a part at a time");
        }
    }

    private void count(final Disk disk) {
        checkDiskLimit(disks.size());
        final long bytes = Math.max(disk.capacityBytes(), disk.usedBytes());
        if (bytes > Inventory.MAX_BYTES - capacityBytes) {
            throw new ToolException("with " + disk.title() + " (" + Text.bytes(bytes)
                    + ") the disks have more than 1 EiB, the most that a plan takes; check the unit of the sizes");
        }
        capacityBytes += bytes;
        if (disk.usedBytes() > Math.max(0, disk.capacityBytes())) {
            note("Holding more than their size", disk.title());
        }
    }

    /**
     * Merges a node's location with what earlier rows gave. A row may omit the rack or zone, but conflicting values are
     * an error.
     */
    private Place mergeLocation(final Place reported) {
        final Place place = new Place(
                spelling("node", reported.node()),
                Hints.NONE.equalsIgnoreCase(hints.rackFrom()) ? "" : spelling("rack", reported.rack()),
                Hints.NONE.equalsIgnoreCase(hints.zoneFrom()) ? "" : spelling("zone", reported.zone()));
        return places.merge(
                place.node(),
                place,
                (one, other) -> new Place(
                        one.node(),
                        mergeDomain(one, "rack", one.rack(), other.rack()),
                        mergeDomain(one, "zone", one.zone(), other.zone())));
    }

    private String mergeDomain(final Place node, final String level, final String one, final String other) {
        if (!one.isEmpty() && !other.isEmpty() && !one.equals(other)) {
            throw new ToolException(
                    words.node() + ' ' + node.node() + " is in " + level + ' ' + one + " and in " + level + ' ' + other
                            + "; correct one, or plan without " + level + "s by --" + level + "-from none");
        }
        return one.isEmpty() ? other : one;
    }

    private String spelling(final String kind, final String name) {
        final String first = spellings.computeIfAbsent(kind + ' ' + key(name), none -> name);
        if (!first.equals(name)) {
            note("Names that differ only in case or blanks are taken as one", name + " = " + first);
        }
        return first;
    }

    Inventory build(final String system) {
        if (disks.values().stream().allMatch(disk -> disk.state() == Disk.State.OUT || disk.capacityBytes() <= 0)) {
            throw new ToolException("read as " + system + ", the files list "
                    + (hasRunningDisk || downOrOut.isEmpty()
                            ? "no " + words.disk() + " that has a size and is in use"
                            : words.disks(downOrOut.size())
                                    + ", all down or out; a plan needs at least one that is running"));
        }
        final List<Disk> listed = disks.values().stream()
                .map(disk -> disk.at(places.getOrDefault(disk.place().node(), disk.place()), disk.deviceClass()))
                .sorted(Comparator.comparing((Disk disk) -> disk.place().node(), NaturalOrder::compare)
                        .thenComparing(Disk::name, NaturalOrder::compare))
                .toList();
        final List<Disk> classified = withClasses(listed);
        final Map<String, PoolRedundancy> redundancies = statedRedundancy.resolve(classified, hints);
        final List<Disk> all = Estimates.complete(classified, redundancies, hints, this);
        capacityBytes = 0;
        all.forEach(this::count);
        all.forEach(this::noteState);
        notePlaces(all);
        if (all.stream().map(Disk::deviceClass).distinct().count() > 1) {
            note("Each class of " + words.disk() + "s is planned on its own; --one-pool plans all as one");
        }
        if (redundancies.values().stream().anyMatch(PoolRedundancy::isDefault)) {
            note("The files do not give the redundancy: " + Redundancy.DEFAULT
                    + " are assumed; change this with --redundancy 2 or 4+2");
        }
        return new Inventory(
                system,
                all,
                redundancies,
                volumes,
                sentences(any -> true),
                sentences(warnings::contains),
                hasMissingData,
                maxAvailBytes);
    }

    /**
     * Assigns the running disks' most common device class to disks that are down and report none, which would otherwise
     * form a pool of their own. Changes nothing if a running disk also lacks a class.
     */
    private List<Disk> withClasses(final List<Disk> all) {
        final Map<String, Long> running = all.stream()
                .filter(disk -> disk.state() == Disk.State.UP)
                .collect(Collectors.groupingBy(Disk::deviceClass, TreeMap::new, Collectors.counting()));
        if (running.isEmpty() || running.containsKey("")) {
            return all;
        }
        final String usual = Collections.max(running.entrySet(), Map.Entry.comparingByValue())
                .getKey();
        final Predicate<Disk> lacksClass =
                disk -> disk.state() == Disk.State.DOWN && disk.deviceClass().isEmpty();
        all.stream()
                .filter(lacksClass)
                .forEach(disk -> warn("Down with no class, and counted as " + usual, disk.title()));
        return all.stream()
                .map(disk -> lacksClass.test(disk) ? disk.at(disk.place(), usual) : disk)
                .toList();
    }

    private List<String> sentences(final Predicate<String> wanted) {
        return notes.entrySet().stream()
                .filter(note -> wanted.test(note.getKey()))
                .map(note -> note.getKey()
                        + (note.getValue().isEmpty() ? "" : ": " + abbreviatedList(note.getValue()))
                        + '.')
                .toList();
    }

    private void noteState(final Disk disk) {
        switch (disk.state()) {
            case UP -> {}
            case MAINTENANCE -> note("In maintenance, and taking no new data", disk.title());
            case DRAINING -> note("Being emptied, and taking no new data", disk.title());
            case DOWN -> note("Down, and taken as lost", disk.title());
            case OUT -> note("Out of service, and not counted in usage and free space", disk.title());
        }
    }

    private void notePlaces(final List<Disk> all) {
        final boolean hasRacks =
                all.stream().anyMatch(disk -> !disk.place().rack().isEmpty());
        final boolean hasZones =
                all.stream().anyMatch(disk -> !disk.place().zone().isEmpty());
        if (!hasRacks) {
            note("No racks are given: "
                    + (hasZones
                            ? "the " + words.node() + "s of each zone count as one rack"
                            : "copies are kept apart by " + words.node() + " only"));
        }
        for (final Disk disk : all) {
            final Place place = disk.place();
            if ((hasRacks && place.rack().isEmpty()) || place.rack().equals("/default-rack")) {
                note("No rack is given for these " + words.node() + "s, which count as one rack", place.node());
            }
            if (hasZones && place.zone().isEmpty()) {
                note("No zone is given for these " + words.node() + "s, which count as one zone", place.node());
            }
        }
    }
}
