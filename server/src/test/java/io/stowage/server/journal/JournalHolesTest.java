package io.stowage.server.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.server.config.SyncLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the recovery of an unsynced journal after a power loss, which can lose any subset of its sectors and files. */
@Tag("sized")
class JournalHolesTest {
    private static final int ROUNDS = Boolean.getBoolean("tests.long") ? 300 : 20;
    private static final int CYCLE_BYTES = 2_000;
    private static final int SECTOR_BYTES = 512;

    private final CrashImage image;
    private final Path directory;

    JournalHolesTest(@TempDir final Path scratch) {
        image = CrashImage.of(scratch, 80, CYCLE_BYTES, 1, SyncLevel.PROCESS);
        directory = scratch.resolve("restarted");
        image.restore(directory);
    }

    @Test
    void shouldKeepEverythingBeforeTheFirstHole() throws IOException {
        final long seed = Long.getLong("tests.seed", System.nanoTime());
        System.out.println("seed " + seed);
        final Random random = new Random(seed);
        final int files = JournalFiles.cycles(directory).size();
        for (int round = 0; round < ROUNDS; round++) {
            image.restore(directory);
            int intactBatches = 0;
            for (int index = files - 1; index >= 0; index--) {
                final List<Integer> offsets = CrashImage.excerptOffsets(directory, index);
                if (random.nextInt(3) == 0) {
                    final int lostFrom = damageFile(index, offsets, random);
                    intactBatches = (int) offsets.stream()
                            .skip(1)
                            .filter(end -> end <= lostFrom)
                            .count();
                } else {
                    intactBatches += offsets.size() - 1;
                }
            }

            final List<JournalRecord> kept = new ArrayList<>();
            try (Journal journal = open(0)) {
                try (JournalReader reader = journal.reader(0)) {
                    int entries;
                    do {
                        entries = reader.poll((position, timeMs, session, flags, buffer, offset, length) ->
                                kept.add(JournalRecord.of(position, timeMs, session, flags, buffer, offset, length)));
                    } while (entries > 0);
                }
                journal.appender().beginBatch(1);
                journal.appender().append(1, 0, new UnsafeBuffer(new byte[8]), 0, 8);
                journal.appender().commit();
            }

            assertThat(kept)
                    .as("round %d", round)
                    .hasSizeGreaterThanOrEqualTo(
                            image.recordsOfBatches(intactBatches).size())
                    .isEqualTo(image.records().subList(0, kept.size()));
            assertThat(JournalVerifier.verify(directory).damage())
                    .as("round %d", round)
                    .isNull();
        }
    }

    @Test
    void shouldReportLossAndSaveTruncatedData() {
        eraseSecondBatch(1);

        try (Journal journal = open(0)) {
            assertThat(journal.recovery().message())
                    .contains("power cut", "position " + journal.recovery().position());
            assertThat(journal.recovery().cutFiles()).hasSizeGreaterThan(1).allMatch(Files::exists);
        }
    }

    @Test
    void shouldRefuseAHoleBeforeTheDurablePosition() {
        eraseSecondBatch(JournalFiles.cycles(directory).size() - 2);

        assertThatThrownBy(() -> open(image.records().getLast().position()))
                .isInstanceOf(JournalDamagedException.class);
        assertThat(JournalFiles.cutDirectory(directory)).doesNotExist();
    }

    @Test
    void shouldRefuseAHoleOnceALaterRunHasSyncedTheJournal() {
        final int index = JournalFiles.cycles(directory).size() - 2;
        try (Journal journal = open(0)) {
            journal.appender();
            journal.giveUp();
        }
        eraseSecondBatch(index);

        assertThatThrownBy(() -> open(0)).isInstanceOf(JournalDamagedException.class);
    }

    private Journal open(final long durablePosition) {
        return Journal.open(CrashImage.context(directory, CYCLE_BYTES)
                .syncLevel(SyncLevel.BATCH)
                .durablePosition(durablePosition));
    }

    private void eraseSecondBatch(final int index) {
        final List<Integer> offsets = CrashImage.excerptOffsets(directory, index);
        erase(CrashImage.cyclePath(directory, index), offsets.get(1), offsets.get(2));
    }

    /** Deletes, truncates or partly zeroes a cycle file at random. Returns the offset of the first lost byte. */
    private int damageFile(final int index, final List<Integer> offsets, final Random random) throws IOException {
        final Path file = CrashImage.cyclePath(directory, index);
        final int from = random.nextInt(5) == 0 ? 0 : random.nextInt(offsets.getFirst(), offsets.getLast() + 1);
        final int kind = random.nextInt(5);
        // Never delete the first file: a server syncs it before accepting requests.
        if (kind == 0 && index > 0) {
            Files.delete(file);
            return 0;
        }
        if (kind == 1) {
            CrashImage.truncate(file, from);
        } else {
            erase(file, from, (from / SECTOR_BYTES + 1) * SECTOR_BYTES);
        }
        return from;
    }

    private static void erase(final Path file, final int from, final int to) {
        final byte[] bytes = CrashImage.read(file);
        Arrays.fill(bytes, from, Math.min(to, bytes.length), (byte) 0);
        CrashImage.write(file, bytes);
    }
}
