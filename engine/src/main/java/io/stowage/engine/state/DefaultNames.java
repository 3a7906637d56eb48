package io.stowage.engine.state;

import java.nio.charset.StandardCharsets;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The names that a zone or rack has if nobody chose one. */
public enum DefaultNames {
    /** Stands for a zone or rack that is not known. */
    UNKNOWN("default"),
    /** The zone of an agent up to version 0.8. An operator may have chosen the same name. */
    OLD_ZONE("zone-1"),
    /** The rack of an agent up to version 0.8. An operator may have chosen the same name. */
    OLD_RACK("rack-1");

    private final String text;

    DefaultNames(final String text) {
        this.text = text;
    }

    /** Returns whether a buffer holds this name at an offset. */
    public boolean isAt(final DirectBuffer buffer, final int offset) {
        return startsAt(buffer, offset, text.length()) && buffer.getByte(offset + text.length()) == 0;
    }

    /** Returns whether a buffer holds this name at an offset, apart from its last character and what follows. */
    public boolean hasStemAt(final DirectBuffer buffer, final int offset) {
        return startsAt(buffer, offset, text.length() - 1);
    }

    private boolean startsAt(final DirectBuffer buffer, final int offset, final int length) {
        for (int i = 0; i < length; i++) {
            if (buffer.getByte(offset + i) != text.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    /** Writes this name at an offset. */
    public void writeTo(final UnsafeBuffer buffer, final int offset) {
        buffer.setMemory(offset, Names.LENGTH, (byte) 0);
        buffer.putBytes(offset, text.getBytes(StandardCharsets.US_ASCII));
    }
}
