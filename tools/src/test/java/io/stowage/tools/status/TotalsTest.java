package io.stowage.tools.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.client.StowageException;
import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.internal.FleetQueries;
import io.stowage.codecs.ChunksQueryEncoder;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.HeadroomQueryEncoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.NodesQueryEncoder;
import io.stowage.codecs.SelectedChunksQueryEncoder;
import io.stowage.codecs.SelectedNodesQueryEncoder;
import io.stowage.codecs.SelectedSpaceQueryEncoder;
import io.stowage.codecs.Selection;
import io.stowage.codecs.SpaceQueryEncoder;
import io.stowage.common.status.StatusPage;
import io.stowage.common.status.StatusSnapshot;
import io.stowage.common.text.OutputStyle;
import io.stowage.common.text.Page;
import io.stowage.engine.state.DiskTable;
import io.stowage.engine.state.Limits;
import io.stowage.server.health.Diagnosis;
import io.stowage.server.health.HealthCode;
import io.stowage.server.health.Observation;
import io.stowage.tools.status.AllStatesTest.Site;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks that totals and selected listings give the results of full listings, at a cost that healthy chunks do not raise. */
class TotalsTest {
    private static final long GIB = 1L << 30;
    private static final Limits LIMITS = new Limits(1_024, 64, 4, 1_024, 4, 1_024, 1_024, 1_024);
    private static final Map<Integer, Integer> FULL_LISTINGS = Map.of(
            SelectedChunksQueryEncoder.TEMPLATE_ID, ChunksQueryEncoder.TEMPLATE_ID,
            SelectedNodesQueryEncoder.TEMPLATE_ID, NodesQueryEncoder.TEMPLATE_ID,
            SelectedSpaceQueryEncoder.TEMPLATE_ID, SpaceQueryEncoder.TEMPLATE_ID);

    @Test
    void shouldGiveTheFindingsAndFiguresOfFullListings() {
        final Set<HealthCode> codes = EnumSet.noneOf(HealthCode.class);
        final Set<ConfigKey> thinLimits = EnumSet.noneOf(ConfigKey.class);
        for (int seed = 0; seed < 24; seed++) {
            try (Site site = new Site(new Limits(32, 32, 4, 64, 4, 64, 64, 256))) {
                final RandomHistory history = new RandomHistory(site, new SplittableRandom(seed));
                final BlockingQueries full = withoutSelections(site);
                for (int step = 0; step < 6; step++) {
                    history.step();
                    final Observation totals = Observation.of(site.queries, List.of());
                    final Observation listings = Observation.of(full, List.of());

                    assertThat(listings.fleet().chunks()).hasSize(history.chunks);
                    assertThat(totals.thin())
                            .as("seed %d, step %d", seed, step)
                            .isEqualTo(ThinSpaceModel.of(site.queries));
                    assertThat(output(site.queries, totals))
                            .as("seed %d, step %d", seed, step)
                            .isEqualTo(output(full, listings));
                    Diagnosis.of(totals).findings().forEach(finding -> codes.add(finding.code()));
                    totals.thin().forEach(thin -> thinLimits.add(thin.limit()));
                }
            }
        }
        assertThat(thinLimits).hasSize(2);
        assertThat(codes)
                .contains(
                        HealthCode.CHUNK_FAULTY,
                        HealthCode.CHUNK_TOO_SMALL,
                        HealthCode.CHUNK_LOST,
                        HealthCode.CHUNK_SILENT,
                        HealthCode.CHUNK_ISOLATED,
                        HealthCode.CHUNK_DUPLICATE,
                        HealthCode.NODE_MAINTENANCE,
                        HealthCode.REMOVAL_STUCK,
                        HealthCode.DISK_GONE,
                        HealthCode.DISK_FAILING,
                        HealthCode.AGENT_STATE_UNSAVED,
                        HealthCode.POOL_FULL,
                        HealthCode.REBUILD_IMPOSSIBLE);
    }

    @Test
    void shouldNotQueryMoreForMoreHealthyChunks() {
        // The larger fleet needs several pages for each full listing.
        try (Site small = withThinData(10);
                Site large = withThinData(500)) {
            assertThat(queriesOfStatus(large))
                    .isEqualTo(queriesOfStatus(small))
                    .containsOnlyOnce(HeadroomQueryEncoder.TEMPLATE_ID);

            for (final Site site : List.of(small, large)) {
                site.run("{'command':'diskGone','ip':'10.0.0.1','port':1}");
                site.run("{'command':'maintenance','node':2,'on':true,'force':true}");
                site.run("{'command':'diskGone','ip':'10.0.0.2','port':2}");
                site.run("{'command':'removeChunk','chunk':3}");
                site.keepAlive(4, 64 * GIB, true);
            }
            assertThat(queriesOfStatus(large)).isEqualTo(queriesOfStatus(small));
            assertThat(new FleetQueries(large.queries).problems().chunks())
                    .extracting(ChunkRow::chunk)
                    .containsExactly(1, 2, 3, 4);
        }
    }

    @Test
    void shouldListProblemsOverSeveralPages() {
        try (Site site = withThinData(500)) {
            site.run("{'command':'setConfig','key':'EXTENT_BYTES','value':%d}".formatted(GIB));
            IntStream.rangeClosed(2, 500).forEach(chunk -> site.keepAlive(chunk, GIB, false));

            assertThat(new FleetQueries(site.queries).problems().chunks())
                    .isEqualTo(site.queries.chunks().subList(1, 500));
            assertThat(new FleetQueries(site.queries).problems().nodes())
                    .isEqualTo(site.queries.nodes().subList(1, 500));
            assertThat(new FleetQueries(site.queries).problems().space())
                    .isEqualTo(site.queries.space().subList(1, 500));
        }
    }

    @Test
    void shouldShowTheConsoleThatARackHasUnaffectedNodes() {
        try (Site site = withThinData(15)) {
            site.keepAlive(1, 64 * GIB, true);
            site.keepAlive(6, 64 * GIB, true);

            assertThat(new StatusSnapshot(site.queries, List.of()).affected().nodes())
                    .filteredOn(node -> node.rack().equals("r1"))
                    .hasSize(3);
        }
    }

    @Test
    void shouldRefuseAnUnknownSelectionAndListNothingForAnUnknownId() {
        try (Site site = withThinData(3)) {
            assertThat(new FleetQueries(site.queries)
                            .selected(Selection.NODE, 4)
                            .chunks())
                    .isEmpty();
            assertThatThrownBy(() -> new FleetQueries(site.queries)
                            .selected(Selection.NULL_VAL, 1)
                            .chunks())
                    .isInstanceOf(StowageException.class);
        }
    }

    /** Returns the template IDs that the commands and the console's first page send. */
    private static List<Integer> queriesOfStatus(final Site site) {
        final List<Integer> sent = new ArrayList<>();
        final BlockingQueries recording = BlockingQueries.over((frame, length) -> {
            sent.add(new MessageHeaderDecoder().wrap(frame, 0).templateId());
            return site.ask(frame, length);
        });
        final StatusSnapshot snapshot = new StatusSnapshot(recording, List.of());
        assertThat(List.of(snapshot.status(), snapshot.diagnosis(), snapshot.affected()))
                .doesNotContainNull();
        return sent;
    }

    /** Answers each selected listing with the full one. These fleets fit on its first page. */
    private static BlockingQueries withoutSelections(final Site site) {
        return BlockingQueries.over((frame, length) -> {
            final Integer full =
                    FULL_LISTINGS.get(new MessageHeaderDecoder().wrap(frame, 0).templateId());
            if (full != null) {
                // A full listing reads zeros in these fields as "everything, from the start".
                new MessageHeaderEncoder().wrap(frame, 0).templateId(full);
                new SelectedChunksQueryEncoder()
                        .wrap(frame, MessageHeaderEncoder.ENCODED_LENGTH)
                        .after(0)
                        .pageSize(0)
                        .id(0);
            }
            return site.ask(frame, length);
        });
    }

    /** Returns the text and JSON of the status, which includes all findings. Omits the skew of the simulated clock. */
    private static String output(final BlockingQueries queries, final Observation observation) {
        final Page page = StatusPage.page(queries, observation);
        return (page.text(OutputStyle.PLAIN) + page.json()).replaceAll("(?s)the clocks of.*?apart", "");
    }

    private static Site withThinData(final int chunks) {
        final Site site = new Site(LIMITS);
        for (int id = 1; id <= chunks; id++) {
            registerNode(site, id);
            site.run("{'command':'registerChunk','ip':'%s','port':%d}".formatted(ip(id), id));
            site.keepAlive(id, 64 * GIB, false);
        }
        site.run("{'command':'connectEm','em':21,'incarnation':1}");
        site.run(
                "{'command':'reserveForAllocation','em':21,'version':1,'items':[{'tier':'CAPACITY','provision':'THIN','replicas':3}]}");
        return site;
    }

    private static void registerNode(final Site site, final int id) {
        site.run("{'command':'registerNode','name':'n%d','dataIp':'%s','zone':'z','rack':'r%d'}"
                .formatted(id, ip(id), id % 5));
    }

    private static String ip(final int node) {
        return "10.0." + node / 256 + "." + node % 256;
    }

    /** Builds an uneven cluster with two pools and tiers, and changes it at random. Some changes are refused. */
    private static final class RandomHistory {
        private final Site site;
        private final SplittableRandom random;
        private final int nodes;
        private final int chunks;

        RandomHistory(final Site site, final SplittableRandom random) {
            this.site = site;
            this.random = random;
            nodes = random.nextInt(3, 7);
            chunks = random.nextInt(nodes, 4 * nodes);
            site.run(setting(ConfigKey.CHUNK_SESSION_TIMEOUT_MS, 15_000));
            site.run("{'command':'createPool','name':'other'}");
            IntStream.rangeClosed(1, nodes).forEach(node -> registerNode(site, node));
            final List<String> rows = new ArrayList<>();
            for (int chunk = 1; chunk <= chunks; chunk++) {
                site.run("{'command':'registerChunk','ip':'%s','port':%d,'pool':'%s'}"
                        .formatted(ipOf(chunk), chunk, oneOf("default", "default", "other")));
                site.run(keepAlive(chunk, "'warning':false"));
                final int segments = random.nextInt(1, 40);
                rows.add("{'chunk':%d,'tier':'CAPACITY','provision':'%s','segments':%d,'bytes':%d}"
                        .formatted(chunk, oneOf("THIN", "THICK"), segments, segments * GIB / 4));
            }
            site.run("{'command':'connectEm','em':21,'incarnation':1}");
            site.run("{'command':'reportSpace','em':21,'version':1,'widths':[%d],'rows':%s}"
                    .formatted(random.nextInt(2, 5), rows));
        }

        void step() {
            final int chunk = random.nextInt(1, chunks + 1);
            final String address = "'ip':'" + ipOf(chunk) + "'";
            site.runUnchecked(
                    "{'command':'reserveForAllocation','em':21,'version':2,'items':[{'tier':'%s','provision':'%s','replicas':2,'extents':3}]}"
                            .formatted(oneOf("CAPACITY", "PERFORMANCE"), oneOf("THIN", "THICK")));
            if (random.nextInt(16) == 0) {
                site.runUnchecked("{'tick':20000,'step':5000}");
                IntStream.rangeClosed(1, chunks)
                        .filter(other -> other != chunk)
                        .forEach(other -> site.runUnchecked(keepAlive(other, "'warning':false")));
                return;
            }
            site.runUnchecked(oneOf(
                    keepAlive(chunk, "'warning':true"),
                    keepAlive(chunk, "'diskName':'sda','diskWarnings':" + DiskTable.IO_ERRORS),
                    "{'command':'keepAlive','chunk':%d,'fence':'last','tiers':{'CAPACITY':{'total':%s}}}"
                            .formatted(chunk, oneOf("0", "270000000")),
                    "{'command':'isolate','chunk':%d,'on':true}".formatted(chunk),
                    "{'command':'maintenance','node':%d,'on':true,'force':true}".formatted(1 + chunk % nodes),
                    "{'command':'removeChunk','chunk':%d}".formatted(chunk),
                    "{'command':'diskGone',%s,'port':%d}".formatted(address, chunk),
                    "{'command':'diskGone',%s,'port':0,'faultPort':%d,'fault':'STATE_UNSAVED'}"
                            .formatted(address, chunk),
                    "{'command':'registerChunk','chunk':%d,'ip':'%s','port':999,'role':'CHUNK'}"
                            .formatted(chunk, ipOf(chunk + 1)),
                    setting(ConfigKey.MIN_SPREAD, random.nextInt(2)),
                    setting(ConfigKey.REBUILD_HEADROOM, random.nextInt(5)),
                    setting(ConfigKey.THIN_WATERMARK_PPM, random.nextInt(300_000, 1_000_000)),
                    setting(ConfigKey.OVERSUBSCRIPTION_PPM, random.nextInt(1_000_000, 1_100_000))));
            if (random.nextBoolean()) {
                // Disks are scored every 10 s.
                site.runUnchecked("{'tick':10000,'step':5000}");
                // Measured thin usage replaces the nominal size after two keepalives.
                for (int i = 0; i < 2 * chunks; i++) {
                    if (1 + i % chunks != chunk) {
                        site.runUnchecked(keepAlive(1 + i % chunks, "'warning':false"));
                    }
                }
            }
        }

        private String keepAlive(final int chunk, final String fields) {
            final String performance = chunk % 3 == 0 ? "" : ",'PERFORMANCE':{'total':" + 4 * GIB + "}";
            return "{'command':'keepAlive','chunk':%d,'fence':'last',%s,'tiers':{'CAPACITY':{'total':%d}%s}}"
                    .formatted(chunk, fields, (8 + chunk * 7L % 16) * GIB, performance);
        }

        private static String setting(final ConfigKey key, final int value) {
            return "{'command':'setConfig','key':'%s','value':%d}".formatted(key, value);
        }

        private String ipOf(final int chunk) {
            return ip(1 + chunk % nodes);
        }

        private String oneOf(final String... choices) {
            return choices[random.nextInt(choices.length)];
        }
    }
}
