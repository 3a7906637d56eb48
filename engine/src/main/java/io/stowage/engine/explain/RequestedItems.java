package io.stowage.engine.explain;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ReserveForAllocationDecoder;
import io.stowage.codecs.ReserveForRepositionDecoder;
import io.stowage.codecs.Tier;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The decoded items of a reservation request. The frame must have been validated.
 *
 * @param em the requesting extent manager's ID.
 * @param version its report counter.
 * @param reposition whether segments are rebuilt or moved; null for an allocation.
 * @param takesSlots whether the per-chunk limit on concurrent copies applies.
 * @param items the items in request order; a segment size of 0 means the default.
 */
record RequestedItems(
        int em, long version, @Nullable RepositionKind reposition, boolean takesSlots, List<Explanation.Asked> items) {
    static RequestedItems allocation(final TopologyNames names, final DirectBuffer buffer, final int offset) {
        final ReserveForAllocationDecoder request =
                new ReserveForAllocationDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
        final int em = (int) request.header().sender();
        final long version = request.version();
        final List<Explanation.Asked> items = new ArrayList<>();
        for (final ReserveForAllocationDecoder.ItemsDecoder item : request.items()) {
            final long extents = item.extents();
            final long bytes = item.segmentBytes();
            final int prefer = (int) item.prefer();
            final int zone = (int) item.preferZone();
            final int pool = (int) item.pool();
            final int replicas = item.replicas();
            final int data = item.ecData();
            final int parity = item.ecParity();
            final Purpose purpose = item.purpose();
            final Tier tier = item.tier();
            final Provision provision = item.provision();
            final Priority priority = item.priority();
            final boolean isPartial = item.partial() == BooleanType.TRUE;
            final boolean isStrict = item.strictSpread() == BooleanType.TRUE;
            final List<Integer> excluded = new ArrayList<>();
            item.exclude().forEach(each -> excluded.add((int) each.chunk()));
            final List<Integer> existing = new ArrayList<>();
            item.existing().forEach(each -> existing.add((int) each.chunk()));
            items.add(new Explanation.Asked(
                    extents,
                    replicas,
                    data,
                    parity,
                    bytes,
                    tier,
                    provision,
                    priority,
                    purpose,
                    isPartial,
                    isStrict,
                    prefer,
                    zone,
                    names.zone(zone),
                    pool,
                    names.pool(pool),
                    List.copyOf(excluded),
                    List.copyOf(existing),
                    names.unknown(existing),
                    0));
        }
        return new RequestedItems(em, version, null, false, items);
    }

    static RequestedItems reposition(final TopologyNames names, final DirectBuffer buffer, final int offset) {
        final ReserveForRepositionDecoder request =
                new ReserveForRepositionDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
        final int em = (int) request.header().sender();
        final long version = request.version();
        final RepositionKind kind = request.kind();
        final boolean takesSlots = request.takesSlots() == BooleanType.TRUE;
        final List<Explanation.Asked> items = new ArrayList<>();
        for (final ReserveForRepositionDecoder.ItemsDecoder item : request.items()) {
            final long bytes = item.segmentBytes();
            final int replace = (int) item.replace();
            final int prefer = (int) item.prefer();
            final int zone = (int) item.preferZone();
            final int replicas = item.replicas();
            final int data = item.ecData();
            final int parity = item.ecParity();
            final Tier tier = item.tier();
            final Provision provision = item.provision();
            final Priority priority = item.priority();
            final List<Integer> sources = new ArrayList<>();
            item.sources().forEach(each -> sources.add((int) each.chunk()));
            final List<Integer> excluded = new ArrayList<>();
            item.exclude().forEach(each -> excluded.add((int) each.chunk()));
            items.add(new Explanation.Asked(
                    1,
                    replicas,
                    data,
                    parity,
                    bytes,
                    tier,
                    provision,
                    priority,
                    Purpose.NULL_VAL,
                    false,
                    false,
                    prefer,
                    zone,
                    names.zone(zone),
                    0,
                    "",
                    List.copyOf(excluded),
                    List.copyOf(sources),
                    names.unknown(sources),
                    replace));
        }
        return new RequestedItems(em, version, kind, takesSlots, items);
    }
}
