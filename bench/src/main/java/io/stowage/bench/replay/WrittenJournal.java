package io.stowage.bench.replay;

import io.stowage.bench.fleet.BenchFleet;
import io.stowage.bench.fleet.FleetShape;
import io.stowage.bench.fleet.Grants;
import io.stowage.bench.harness.BenchException;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.local.Sender;
import io.stowage.server.journal.Journal;
import io.stowage.server.journal.JournalAppender;
import io.stowage.server.journal.SyncLevel;
import java.nio.file.Path;
import org.agrona.DirectBuffer;

/**
 * Writes the journal of a fleet at work, as the server would: every command applied, and in batches.
 *
 * @param stateHash at its end.
 */
record WrittenJournal(long commands, long stateHash) {
    private static final int BATCH = 64;
    private static final long SEED = 5707;
    private static final double FILL_SHARE = 0.3;
    private static final long EXTENT_BYTES = 256L << 20;

    static WrittenJournal write(final Path directory, final FleetShape shape, final Mix mix, final int commands) {
        try (Journal journal =
                Journal.open(new Journal.Context().directory(directory).syncLevel(SyncLevel.PROCESS))) {
            final Batches batches = new Batches(journal.appender());
            try (LocalEngine local = BenchFleet.start(shape.limits(), SEED, batches)) {
                work(local, shape, mix, commands);
                batches.appender.commit();
                return new WrittenJournal(batches.count, local.engine().stateHash());
            }
        }
    }

    private static void work(final LocalEngine local, final FleetShape shape, final Mix mix, final int commands) {
        final BenchFleet fleet = new BenchFleet(local);
        final Grants grants = new Grants(1);
        final int[] chunks = fleet.build(shape, FILL_SHARE);
        int chunk = 0;
        int sent = 0;
        while (sent < commands) {
            for (int i = 0; i < mix.keepalives; i++) {
                fleet.keepAlive(chunks[chunk], shape.capacityBytes(chunk));
                chunk = chunk + 1 == chunks.length ? 0 : chunk + 1;
            }
            for (int i = 0; i < mix.reservations; i++) {
                final Sender em = fleet.as(BenchFleet.MEASURED_EM);
                if (grants.extents() == 0) {
                    local.require(local.submit(Grants.ask(local.allocation(em, 1), 1, EXTENT_BYTES)));
                    grants.add(local.allocated());
                } else {
                    local.require(
                            local.submit(grants.giveBack(local.free(em, false, 1, BenchFleet.THICK, EXTENT_BYTES), 1)));
                }
            }
            sent += mix.keepalives + mix.reservations;
        }
    }

    private static final class Batches implements LocalEngine.Observer {
        private final JournalAppender appender;
        private long count;

        private Batches(final JournalAppender appender) {
            this.appender = appender;
        }

        @Override
        public void onEntry(
                final long position,
                final long timestampMs,
                final long sessionId,
                final DirectBuffer buffer,
                final int length) {
            if (count % BATCH == 0) {
                if (count > 0) {
                    appender.commit();
                }
                appender.beginBatch(timestampMs);
            }
            if (appender.append(sessionId, 0, buffer, 0, length) == JournalAppender.BATCH_FULL) {
                throw new BenchException("a batch of the benchmark does not fit into the journal's");
            }
            count++;
        }
    }
}
