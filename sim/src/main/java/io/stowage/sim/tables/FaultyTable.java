package io.stowage.sim.tables;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.keeper.TableIdentity;
import io.stowage.memory.MemoryTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** An unreliable table that tells the {@link DataOracle} what it stores. */
final class FaultyTable extends UnreliableTable {
    /** The extent and chunk of each stale mark for a read error that has not been answered. */
    final List<Map.Entry<Long, Integer>> readErrors = new ArrayList<>();

    private final DataOracle oracle;

    FaultyTable(
            final History history,
            final DataOracle oracle,
            final Mode mode,
            final LongFunction<ExtentPolicy> policies) {
        super(history, mode, policies);
        this.oracle = oracle;
    }

    @Override
    public MemoryTable emptyLikeThis() {
        return new FaultyTable(history, oracle, mode, policies);
    }

    @Override
    protected void apply(final long id, final @Nullable Extent extent, final Fate fate) {
        final Extent before = extent(id);
        final boolean isRisky = before != null
                && extent != null
                && equals(oracle.right)
                && before.currentChunks().stream()
                        .anyMatch(chunk ->
                                !extent.currentChunks().contains(chunk) && readErrors.contains(Map.entry(id, chunk)))
                && oracle.hasHiddenFault(before);
        super.apply(id, extent, fate);
        if (isRisky && Objects.equals(extent, onDisk(id))) {
            oracle.onReadErrorDuringFault(id, fate != Fate.ONLY_ON_DISK);
        }
    }

    @Override
    protected void applyIdentity(final TableIdentity next, final Fate fate) {
        super.applyIdentity(next, fate);
        if (next.equals(identity)) {
            // A backup may be taken as soon as the first attempt is on the disk.
            oracle.versions.computeIfAbsent(next.version(), _ -> asOnDisk());
        }
    }
}
