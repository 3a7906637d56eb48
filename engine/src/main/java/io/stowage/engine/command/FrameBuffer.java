package io.stowage.engine.command;

import io.stowage.engine.table.TableBuffer;
import java.nio.ByteOrder;
import org.agrona.UnsafeApi;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Memory of one frame: of a command whose {@link CommandShape shape} is checked before anything else of it is read, or of a reply, for which
 * there is always room. So a server may do without the check of each access that Agrona's buffers make, a fifth of what a small command
 * costs; tests never do, as with {@link TableBuffer}. What is copied in or out as bytes is checked all the same, as is a write off the heap, where no reply is.
 *
 * <p>Each access says whether it is on the heap or off it: around one that may be either, the compiler reads every field anew.
 */
final class FrameBuffer extends UnsafeBuffer {
    FrameBuffer() {
        super();
    }

    FrameBuffer(final byte[] bytes) {
        super(bytes);
    }

    @Override
    public long getLong(final int index, final ByteOrder order) {
        if (TableBuffer.IS_CHECKED) {
            return super.getLong(index, order);
        }
        final long at = addressOffset + index;
        return ordered(byteArray == null ? UnsafeApi.getLong(at) : UnsafeApi.getLong(byteArray, at), order);
    }

    @Override
    public int getInt(final int index, final ByteOrder order) {
        if (TableBuffer.IS_CHECKED) {
            return super.getInt(index, order);
        }
        final long at = addressOffset + index;
        return ordered(byteArray == null ? UnsafeApi.getInt(at) : UnsafeApi.getInt(byteArray, at), order);
    }

    @Override
    public short getShort(final int index, final ByteOrder order) {
        if (TableBuffer.IS_CHECKED) {
            return super.getShort(index, order);
        }
        final long at = addressOffset + index;
        return ordered(byteArray == null ? UnsafeApi.getShort(at) : UnsafeApi.getShort(byteArray, at), order);
    }

    @Override
    public byte getByte(final int index) {
        if (TableBuffer.IS_CHECKED) {
            return super.getByte(index);
        }
        final long at = addressOffset + index;
        return byteArray == null ? UnsafeApi.getByte(at) : UnsafeApi.getByte(byteArray, at);
    }

    @Override
    public void putLong(final int index, final long value, final ByteOrder order) {
        if (TableBuffer.IS_CHECKED || byteArray == null) {
            super.putLong(index, value, order);
        } else {
            UnsafeApi.putLong(byteArray, addressOffset + index, ordered(value, order));
        }
    }

    @Override
    public void putInt(final int index, final int value, final ByteOrder order) {
        if (TableBuffer.IS_CHECKED || byteArray == null) {
            super.putInt(index, value, order);
        } else {
            UnsafeApi.putInt(byteArray, addressOffset + index, ordered(value, order));
        }
    }

    @Override
    public void putShort(final int index, final short value, final ByteOrder order) {
        if (TableBuffer.IS_CHECKED || byteArray == null) {
            super.putShort(index, value, order);
        } else {
            UnsafeApi.putShort(byteArray, addressOffset + index, ordered(value, order));
        }
    }

    @Override
    public void putByte(final int index, final byte value) {
        if (TableBuffer.IS_CHECKED || byteArray == null) {
            super.putByte(index, value);
        } else {
            UnsafeApi.putByte(byteArray, addressOffset + index, value);
        }
    }

    private static long ordered(final long value, final ByteOrder order) {
        return order == ByteOrder.nativeOrder() ? value : Long.reverseBytes(value);
    }

    private static int ordered(final int value, final ByteOrder order) {
        return order == ByteOrder.nativeOrder() ? value : Integer.reverseBytes(value);
    }

    private static short ordered(final short value, final ByteOrder order) {
        return order == ByteOrder.nativeOrder() ? value : Short.reverseBytes(value);
    }
}
