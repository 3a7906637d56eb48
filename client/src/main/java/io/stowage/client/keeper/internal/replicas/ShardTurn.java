package io.stowage.client.keeper.internal.replicas;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentWrite;
import io.stowage.client.keeper.FencingToken;
import io.stowage.client.keeper.ShardWrite;
import org.jspecify.annotations.Nullable;

/** The application's own write to an erasure-coded extent. It holds its place in the lane until it is closed. */
final class ShardTurn extends Request<ShardWrite> {
    private enum State {
        WAITING,
        HELD,
        CLOSED
    }

    private State state = State.WAITING;
    private @Nullable ExtentWrite open;

    private record Turn(Extent extent, long generation, FencingToken token, ShardTurn request) implements ShardWrite {
        @Override
        public void close() {
            request.state = State.CLOSED;
            request.release();
        }
    }

    ShardTurn(final ReplicaAccess access, final long id, final long offset, final long length) {
        super(access, id, offset, length);
    }

    @Override
    boolean isWrite() {
        return true;
    }

    @Override
    long bytes() {
        return 0;
    }

    @Override
    boolean mustFinish() {
        return state == State.HELD;
    }

    @Override
    void release() {
        if (open != null) {
            open.close();
        }
    }

    @Override
    boolean step(final Lane lane) {
        return state == State.WAITING && begin();
    }

    private boolean begin() {
        if (!access.isActive() || access.holdsWrites(id)) {
            return waitFor(ReplicaAccess.HELD);
        }
        if (!access.readLease.admitsWrites()) {
            return waitFor(ReplicaAccess.PREDECESSOR_MAY_READ);
        }
        final Extent extent = access.extent(id);
        if (extent == null) {
            return fail(failure("it is not allocated, or was deleted"));
        }
        final Exception refusal = refusal(extent, true);
        if (refusal != null) {
            return fail(refusal);
        }
        open = access.tryWrite(this);
        if (open == null) {
            return waitFor(ReplicaAccess.HELD);
        }
        state = State.HELD;
        final Turn turn = new Turn(extent, access.nextGeneration(extent), open.token(), this);
        answer(() -> {
            // Nobody else would close the turn of a cancelled future.
            if (!future.complete(turn)) {
                turn.close();
            }
        });
        return true;
    }
}
