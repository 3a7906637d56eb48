package io.stowage.engine.topology;

import io.stowage.engine.state.DefaultNames;
import io.stowage.engine.state.Names;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A buffer with a node's name and its zone, rack and brick names, in the form that the tables store. From feature level
 * 2 on, surrounding spaces are trimmed.
 */
final class LocationNames {
    static final int NODE = 0;
    static final int ZONE = NODE + Names.LENGTH;
    static final int RACK = ZONE + Names.LENGTH;
    static final int BRICK = RACK + Names.LENGTH;

    /** The location of a node for which none was given. */
    static final LocationNames DEFAULT = new LocationNames();

    static {
        DefaultNames.UNKNOWN.writeTo(DEFAULT.buffer, ZONE);
        DefaultNames.UNKNOWN.writeTo(DEFAULT.buffer, RACK);
    }

    final UnsafeBuffer buffer = new UnsafeBuffer(new byte[BRICK + Names.LENGTH]);

    void read(final int name, final DirectBuffer source, final int offset, final boolean isTrimmed) {
        if (isTrimmed) {
            Names.copyTrimmed(source, offset, buffer, name);
            if (Names.isEmpty(buffer, name)) {
                buffer.putBytes(name, DEFAULT.buffer, name, Names.LENGTH);
            }
        } else {
            buffer.putBytes(name, source, offset, Names.LENGTH);
        }
    }

    boolean hasBrick() {
        return !Names.isEmpty(buffer, BRICK);
    }

    /**
     * Returns the byte offset in the buffer of the zone, rack or brick name, as selected by a {@code DomainTable}
     * level.
     */
    static int offset(final int level) {
        return ZONE + level * Names.LENGTH;
    }
}
