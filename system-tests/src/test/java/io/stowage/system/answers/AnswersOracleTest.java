package io.stowage.system.answers;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.StopResult;
import io.stowage.client.keeper.Extent;
import io.stowage.codecs.StopAnswer;
import io.stowage.codecs.StopMode;
import io.stowage.common.status.StatusPage;
import io.stowage.common.text.OutputStyle;
import io.stowage.server.health.Observation;
import io.stowage.system.answers.RandomSite.Node;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Reads {@code status} and the stop checks of a simulated store as an operator would, and acts on them. It loses what is
 * said to be survivable, stops what may be stopped, and fills the space that is shown.
 */
@Tag("sized")
class AnswersOracleTest {
    private static final long OWNER = 1;
    private static final Pattern FREE = Pattern.compile("([\\d.]+) (B|KiB|MiB) at (3 replicas|\\d\\+\\d|2\\b)");
    private static final Pattern SURVIVES = Pattern.compile("survives any (.*?) at once");
    private static final Pattern DOMAINS = Pattern.compile("(\\d) (node|rack|zone)");

    static LongStream seeds() {
        return LongStream.rangeClosed(
                Long.getLong("tests.seed", 1),
                Long.getLong("tests.seed", Long.getLong("tests.seeds", Boolean.getBoolean("tests.long") ? 1_000 : 60)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldKeepWhatItTellsTheOperator(final long seed) {
        // Consecutive seeds begin with similar numbers.
        final Random random = new Random(seed * 0x9E37_79B9_7F4A_7C15L);
        try (RandomSite site = new RandomSite(random)) {
            final String status = status(site);
            final String context = "seed " + seed + ": " + site + '\n' + status;

            loseWhatIsSurvivable(site, status, context);
            for (int i = 0; i < 5; i++) {
                stopIfAllowed(site, site.some(site.nodes, random.nextInt(1, 4)), context);
            }
            fill(site, status, context);
        }
    }

    private static String status(final RandomSite site) {
        return StatusPage.page(site.store.queries(), Observation.ofPast(site.store.queries()))
                .text(OutputStyle.PLAIN)
                .replaceAll("\\s+", " ");
    }

    private static void loseWhatIsSurvivable(final RandomSite site, final String status, final String context) {
        final Matcher claim = SURVIVES.matcher(status);
        final Matcher domains = DOMAINS.matcher(claim.find() ? claim.group(1) : "");
        while (domains.find()) {
            final Function<Node, Object> domainOf = switch (domains.group(2)) {
                case "node" -> Node::id;
                case "rack" -> Node::rack;
                default -> Node::zone;
            };
            final List<List<Node>> all = List.copyOf(
                    site.nodes.stream().collect(Collectors.groupingBy(domainOf)).values());
            for (final List<Node> lost : unions(all, Integer.parseInt(domains.group(1)))) {
                assertThat(site.readableWithout(lost))
                        .as("readable without %s; %s", ids(lost), context)
                        .hasSameSizeAs(site.store.table.extents());
            }
        }
    }

    /** Returns the nodes of every choice of {@code count} domains. */
    private static List<List<Node>> unions(final List<List<Node>> domains, final int count) {
        if (count == 0) {
            return List.of(List.of());
        }
        final List<List<Node>> unions = new ArrayList<>();
        for (int first = 0; first < domains.size(); first++) {
            for (final List<Node> rest : unions(domains.subList(first + 1, domains.size()), count - 1)) {
                unions.add(new ArrayList<>(rest));
                unions.getLast().addAll(domains.get(first));
            }
        }
        return List.copyOf(unions);
    }

    private static void stopIfAllowed(final RandomSite site, final List<Node> nodes, final String context) {
        StopResult result = site.store.checkStop(OWNER, StopMode.CHECK, ids(nodes));
        while (result.answer() == StopAnswer.PENDING) {
            site.store.runFor(100);
            result = site.store.checkStop(OWNER, StopMode.CHECK, ids(nodes));
        }
        site.store.checkStop(OWNER, StopMode.RELEASE, List.of());
        if (result.answer() != StopAnswer.YES) {
            return;
        }
        final List<Extent> theirs = site.store.table.extents().stream()
                .filter(extent -> nodes.stream()
                        .flatMap(node -> node.disks().stream())
                        .anyMatch(disk -> extent.indexOf(disk.chunk) >= 0))
                .toList();
        assertThat(theirs.stream().map(Extent::id))
                .as("the extents on %s, which may stop; %s", ids(nodes), context)
                .isSubsetOf(site.readableWithout(nodes).stream().map(Extent::id).toList());
    }

    /** A figure is an estimate. It may be 2 % too high, and must not deny half of the space. */
    private static void fill(final RandomSite site, final String status, final String context) {
        final Map<String, Double> shown = new LinkedHashMap<>();
        final Matcher figures = FREE.matcher(status.substring(status.indexOf(" free ", status.indexOf(" chunks "))));
        while (figures.find()) {
            shown.putIfAbsent(
                    figures.group(3), figures.group(2).equals("MiB") ? Double.parseDouble(figures.group(1)) : 0);
        }
        assertThat(shown).as(context).containsKeys("3 replicas", "2");
        final String layout = site.some(shown.keySet(), 1).getFirst();

        final int granted = site.allocate(RandomSite.LAYOUTS.get(layout), Integer.MAX_VALUE);

        assertThat(shown.get(layout))
                .as("MiB at %s, of which %d were granted; %s", layout, granted, context)
                .isBetween(granted / 2.0 - 2, granted * 1.02 + 2);
    }

    private static List<Integer> ids(final Collection<Node> nodes) {
        return nodes.stream().map(Node::id).toList();
    }
}
