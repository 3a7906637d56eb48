package io.stowage.tools.baseline;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A textual description of a public interface, for comparing versions. It has one line for each name that a program may
 * use, followed by that name's properties, such as {@code key journal.sync: text}.
 * Extending an interface only adds names or properties, so the code is compatible with a release as long as all of the
 * release's names and properties still apply.
 */
final class InterfaceFacts {
    private static final String AT_LEAST = "from ";
    private static final String AT_MOST = "to ";

    private final SortedMap<String, Set<String>> propertiesByName = new TreeMap<>();

    /**
     * Adds an element of the public interface, such as a key, with the given properties. If {@code name} is already
     * present, adds to its properties.
     */
    void add(final String name, final String... properties) {
        propertiesByName.computeIfAbsent(name, _ -> new TreeSet<>()).addAll(List.of(properties));
    }

    /** Records the range of accepted numbers. A later version may widen it, but not narrow it. */
    void addRange(final String name, final long minimum, final long maximum) {
        add(name, AT_LEAST + minimum, AT_MOST + maximum);
    }

    static InterfaceFacts parse(final List<String> lines) {
        final InterfaceFacts facts = new InterfaceFacts();
        for (final String line : lines) {
            final int colon = line.indexOf(": ");
            if (colon < 0) {
                facts.add(line);
            } else {
                facts.add(line.substring(0, colon), line.substring(colon + 2).split(", ", -1));
            }
        }
        return facts;
    }

    List<String> lines() {
        final List<String> lines = new ArrayList<>();
        propertiesByName.forEach((name, properties) ->
                lines.add(properties.isEmpty() ? name : name + ": " + String.join(", ", properties)));
        return lines;
    }

    /**
     * Returns a breaking change for each element of this interface description that {@code current} lacks, or that has
     * lost a property there. A wider range is no loss. The parts of a missing element are
     * not listed separately.
     */
    List<BreakingChange> missingIn(final InterfaceFacts current) {
        final List<BreakingChange> missing = new ArrayList<>();
        propertiesByName.forEach((name, properties) -> {
            final Set<String> now = current.propertiesByName.get(name);
            if (now == null) {
                // Do not list the parts of an element that is already reported.
                if (missing.stream().noneMatch(other -> isPart(name, other.element()))) {
                    missing.add(new BreakingChange(name, "is gone"));
                }
                return;
            }
            final List<String> lost = properties.stream()
                    .filter(property -> !holds(property, now))
                    .toList();
            if (!lost.isEmpty()) {
                final List<String> gained = now.stream()
                        .filter(property -> !properties.contains(property))
                        .toList();
                missing.add(new BreakingChange(
                        name,
                        "was '" + String.join(", ", lost) + "', and is "
                                + (gained.isEmpty() ? "no longer" : "now '" + String.join(", ", gained) + "'")));
            }
        });
        return missing;
    }

    private static boolean isPart(final String name, final String whole) {
        return name.startsWith(whole) && " .,[".indexOf(name.charAt(whole.length())) >= 0;
    }

    private static boolean holds(final String property, final Set<String> now) {
        if (now.contains(property)) {
            return true;
        }
        if (property.startsWith(AT_LEAST)) {
            return now.stream().anyMatch(other -> other.startsWith(AT_LEAST) && number(other) <= number(property));
        }
        return property.startsWith(AT_MOST)
                && now.stream().anyMatch(other -> other.startsWith(AT_MOST) && number(other) >= number(property));
    }

    private static long number(final String property) {
        return Long.parseLong(property.substring(property.indexOf(' ') + 1));
    }
}
