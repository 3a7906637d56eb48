package io.stowage.engine.placement;

import io.stowage.codecs.*;
import io.stowage.codecs.PoolConfigQueryEncoder;
import io.stowage.codecs.PoolConfigReplyDecoder;
import io.stowage.model.placement.Chunk;
import io.stowage.model.placement.Place;
import io.stowage.model.placement.UnknownLocations;
import io.stowage.model.space.Settings;
import io.stowage.model.space.Space;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.TreeMap;

/**
 * Builds the model's view of a cluster from engine queries. The space figures are trusted here, because a separate
 * model checks them.
 */
final class ClusterReader {
    private final PlacementFixture fixture;
    private final Map<Integer, Place> places = new HashMap<>();
    private final List<Integer> zones = new ArrayList<>();
    private int unknownRack;

    ClusterReader(final PlacementFixture fixture) {
        this.fixture = fixture;
        readPlaces();
    }

    ClusterState read() {
        final Map<Integer, Space[]> spaces = spaces();
        final Map<Integer, Integer> scores = new HashMap<>();
        fixture.query(
                        new DisksQueryEncoder(),
                        query -> query.after(0).pageSize(0).onlyAiling(BooleanType.TRUE),
                        new DisksReplyDecoder())
                .rows()
                .forEach(row -> scores.put((int) row.chunk(), (int) row.score()));
        final SequencedMap<Integer, Chunk> chunks = new TreeMap<>();
        for (final ChunksReplyDecoder.RowsDecoder row : fixture.query(
                        new ChunksQueryEncoder(), query -> query.after(0).pageSize(0), new ChunksReplyDecoder())
                .rows()) {
            final int id = (int) row.chunk();
            final Space[] space = spaces.getOrDefault(id, new Space[] {Space.NONE, Space.NONE});
            chunks.put(
                    id,
                    new Chunk(
                            id,
                            (int) row.pool(),
                            Objects.requireNonNull(places.get((int) row.node())),
                            row.adminState(),
                            row.health(),
                            row.isolation(),
                            (int) row.running(),
                            space[0],
                            space[1],
                            scores.getOrDefault(id, Chunk.FULL_SCORE)));
        }
        return new ClusterState(
                settings(), UnknownLocations.assume(chunks, unknownRack), zones, Map.copyOf(fixture.widths));
    }

    Settings settings() {
        final Map<ConfigKey, Long> values = new EnumMap<>(ConfigKey.class);
        fixture.query(new ConfigQueryEncoder(), query -> {}, new ConfigReplyDecoder())
                .rows()
                .forEach(row -> values.put(row.key(), row.value()));
        final Map<Integer, Map<ConfigKey, Long>> overrides = new HashMap<>();
        fixture.query(new PoolConfigQueryEncoder(), query -> {}, new PoolConfigReplyDecoder())
                .rows()
                .forEach(row -> overrides
                        .computeIfAbsent((int) row.pool(), _ -> new EnumMap<>(ConfigKey.class))
                        .put(row.key(), row.value()));
        return new Settings(values, overrides);
    }

    private Map<Integer, Space[]> spaces() {
        final Map<Integer, Space[]> spaces = new HashMap<>();
        for (final SpaceReplyDecoder.RowsDecoder row : fixture.query(
                        new SpaceQueryEncoder(),
                        query -> query.chunk(0).after(0).pageSize(0),
                        new SpaceReplyDecoder())
                .rows()) {
            final long prioritized = row.thickPrioritized()
                    + row.thickPendingPrioritized()
                    + row.thickRxPrioritized()
                    + row.thinUsedPrioritized()
                    + row.thinNewFreshPrioritized()
                    + row.thinNewAgingPrioritized()
                    + row.thinPendingPrioritized()
                    + row.thinRxPrioritized();
            final long nominal = row.thick()
                    + row.thickPending()
                    + row.thickRx()
                    + row.thinNominal()
                    + row.thinPending()
                    + row.thinRx();
            spaces.computeIfAbsent((int) row.chunk(), absent -> new Space[] {Space.NONE, Space.NONE})[
                            row.tier().value()] =
                    new Space(
                            row.total() > 0,
                            row.capacity(),
                            row.allocated(),
                            prioritized,
                            nominal,
                            row.thickRx() + row.thinRx());
        }
        return spaces;
    }

    private void readPlaces() {
        final Map<List<Object>, Integer> domains = new HashMap<>();
        for (final TopologyReplyDecoder.RowsDecoder row : fixture.query(
                        new TopologyQueryEncoder(), query -> query.after(0).pageSize(0), new TopologyReplyDecoder())
                .rows()) {
            final int id = (int) row.domain();
            domains.put(List.of(row.level(), (int) row.parent(), row.name()), id);
            if (row.level() == DomainLevel.ZONE) {
                zones.add(id);
            }
        }
        for (final NodesReplyDecoder.RowsDecoder row : fixture.query(
                        new NodesQueryEncoder(), query -> query.after(0).pageSize(0), new NodesReplyDecoder())
                .rows()) {
            final int zone = Objects.requireNonNull(domains.get(List.of(DomainLevel.ZONE, 0, row.zone())));
            final int rack = Objects.requireNonNull(domains.get(List.of(DomainLevel.RACK, zone, row.rack())));
            final int brick = domains.getOrDefault(List.of(DomainLevel.BRICK, rack, row.brick()), 0);
            unknownRack = row.rack().equals("default") ? rack : unknownRack;
            places.put((int) row.node(), Place.of(zone, rack, brick, (int) row.node()));
        }
    }
}
