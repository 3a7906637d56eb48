package io.stowage.engine;

import io.stowage.codecs.*;
import io.stowage.codecs.wire.Blank;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Queries the engine's space accounting and returns it as lists that are easy to compare. */
final class SpaceViews {
    private final EngineFixture fixture;
    private final MessageHeaderEncoder header;

    SpaceViews(final EngineFixture fixture) {
        this.fixture = fixture;
        header = fixture.headerEncoder;
    }

    /**
     * Returns, for each chunk and tier: capacity, total, failed and allocated bytes, the nine accounting terms of
     * normal and then of prioritized data, and the segment count.
     */
    Map<List<Integer>, List<Long>> views() {
        fixture.query(buffer -> {
            final SpaceQueryEncoder encoder = Blank.message(new SpaceQueryEncoder(), buffer, header);
            fixture.header(encoder.header(), Role.OPERATOR, 0, 0);
            return encoder.chunk(0).after(0).pageSize(0).encodedLength();
        });
        final Map<List<Integer>, List<Long>> views = new HashMap<>();
        for (final SpaceReplyDecoder.RowsDecoder row : new SpaceReplyDecoder()
                .wrapAndApplyHeader(fixture.reply, 0, fixture.headerDecoder)
                .rows()) {
            final List<Long> prioritized = List.of(
                    row.thickPrioritized(),
                    row.thickPendingPrioritized(),
                    row.thickRxPrioritized(),
                    row.thinUsedPrioritized(),
                    row.thinNewFreshPrioritized(),
                    row.thinNewAgingPrioritized(),
                    row.thinPendingPrioritized(),
                    row.thinRxPrioritized(),
                    row.thinNominalPrioritized());
            final List<Long> all = List.of(
                    row.thick(),
                    row.thickPending(),
                    row.thickRx(),
                    row.thinUsed(),
                    row.thinNewFresh(),
                    row.thinNewAging(),
                    row.thinPending(),
                    row.thinRx(),
                    row.thinNominal());
            final List<Long> view =
                    new ArrayList<>(List.of(row.capacity(), row.total(), row.failed(), row.allocated()));
            for (int i = 0; i < all.size(); i++) {
                view.add(all.get(i) - prioritized.get(i));
            }
            view.addAll(prioritized);
            view.add(row.segments());
            views.put(List.of((int) row.chunk(), (int) row.tier().value()), view);
        }
        return views;
    }

    /**
     * Returns, for each extent manager ID: last report version, pending bytes, reported bytes, row count, open versions
     * and the time last seen.
     */
    Map<Integer, List<Long>> extentManagers() {
        fixture.query(buffer -> {
            final EmsQueryEncoder encoder = Blank.message(new EmsQueryEncoder(), buffer, header);
            fixture.header(encoder.header(), Role.OPERATOR, 0, 0);
            return encoder.after(0).pageSize(0).encodedLength();
        });
        final Map<Integer, List<Long>> ems = new TreeMap<>();
        for (final EmsReplyDecoder.RowsDecoder row : new EmsReplyDecoder()
                .wrapAndApplyHeader(fixture.reply, 0, fixture.headerDecoder)
                .rows()) {
            ems.put(
                    (int) row.em(),
                    List.of(
                            row.lastVersion(),
                            row.pendingBytes(),
                            row.reportedBytes(),
                            row.rows(),
                            (long) row.versions(),
                            row.lastSeen()));
        }
        return ems;
    }
}
