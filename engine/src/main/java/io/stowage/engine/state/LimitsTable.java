package io.stowage.engine.state;

import io.stowage.codecs.LimitValuesDecoder;
import io.stowage.codecs.LimitValuesEncoder;
import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** Stores the limits that the log has set, if any, as one row in the layout of {@code LimitValues}. */
public final class LimitsTable extends RowTable {
    LimitsTable(final TableMemory memory) {
        super(memory, "limits", new int[] {0, 0, 0, 0, 0, LimitValuesEncoder.ENCODED_LENGTH}, 1);
    }

    public @Nullable LoggedLimits get() {
        return LoggedLimits.decode(new LimitValuesDecoder().wrap(bytes, offset(0)), offset(count()));
    }

    public void put(final LoggedLimits limits) {
        final UnsafeBuffer row = new UnsafeBuffer(new byte[LimitValuesEncoder.ENCODED_LENGTH]);
        limits.encode(new LimitValuesEncoder().wrap(row, 0));
        wipe();
        buffer.putBytes(offset(allocateRow()), row, 0, row.capacity());
    }
}
