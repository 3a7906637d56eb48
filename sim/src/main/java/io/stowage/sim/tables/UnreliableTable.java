package io.stowage.sim.tables;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.keeper.TableIdentity;
import io.stowage.memory.DelayedTable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** The application's table. Once a manager runs on it, its commits may be late, fail or have an uncertain outcome. */
abstract class UnreliableTable extends DelayedTable {
    /** How the tables of one history behave. */
    enum Mode {
        RELIABLE,
        BLOCKING,
        ASYNCHRONOUS;

        static Mode draw(final History history) {
            final int choice = history.tableRandom.nextInt(4);
            if (choice < 2 && history.injects("asynchronous table")) {
                return ASYNCHRONOUS;
            }
            return choice == 2 ? BLOCKING : RELIABLE;
        }
    }

    final Mode mode;

    /** Until this time, an asynchronous table commits nothing, and a blocking one refuses everything. */
    long awayUntilMs;

    final History history;
    final LongFunction<ExtentPolicy> policies;

    UnreliableTable(final History history, final Mode mode, final LongFunction<ExtentPolicy> policies) {
        this.history = history;
        this.mode = mode;
        this.policies = policies;
        isStalled = true;
    }

    /** Begins the faults. An operator's rebuild, which precedes this, has none. */
    void onManagerStarted() {
        fates = this::drawFate;
    }

    /** Lets some of the changes that the dying process has submitted reach the disk. */
    void onManagerKilled() {
        if (pendingCalls() > 0) {
            history.count("crash with pending changes");
        }
        commitSome();
        endFaults();
    }

    void endFaults() {
        awayUntilMs = 0;
        fates = () -> Fate.STORED;
    }

    private Fate drawFate() {
        if (mode == Mode.RELIABLE) {
            return Fate.STORED;
        }
        if (history.nowMs < awayUntilMs) {
            return Fate.REFUSED;
        }
        final Fate fate = switch (history.tableRandom.nextInt(50)) {
            case 0, 1 -> Fate.REFUSED;
            case 2 -> Fate.LOST;
            case 3, 4 -> Fate.ONLY_ON_DISK;
            case 5 -> Fate.UNACKNOWLEDGED;
            default -> Fate.STORED;
        };
        return fate != Fate.STORED && history.injects(fate == Fate.REFUSED ? "failed commit" : "uncertain commit")
                ? fate
                : Fate.STORED;
    }

    private void commitSome() {
        boolean isCommitting = history.nowMs >= awayUntilMs;
        while (isCommitting) {
            isCommitting = history.tableRandom.nextInt(4) > 0 && commitNext();
        }
    }

    @Override
    public int pollChanges() {
        commitSome();
        withholdsAnswers = history.tableRandom.nextInt(4) == 0;
        return super.pollChanges();
    }

    @Override
    public ExtentPolicy policy(final Extent extent) {
        return policies.apply(extent.id());
    }

    @Override
    public void save(final Extent extent) throws IOException {
        commitNow(extent.id(), extent);
    }

    @Override
    public void remove(final long id) {
        try {
            commitNow(id, null);
        } catch (final IOException refused) {
            throw new UncheckedIOException(refused);
        }
    }

    private void commitNow(final long id, final @Nullable Extent extent) throws IOException {
        final Fate fate = nextFate();
        apply(id, extent, fate);
        throwFor(fate);
    }

    @Override
    public void saveTableIdentity(final TableIdentity next) throws IOException {
        final Fate fate = nextFate();
        applyIdentity(next, fate);
        throwFor(fate);
    }
}
