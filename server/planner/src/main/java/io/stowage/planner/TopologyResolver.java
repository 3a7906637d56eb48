package io.stowage.planner;

import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.NodeRow;
import io.stowage.codecs.Health;
import io.stowage.common.text.Text;
import io.stowage.common.text.ToolException;
import io.stowage.common.text.UserInput;
import io.stowage.planner.inventory.Disk;
import io.stowage.scenario.NearestName;
import io.stowage.server.health.Fleet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Resolves names typed by the user to disks, nodes, racks, zones and pools. Ambiguous names are rejected. */
final class TopologyResolver {
    /** The engine's rack and zone name for a node whose location was not specified. */
    static final String DEFAULT_DOMAIN = "default";

    private static final Pattern WITH_KIND = Pattern.compile("(?i)(?:(?:an?|the)\\s+)?([a-z]+)(?:[\\s:=]+(.+))?");
    private static final int MAX_LISTED = 6;

    private final Fleet fleet;
    private final InventorySummary summary;
    private final List<Part> parts = new ArrayList<>();

    /** The levels of the topology that a user can name, each with its accepted synonyms. */
    enum Kind {
        DISK("disk|drive|osd|chunk"),
        NODE("node|host|server|datanode|machine"),
        RACK("rack"),
        ZONE("zone|datacenter|room|site");

        private final String words;

        Kind(final String words) {
            this.words = words;
        }

        static @Nullable Kind of(final String word) {
            return Stream.of(values())
                    .filter(kind -> word.matches("(?i)(" + kind.words + ")s?"))
                    .findFirst()
                    .orElse(null);
        }
    }

    /**
     * A disk, node, rack or zone.
     *
     * @param path a qualified name that distinguishes it from others with the same name.
     * @param aliases alternative names, which match only if no part has that name or path.
     */
    record Part(Kind kind, String name, String path, List<String> aliases, List<ChunkRow> chunks) {
        long usedBytes() {
            return chunks.stream()
                    .mapToLong(chunk -> chunk.capacityAllocated() + chunk.performanceAllocated())
                    .sum();
        }
    }

    TopologyResolver(final Fleet fleet, final Map<Integer, String> diskNames, final InventorySummary summary) {
        this.fleet = fleet;
        this.summary = summary;
        for (final List<ChunkRow> chunks :
                groups(chunk -> List.of(chunk.node(), diskNames.getOrDefault(chunk.chunk(), fleet.name(chunk))))) {
            addDisk(chunks, diskNames.get(chunks.getFirst().chunk()));
        }
        for (final List<ChunkRow> chunks : groups(ChunkRow::node)) {
            final NodeRow node = nodeOf(chunks.getFirst());
            final String name = fleet.nodeName(node.node());
            parts.add(new Part(
                    Kind.NODE, name, node.rack() + '/' + name, List.of(shortName(name), node.dataIp()), chunks));
        }
        addDomains(Kind.RACK, NodeRow::rack, node -> node.zone() + '/' + node.rack());
        addDomains(Kind.ZONE, NodeRow::zone, NodeRow::zone);
    }

    private Collection<List<ChunkRow>> groups(final Function<ChunkRow, Object> key) {
        return fleet.chunks().stream()
                .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    private void addDisk(final List<ChunkRow> chunks, final @Nullable String title) {
        final ChunkRow first = chunks.getFirst();
        final String node = fleet.nodeName(first.node());
        if (title == null) {
            parts.add(new Part(
                    Kind.DISK,
                    fleet.name(first),
                    fleet.name(first),
                    List.of(String.valueOf(first.chunk()), Text.address(first.ip(), first.port())),
                    chunks));
        } else if (title.contains(" on ")) {
            final String name = title.substring(0, title.lastIndexOf(" on "));
            final String bare = name.replaceFirst("^(osd\\.|disk |/dev/)", "");
            parts.add(new Part(
                    Kind.DISK,
                    name.startsWith("osd.") ? name : title,
                    title,
                    List.of(name, bare, "osd" + bare, node + ':' + name, node + ':' + bare, node + '/' + bare),
                    chunks));
        }
    }

    private void addDomains(
            final Kind kind, final Function<NodeRow, String> name, final Function<NodeRow, String> path) {
        if (fleet.nodes().stream().map(name).allMatch(DEFAULT_DOMAIN::equals)) {
            return;
        }
        for (final List<ChunkRow> chunks : groups(chunk -> path.apply(nodeOf(chunk)))) {
            final NodeRow node = nodeOf(chunks.getFirst());
            final String own = name.apply(node);
            parts.add(new Part(kind, own, path.apply(node), List.of(own.substring(own.lastIndexOf('/') + 1)), chunks));
        }
    }

    private static String shortName(final String host) {
        return host.replaceFirst("^([^.]*[^.0-9][^.]*)\\.\\p{L}.*", "$1");
    }

    NodeRow nodeOf(final ChunkRow chunk) {
        return Objects.requireNonNull(fleet.node(chunk.node()));
    }

    boolean has(final Kind kind) {
        return of(kind).findAny().isPresent();
    }

    /**
     * Resolves names of disks, nodes, racks or zones, separated by commas or spaces. A name may follow its kind, such
     * as {@code rack}, and may contain the wildcard {@code *}. A kind alone selects the one with the most data. Throws
     * {@link ToolException} for an unknown or ambiguous name.
     */
    List<Part> find(final String typed) {
        final List<Part> found = new ArrayList<>();
        Kind kind = null;
        for (final String each : typed.split(",", -1)) {
            final String name = UserInput.value(each);
            final List<Part> named = name.isEmpty() ? List.of() : matchName(kind, name);
            found.addAll(named);
            if (named.isEmpty() && !name.isEmpty()) {
                final Matcher withKind = WITH_KIND.matcher(name);
                final Kind explicitKind = withKind.matches() ? Kind.of(withKind.group(1)) : null;
                kind = explicitKind == null ? kind : explicitKind;
                found.addAll(
                        explicitKind == null
                                ? matchNames(kind, name)
                                : withKind.group(2) == null
                                        ? List.of(mostUsed(explicitKind))
                                        : matchNames(explicitKind, withKind.group(2)));
            }
        }
        if (found.isEmpty()) {
            throw new ToolException("'" + typed + "' names nothing");
        }
        return found.stream().distinct().toList();
    }

    private List<Part> matchNames(final @Nullable Kind kind, final String names) {
        final List<Part> whole = matchName(kind, names);
        if (!whole.isEmpty()) {
            return whole;
        }
        final List<Part> found = new ArrayList<>();
        for (final String name : names.split("\\s+(and\\s+)?", -1)) {
            final List<Part> named = matchName(kind, name);
            if (named.isEmpty()) {
                throw unknown(kind, found.isEmpty() ? names : name);
            }
            found.addAll(named);
        }
        return found;
    }

    private List<Part> matchName(final @Nullable Kind kind, final String name) {
        if (name.contains("*")) {
            final Pattern pattern = Pattern.compile(
                    Stream.of(name.split("\\*+", -1)).map(Pattern::quote).collect(Collectors.joining(".*")),
                    Pattern.CASE_INSENSITIVE);
            // Disk names contain their node's name, so nodes are tried first.
            return Stream.of(Kind.NODE, Kind.RACK, Kind.ZONE, Kind.DISK)
                    .filter(each -> kind == null || each == kind)
                    .map(each -> of(each).filter(
                                    part -> pattern.matcher(part.name()).matches())
                            .toList())
                    .filter(matching -> !matching.isEmpty())
                    .findFirst()
                    .orElse(List.of());
        }
        final String host = shortName(name);
        final List<Part> found = Stream.<Predicate<Part>>of(
                        part -> part.name().equals(name) || part.path().equals(name),
                        part -> part.name().equalsIgnoreCase(name)
                                || part.path().equalsIgnoreCase(name),
                        part -> part.aliases().stream().anyMatch(name::equalsIgnoreCase),
                        part -> part.kind() == Kind.NODE && part.name().equalsIgnoreCase(host))
                .map(fits -> of(kind).filter(fits).toList())
                .filter(fitting -> !fitting.isEmpty())
                .findFirst()
                .orElse(List.of());
        if (found.stream().map(Part::chunks).distinct().count() > 1) {
            final boolean differInKind =
                    found.stream().map(Part::kind).distinct().count() == found.size();
            throw new ToolException("'" + name + "' may mean several; write one of "
                    + listed(found.stream()
                            .map(part -> "'" + word(part.kind()) + ' '
                                    + (differInKind ? part.name() : uniqueName(part, found)) + "'")
                            .toList()));
        }
        return found.isEmpty() ? found : found.subList(0, 1);
    }

    /**
     * Returns a name that distinguishes {@code part} from the other matches: its path, or its address if two nodes of a
     * rack have the same name.
     */
    private static String uniqueName(final Part part, final List<Part> all) {
        return all.stream().filter(other -> other.path().equals(part.path())).count() > 1
                ? part.aliases().getLast()
                : part.path();
    }

    private Part mostUsed(final Kind kind) {
        return of(kind).filter(part -> part.chunks().stream().anyMatch(chunk -> chunk.health() != Health.LOST))
                .max(Comparator.comparingLong(Part::usedBytes))
                .orElseThrow(() -> unknown(kind, ""));
    }

    private Stream<Part> of(final @Nullable Kind kind) {
        return parts.stream().filter(part -> kind == null || part.kind() == kind);
    }

    private ToolException unknown(final @Nullable Kind kind, final String name) {
        if (summary.disks().stream()
                .anyMatch(disk -> disk.state() == Disk.State.OUT
                        && (disk.name().equalsIgnoreCase(name)
                                || disk.place().node().equalsIgnoreCase(name)))) {
            return new ToolException("'" + name + "' is out already, and holds nothing");
        }
        if (kind != null && (name.isEmpty() || !has(kind))) {
            return new ToolException("no " + word(kind) + " is known"
                    + (kind.compareTo(Kind.RACK) < 0 || summary.disks().isEmpty()
                            ? ""
                            : "; --" + word(kind) + "-from names the field that gives it in the files"));
        }
        final String what = kind == null ? word(Kind.DISK) + ", " + word(Kind.NODE) + ", rack or zone" : word(kind);
        final Kind shown = kind == null ? Kind.NODE : kind;
        return notFound(
                what,
                name,
                of(kind).map(Part::name).toList(),
                of(shown).map(Part::name).toList());
    }

    /**
     * Resolves a typed pool name, ignoring case, to the engine's spelling. Throws {@link ToolException} unless a pool
     * with disks matches.
     */
    String pool(final String typed) {
        final List<String> names = fleet.chunks().stream()
                .map(chunk -> fleet.poolName(chunk.pool()))
                .distinct()
                .toList();
        final String what = summary.words().pool();
        return names.contains(typed)
                ? typed
                : names.stream()
                        .filter(typed::equalsIgnoreCase)
                        .findFirst()
                        .orElseThrow(() -> notFound(what, typed, names, names));
    }

    private static ToolException notFound(
            final String what, final String typed, final List<String> known, final List<String> shown) {
        final List<String> lower =
                known.stream().map(name -> name.toLowerCase(Locale.ROOT)).toList();
        final String near = NearestName.near(typed.toLowerCase(Locale.ROOT), lower);
        return new ToolException("there is no " + what + " '" + typed + "'"
                + (near.isEmpty()
                        ? "; there are " + listed(shown)
                        : "; did you mean '" + known.get(lower.indexOf(near)) + "'?"));
    }

    String word(final Kind kind) {
        return switch (kind) {
            case DISK -> summary.words().disk();
            case NODE -> summary.words().node();
            case RACK -> "rack";
            case ZONE -> "zone";
        };
    }

    /** Returns a part's display name, such as {@code host n1} or {@code osd.4 on n1}. */
    String title(final Part part) {
        return part.kind() == Kind.DISK ? part.path() : word(part.kind()) + ' ' + part.name();
    }

    /** Joins names with commas, shortening a long list to the first few "and N more". */
    static String listed(final List<String> names) {
        return names.size() <= MAX_LISTED
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, MAX_LISTED - 1)) + " and "
                        + Text.count(names.size() - MAX_LISTED + 1L) + " more";
    }
}
