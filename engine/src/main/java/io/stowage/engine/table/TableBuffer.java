package io.stowage.engine.table;

import java.lang.foreign.MemorySegment;
import org.agrona.DirectBuffer;
import org.agrona.UnsafeApi;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The off-heap buffer of a table, with optional bounds checks. Offsets come from row numbers and fixed layouts, never
 * from messages, so a server can safely skip Agrona's checks. Tests keep them.
 *
 * <p>With {@code -Dio.stowage.bounds.unchecked=true}, which the launcher sets for servers and benchmarks, an
 * out-of-bounds access goes undetected.
 *
 * <p>It is not one of Agrona's mutable buffers, because a write that bypassed this class would corrupt a running snapshot.
 */
public final class TableBuffer {
    /** Whether memory accesses are bounds-checked. */
    public static final boolean IS_CHECKED = !Boolean.getBoolean("io.stowage.bounds.unchecked");

    private static final int PAGE_LENGTH = 4 << 10;

    private final MemorySegment memory;
    private final long address;
    private final UnsafeBuffer bytes;
    private @Nullable FrozenBytes frozen;

    TableBuffer(final MemorySegment memory) {
        this.memory = memory;
        address = memory.address();
        bytes = new UnsafeBuffer(address, (int) memory.byteSize());
    }

    /** Returns a view for reading. */
    public DirectBuffer bytes() {
        return bytes;
    }

    public int capacity() {
        return bytes.capacity();
    }

    /** Zeroes the buffer. It writes only to pages that hold data, so that unused ones do not become resident. */
    public void clear() {
        for (int page = 0, length; page < capacity(); page += length) {
            length = Math.min(PAGE_LENGTH, capacity() - page);
            if (length < PAGE_LENGTH || !isZeroPage(address + page)) {
                setMemory(page, length, (byte) 0);
            }
        }
    }

    private static boolean isZeroPage(final long page) {
        for (int at = 0; at < PAGE_LENGTH; at += 4 * Long.BYTES) {
            final long next = page + at;
            if ((UnsafeApi.getLong(next)
                            | UnsafeApi.getLong(next + Long.BYTES)
                            | UnsafeApi.getLong(next + 2 * Long.BYTES)
                            | UnsafeApi.getLong(next + 3 * Long.BYTES))
                    != 0) {
                return false;
            }
        }
        return true;
    }

    public long getLong(final int index) {
        return IS_CHECKED ? bytes.getLong(index) : UnsafeApi.getLong(address + index);
    }

    public void putLong(final int index, final long value) {
        beforeWrite(index, Long.BYTES);
        if (IS_CHECKED) {
            bytes.putLong(index, value);
        } else {
            UnsafeApi.putLong(address + index, value);
        }
    }

    public int getInt(final int index) {
        return IS_CHECKED ? bytes.getInt(index) : UnsafeApi.getInt(address + index);
    }

    public void putInt(final int index, final int value) {
        beforeWrite(index, Integer.BYTES);
        if (IS_CHECKED) {
            bytes.putInt(index, value);
        } else {
            UnsafeApi.putInt(address + index, value);
        }
    }

    public short getShort(final int index) {
        return IS_CHECKED ? bytes.getShort(index) : UnsafeApi.getShort(address + index);
    }

    public void putShort(final int index, final short value) {
        beforeWrite(index, Short.BYTES);
        if (IS_CHECKED) {
            bytes.putShort(index, value);
        } else {
            UnsafeApi.putShort(address + index, value);
        }
    }

    public byte getByte(final int index) {
        return IS_CHECKED ? bytes.getByte(index) : UnsafeApi.getByte(address + index);
    }

    public void putByte(final int index, final byte value) {
        beforeWrite(index, Byte.BYTES);
        if (IS_CHECKED) {
            bytes.putByte(index, value);
        } else {
            UnsafeApi.putByte(address + index, value);
        }
    }

    public void putBytes(final int index, final DirectBuffer source, final int offset, final int length) {
        beforeWrite(index, length);
        bytes.putBytes(index, source, offset, length);
    }

    public void setMemory(final int index, final int length, final byte value) {
        beforeWrite(index, length);
        bytes.setMemory(index, length, value);
    }

    /** Keeps the first {@code length} bytes readable as they are now, whatever is written afterwards. */
    FrozenBytes freeze(final int length, final PageCopies copies) {
        frozen = new FrozenBytes(memory.asSlice(0, length), copies, frozen);
        return frozen;
    }

    private void beforeWrite(final int index, final int length) {
        if (frozen != null) {
            frozen = frozen.preserve(index, length);
        }
    }
}
