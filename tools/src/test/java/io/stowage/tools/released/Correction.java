package io.stowage.tools.released;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a released version answered wrongly, so that later ones answer otherwise: at each level of the rules, or once it has risen. */
enum Correction {
    /** Of a chunk with two tiers each row had the segments of both. */
    SEGMENTS_OF_THE_TIER("space", "segments", Opening.HOLD),

    /** Version 0.1 wrote down what it never enabled: whoever has capabilities tells them again. */
    CAPABILITIES_OF_CHUNKS("chunks", "capabilities", Opening.AUTO),

    /** What was kept for a rebuild had room in it that new data could never take. */
    ROOM_KEPT("headroom", "keptBytes", Opening.HOLD),

    /** New data was refused for a rebuild at any price. */
    ROOM_FOR_NEW_DATA("headroom", "newBytes", Opening.AUTO),

    /** The same in pairs. */
    EXTENTS_OF_TWO("headroom", "extentsOfTwo", Opening.AUTO),

    /** The same in threes. */
    EXTENTS_OF_THREE("headroom", "extentsOfThree", Opening.AUTO),

    /** The domain that is kept for. */
    DOMAIN_KEPT("headroom", "kept", Opening.AUTO);

    private final String query;
    private final String field;
    private final Opening since;

    Correction(final String query, final String field, final Opening since) {
        this.query = query;
        this.field = field;
        this.since = since;
    }

    /** All that show in a recording that is opened so. Version 0.3 has every one of them already. */
    static Set<Correction> of(final Recording recording, final Opening opening) {
        return Stream.of(values())
                .filter(each -> recording.version().endsWith("0.1")
                        || recording.version().endsWith("0.2"))
                .filter(each -> each.since == Opening.HOLD || opening == Opening.AUTO)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Whether it is in this field of the rows that this query lists. */
    boolean isOf(final String asked, final String name) {
        return query.equals(asked) && field.equals(name);
    }
}
