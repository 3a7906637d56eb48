package io.stowage.bench.placement;

import io.stowage.bench.harness.BenchException;
import io.stowage.bench.harness.ForkArguments;
import io.stowage.bench.output.Machine;
import io.stowage.bench.placement.cluster.ClusterFiles;
import io.stowage.bench.placement.figure.Feasibility;
import io.stowage.bench.placement.figure.Filling;
import io.stowage.bench.placement.figure.Timing;
import io.stowage.bench.placement.figure.UnequalSites;
import io.stowage.bench.placement.own.EngineFilling;
import io.stowage.bench.placement.own.EnginePlacer;
import io.stowage.bench.placement.own.EngineTimingMain;
import io.stowage.bench.placement.own.FeasibilityCheck;
import io.stowage.bench.placement.own.RequestShape;
import io.stowage.bench.placement.peer.Crush;
import io.stowage.bench.placement.peer.CrushFilling;
import io.stowage.bench.placement.peer.JavaProgram;
import io.stowage.bench.placement.peer.PeerBuild;
import io.stowage.bench.placement.peer.Peers;
import io.stowage.bench.placement.peer.TimedPolicy;
import io.stowage.bench.placement.site.ModelPlacer;
import io.stowage.bench.placement.site.Rule;
import io.stowage.bench.placement.site.Site;
import io.stowage.bench.placement.site.SiteComparison;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Measures Stowage's placement and the peers' in turns on the same clusters. A measurement that fails is skipped with a
 * note, and its targets are shown as not measured.
 */
public final class PlacementBenchmark {
    private static final String OWN_HEADROOM = "a tenth at most";
    private static final int[] EQUAL_NODES = {3, 4, 8, 20};

    /** The decisions between usage reports to capacity-aware policies: immediate, and with a realistic delay. */
    private static final List<Integer> REFRESH_EVERY = List.of(1, 10_000);

    private final PlacementOptions options;
    private final PrintStream progress;
    private final List<String> notes = new ArrayList<>();
    private final @Nullable Peers peers;
    private final @Nullable Crush crush;

    private PlacementBenchmark(final PlacementOptions options, final PrintStream progress) {
        this.options = options;
        this.progress = progress;
        peers = options.withPeers() ? peers() : null;
        crush = options.withCrush() ? Crush.find() : null;
        if (options.withCrush() && crush == null) {
            notes.add("CRUSH is left out: there is no crushtool on the path (Debian has it in ceph-base)");
        }
    }

    /** Runs the benchmark. */
    public static PlacementReport run(final PlacementOptions options, final PrintStream progress) {
        return new PlacementBenchmark(options, progress).run();
    }

    private PlacementReport run() {
        final Machine machine = Machine.now();
        progress.println("checking that no feasible request is refused");
        final Feasibility feasibility = FeasibilityCheck.run(
                PlacementOptions.FEASIBILITY_CHUNKS, options.feasibilityClusters(), options.seed());
        progress.println("filling unequal sites, and failing each node");
        final List<UnequalSites> sites = unequalSites();
        final List<Filling> fillings = new ArrayList<>();
        for (final int chunks : options.fillChunks()) {
            fill(ClusterFiles.write(chunks, options.seed(), options.directory()), fillings);
        }
        final List<Timing> timings = new ArrayList<>();
        for (final int chunks : options.chunks()) {
            final ClusterFiles files = ClusterFiles.write(chunks, options.seed(), options.directory());
            for (final int fullPercent : options.fullPercents()) {
                time(files, fullPercent, timings);
            }
        }
        return new PlacementReport(
                timings,
                fillings,
                feasibility,
                sites,
                Targets.of(timings, fillings, feasibility, sites),
                notes,
                options,
                machine);
    }

    private List<UnequalSites> unequalSites() {
        final List<Site> sites = LongStream.range(0, options.feasibilityClusters())
                .mapToObj(i -> Site.random(options.seed() + i))
                .toList();
        final List<UnequalSites> all = new ArrayList<>();
        all.add(SiteComparison.run(RequestShape.BATCHED, OWN_HEADROOM, sites, EnginePlacer::new));
        for (final int nodes : EQUAL_NODES) {
            all.add(SiteComparison.run(
                    RequestShape.BATCHED + ", " + nodes + " equal nodes",
                    OWN_HEADROOM,
                    List.of(Site.equal(nodes)),
                    EnginePlacer::new));
        }
        for (final Rule rule : Rule.values()) {
            all.add(SiteComparison.run(
                    rule.title(),
                    rule.headroom(),
                    sites,
                    (site, keepsHeadroom) -> new ModelPlacer(rule, site, keepsHeadroom)));
        }
        return all;
    }

    private @Nullable Peers peers() {
        try {
            return Peers.of(PeerBuild.classPath(progress), options.seed());
        } catch (final BenchException e) {
            notes.add("the peers are left out: " + e.getMessage());
            return null;
        }
    }

    private void time(final ClusterFiles files, final int fullPercent, final List<Timing> timings) {
        final Map<String, List<Timing>> turns = new LinkedHashMap<>();
        for (int round = 0; round < options.rounds(); round++) {
            for (final TimedPolicy each : contestants(files.cluster().notFull(fullPercent))) {
                final String what =
                        each.name() + " on " + files.cluster().size() + " chunks, " + fullPercent + " % of them full";
                attempt(
                        "timing " + what,
                        () -> each.time(files, fullPercent, options.decisions(), options.batches()),
                        turns.computeIfAbsent(each.name(), _ -> new ArrayList<>()));
            }
        }
        turns.values().stream().filter(all -> !all.isEmpty()).map(Timing::of).forEach(timings::add);
    }

    private List<TimedPolicy> contestants(final int chunksWithSpace) {
        final JavaProgram ours = new JavaProgram(
                System.getProperty("java.class.path"),
                ForkArguments.compiler(),
                List.of(EngineTimingMain.class.getName()));
        final List<TimedPolicy> all = new ArrayList<>();
        for (final RequestShape shape : List.of(
                RequestShape.named(RequestShape.BATCHED),
                RequestShape.named(RequestShape.SINGLE),
                RequestShape.named(RequestShape.CHOICE),
                RequestShape.named(RequestShape.CODED))) {
            if (shape.segments() <= chunksWithSpace) {
                all.add(ours.policy(shape.name()));
            }
        }
        if (crush != null) {
            all.add(crush);
        }
        if (peers != null) {
            all.addAll(peers.policies());
        }
        return all;
    }

    private void fill(final ClusterFiles files, final List<Filling> fillings) {
        final double share = PlacementOptions.FILL_SHARE;
        final int segments = options.segmentsPerUnit();
        final String chunks = " on " + files.cluster().size() + " chunks";
        attempt(
                "filling " + RequestShape.BATCHED + chunks,
                () -> EngineFilling.run(files.cluster(), share, segments, options.seed()),
                fillings);
        if (crush != null) {
            attempt(
                    "filling " + crush.name() + chunks,
                    () -> CrushFilling.run(crush, files, share, segments),
                    fillings);
        }
        if (peers != null) {
            for (final Peers.Peer peer : peers.all()) {
                for (final int every : peer.considersCapacity() ? REFRESH_EVERY : REFRESH_EVERY.subList(0, 1)) {
                    attempt(
                            "filling " + peer.peer() + chunks + ", usage refreshed every " + every + " decisions",
                            () -> peers.fill(peer, files, share, segments, every),
                            fillings);
                }
            }
        }
    }

    private <T> void attempt(final String what, final Supplier<T> measurement, final List<T> results) {
        progress.println(what);
        try {
            results.add(measurement.get());
        } catch (final BenchException e) {
            notes.add(what + ": " + e.getMessage());
        }
    }
}
