package io.stowage.bench.peers;

import java.util.Locale;

/** The zone and rack indexes of a chunk. Racks are numbered across the whole cluster. */
public record Place(int zone, int rack) {
    /** Returns a fixed-length zone name, because Ozone 2.2.1 matches locations by prefix. */
    public String zoneName() {
        return String.format(Locale.ROOT, "zone%06d", zone);
    }

    /** Returns a fixed-length rack name that is unique in the cluster. */
    public String rackName() {
        return String.format(Locale.ROOT, "rack%06d", rack);
    }
}
