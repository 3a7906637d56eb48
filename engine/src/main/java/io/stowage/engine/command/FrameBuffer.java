package io.stowage.engine.command;

import io.stowage.engine.table.TableBuffer;
import java.nio.ByteOrder;
import org.agrona.UnsafeApi;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A buffer for one frame that can skip Agrona's bounds checks, which cost a fifth of a small command's time. That is
 * safe because a command's {@link CommandShape shape} is validated before it is read, and the reply buffer is always
 * large enough. Tests keep the checks, as with {@link TableBuffer}. Bulk copies are always checked, as are off-heap
 * writes, which replies never need.
 *
 * <p>Each access has separate on-heap and off-heap branches, because the JIT compiler reloads all fields around an
 * access that could be either.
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
