package io.stowage.system.upgrade;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a released version answered wrongly, so that later ones answer otherwise: at each level of the rules, or once it has risen. */
enum Correction {
    /** Of a chunk with two tiers each row had the segments of both. */
    SEGMENTS_OF_THE_TIER("0.2", Opening.HOLD, "space", "segments"),

    /** Version 0.1 wrote down what it never enabled: whoever has capabilities tells them again. */
    CAPABILITIES_OF_CHUNKS("0.2", Opening.AUTO, "chunks", "capabilities"),

    /** What was kept for a rebuild had room in it that new data could never take. */
    ROOM_KEPT("0.2", Opening.HOLD, "headroom", "keptBytes"),

    /** New data was refused for a rebuild at any price. */
    ROOM_FOR_NEW_DATA("0.2", Opening.AUTO, "headroom", "newBytes"),

    /** The same in pairs. */
    EXTENTS_OF_TWO("0.2", Opening.AUTO, "headroom", "extentsOfTwo"),

    /** The same in threes. */
    EXTENTS_OF_THREE("0.2", Opening.AUTO, "headroom", "extentsOfThree"),

    /** The domain that is kept for. */
    DOMAIN_KEPT("0.2", Opening.AUTO, "headroom", "kept"),

    /** A pool with no more nodes than an extent has segments seemed to have space to rebuild in. */
    WORST_LOSS("0.3", Opening.AUTO, "headroom", "lossRebuiltBytes", "lossMissingBytes"),

    /** A failing disk in a small pool was not emptied, so all targets of that pool were others. */
    TARGETS("0.3", Opening.AUTO, "targets", "targetBytes", "role"),

    /** What balance concludes from these targets. */
    BALANCE_BY_TARGETS(
            "0.3",
            Opening.AUTO,
            "rebalance",
            "toMoveBytes",
            "busiestBytes",
            "emptiestPpm",
            "fullestAfterPpm",
            "emptiestAfterPpm",
            "offPpm",
            "boundChunks"),

    /** What the preview of a drain concludes from them. */
    DRAIN_BY_TARGETS("0.3", Opening.AUTO, "drain", "busiestBytes", "fullestAfterPpm"),

    /** Lease owners were ranked without their running sinks. */
    ORDER_OF_LEASE_OWNERS("0.3", Opening.AUTO, "leaseOwner", "ranked");

    private final String lastWrong;
    private final Opening since;
    private final String query;

    @SuppressWarnings("ImmutableEnumChecker") // made by Set.of
    private final Set<String> fields;

    Correction(final String lastWrong, final Opening since, final String query, final String... fields) {
        this.lastWrong = lastWrong;
        this.since = since;
        this.query = query;
        this.fields = Set.of(fields);
    }

    /** All that show in a recording that is opened so. */
    static Set<Correction> of(final Recording recording, final Opening opening) {
        final String version = recording.version().getFileName().toString();
        return Stream.of(values())
                .filter(each -> version.compareTo(each.lastWrong) <= 0)
                .filter(each -> each.since == Opening.HOLD || opening == Opening.AUTO)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Whether it is in this field of the rows that this query lists. */
    boolean isOf(final String asked, final String name) {
        return query.equals(asked) && fields.contains(name);
    }
}
