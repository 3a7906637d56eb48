package io.stowage.engine.state;

import io.stowage.codecs.LimitValuesDecoder;
import io.stowage.codecs.LimitValuesEncoder;
import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;
import org.jspecify.annotations.Nullable;

/** Stores the limits that the log has set, if any, as one row in the layout of {@code LimitValues}. */
public final class LimitsTable extends RowTable {
    LimitsTable(final TableMemory memory) {
        super(memory, "limits", new int[] {0, 0, 0, 0, 0, LimitValuesEncoder.ENCODED_LENGTH}, 1);
    }

    public @Nullable LoggedLimits get() {
        return LoggedLimits.decode(new LimitValuesDecoder().wrap(buffer, offset(0)), offset(count()));
    }

    public void put(final LoggedLimits limits) {
        wipe();
        limits.encode(new LimitValuesEncoder().wrap(buffer, offset(allocateRow())));
    }
}
