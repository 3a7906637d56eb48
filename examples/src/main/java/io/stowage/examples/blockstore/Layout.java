package io.stowage.examples.blockstore;

import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Tier;

/** The combinations of tier, provisioning and redundancy that this store's extents use. */
enum Layout {
    THIN(replicas(Tier.CAPACITY, Provision.THIN, Priority.NORMAL)),
    THICK(replicas(Tier.CAPACITY, Provision.THICK, Priority.NORMAL)),
    FAST(replicas(Tier.PERFORMANCE, Provision.THICK, Priority.NORMAL)),
    PINNED(replicas(Tier.PERFORMANCE, Provision.THICK, Priority.PRIORITIZED)),
    CODED(ExtentKind.erasureCode(
            SpaceClass.of(Tier.CAPACITY, Provision.THIN, Priority.NORMAL), Volume.EXTENT_BYTES / 2, 2, 1));

    @SuppressWarnings("ImmutableEnumChecker") // ExtentKind is an immutable record.
    final ExtentKind kind;

    Layout(final ExtentKind kind) {
        this.kind = kind;
    }

    ExtentKind kindIn(final int pool) {
        return new ExtentKind(
                kind.spaceClass(), kind.segmentBytes(), kind.segments(), kind.dataShards(), pool, kind.priority());
    }

    static boolean isThick(final ExtentKind kind) {
        return SpaceClass.provision(kind.spaceClass()) == Provision.THICK;
    }

    private static ExtentKind replicas(final Tier tier, final Provision provision, final Priority priority) {
        return ExtentKind.replicas(SpaceClass.of(tier, provision, priority), Volume.EXTENT_BYTES, 3);
    }
}
