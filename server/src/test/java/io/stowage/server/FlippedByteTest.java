package io.stowage.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.engine.Engine;
import io.stowage.server.DamageTable.DamageOutcome;
import io.stowage.server.journal.JournalException;
import io.stowage.server.lifecycle.ServerException;
import io.stowage.server.snapshot.SnapshotStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Flips bits in a real journal and snapshot and truncates them, one fault at a time, and runs startup recovery after
 * each. Recovery must refuse to start, truncate the journal, skip the snapshot with a warning, or reach the same state.
 */
@Timeout(900)
@Tag("sized")
@Tag("slow")
class FlippedByteTest {
    /**
     * With {@code -Dtests.faults.every-byte=true}, uses a longer journal and damages every byte, including preallocated
     * space.
     */
    private static final boolean IS_LONG = Boolean.getBoolean("tests.faults.every-byte");

    private static final int NODES = IS_LONG ? 12 : 4;
    /** The distance between damaged bytes in preallocated, unwritten space. */
    private static final int UNWRITTEN_STEP = IS_LONG ? 1 : 331;

    /**
     * Damaged snapshots get a full startup at offsets that are a multiple of this. The others only go through the
     * snapshot store.
     */
    private static final int FULL_STARTUP_STEP = IS_LONG ? 1 : 61;

    /** The distance between damaged bytes in the written part of a file. */
    private static final int STEP = IS_LONG || Boolean.getBoolean("tests.long") ? 1 : 37;

    private static final Path MEMORY = Path.of("/dev/shm");

    @TempDir
    private Path scratch;

    private Path directory = Path.of("");

    @BeforeEach
    void chooseDirectory() throws IOException {
        // Each startup syncs the file that it truncates, which is free on tmpfs.
        directory = Files.isWritable(MEMORY)
                ? Files.createTempDirectory(MEMORY, "stowage-flipped-")
                : scratch.resolve("dir");
    }

    @AfterEach
    void deleteDirectory() throws IOException {
        DataImage.delete(directory);
    }

    @Test
    void shouldNoticeAFlippedByteAnywhereInAJournal() throws IOException {
        final DataImage image = DataImage.of(scratch.resolve("server"), NODES, false);
        final Map<Long, DataImage.StartupResult> prefixes = prefixes(image);
        final DataImage.StartupResult intact =
                start(image, image.files().getFirst(), image.bytes(image.files().getFirst()));
        final DamageTable table = new DamageTable();
        assertThat(image.cycles()).hasSizeGreaterThan(2);

        for (final Path file : image.cycles()) {
            final byte[] good = image.bytes(file);
            final JournalRegions regions = JournalRegions.of(good);
            for (int at = 0; at < good.length; at += at < regions.usedEnd() ? STEP : UNWRITTEN_STEP) {
                final byte[] bytes = good.clone();
                bytes[at] ^= (byte) (1 << at % Byte.SIZE);
                table.count(regions.at(at), outcome(image, file, bytes, intact, prefixes, file + " at " + at));
            }
        }

        System.out.println(
                "one bit flipped in each byte of a journal of " + image.cycles().size() + " files\n" + table);
        assertThat(table.of("entry: command", DamageOutcome.HARMLESS)).isZero();
        assertThat(table.of("batch header: checksum", DamageOutcome.HARMLESS)).isZero();
        assertThat(table.total(DamageOutcome.REFUSED)).isPositive();
        assertThat(table.total(DamageOutcome.TRUNCATED)).isPositive();
    }

    @Test
    void shouldRecoverPrefixOfJournalTruncatedAnywhere() throws IOException {
        final DataImage image = DataImage.of(scratch.resolve("server"), NODES, false);
        final Map<Long, DataImage.StartupResult> prefixes = prefixes(image);
        final Path file = image.cycles().getLast();
        final byte[] good = image.bytes(file);
        final JournalRegions regions = JournalRegions.of(good);
        final DataImage.StartupResult intact = start(image, file, good);
        final DamageTable table = new DamageTable();

        for (int length = 0; length <= regions.usedEnd(); length += STEP) {
            final DataImage.StartupResult found = start(image, file, Arrays.copyOf(good, length));
            // A file that ends between two batches is a valid, shorter journal. Only the mark file of a clean shutdown
            // could reveal the loss.
            assertThat(found.stateHash())
                    .as("cut to %s bytes", length)
                    .isEqualTo(Objects.requireNonNull(
                                    prefixes.get(found.position()), "state at a position that was passed")
                            .stateHash());
            final boolean isIntact = found.position() == intact.position();
            table.count(regions.at(length), isIntact ? DamageOutcome.HARMLESS : DamageOutcome.TRUNCATED);
        }

        System.out.println("the newest file of a journal cut at every length\n" + table);
        assertThat(table.total(DamageOutcome.TRUNCATED)).isPositive();
    }

    @Test
    void shouldSkipSnapshotCorruptedOrTruncatedAnywhere() throws IOException {
        final DataImage image = DataImage.of(scratch.resolve("server"), NODES, true);
        final Path file = image.files().stream()
                .filter(path -> path.startsWith("snapshots"))
                .findFirst()
                .orElseThrow();
        final byte[] good = image.bytes(file);
        final DataImage.StartupResult intact = start(image, file, good);
        assertThat(intact.warnings()).isEmpty();
        final DamageTable table = new DamageTable();

        for (int at = 0; at < good.length; at += STEP) {
            final byte[] bytes = good.clone();
            bytes[at] ^= (byte) (1 << at % Byte.SIZE);
            table.count("flipped: " + SnapshotRegions.at(good, at), snapshotOutcome(image, file, bytes, intact, at));
            table.count(
                    "cut: " + SnapshotRegions.at(good, at),
                    snapshotOutcome(image, file, Arrays.copyOf(good, at), intact, at));
        }

        System.out.println(
                "a snapshot of " + good.length + " bytes, one bit flipped in each byte, cut at each length\n" + table);
        assertThat(table.total(DamageOutcome.SKIPPED)).isEqualTo(2 * Math.ceilDiv(good.length, STEP));
    }

    @Test
    void shouldNotTruncateJournalForCorruptMarkFile() throws IOException {
        final DataImage image = DataImage.of(scratch.resolve("server"), NODES, true);
        final Path mark = Path.of("journal.mark");
        final byte[] good = image.bytes(mark);
        final DataImage.StartupResult intact = start(image, mark, good);
        final DamageTable table = new DamageTable();

        for (int at = 0; at < good.length; at++) {
            final byte[] bytes = good.clone();
            bytes[at] ^= (byte) (1 << at % Byte.SIZE);
            table.count("mark file", outcome(image, mark, bytes, intact, Map.of(), "mark at " + at));
        }

        System.out.println("one bit flipped in each byte of the mark file\n" + table);
        assertThat(table.total(DamageOutcome.TRUNCATED)).isZero();
    }

    private DamageOutcome outcome(
            final DataImage image,
            final Path file,
            final byte[] bytes,
            final DataImage.StartupResult intact,
            final Map<Long, DataImage.StartupResult> prefixes,
            final String damage)
            throws IOException {
        final DataImage.StartupResult found;
        try {
            found = start(image, file, bytes);
        } catch (final JournalException | ServerException refused) {
            assertThat(refused.getMessage()).as(damage).contains("; ");
            return DamageOutcome.REFUSED;
        }
        if (found.position() == intact.position()) {
            assertThat(found.stateHash()).as(damage).isEqualTo(intact.stateHash());
            assertThat(found.commands()).as(damage).isEqualTo(intact.commands());
            return found.warnings().isEmpty() ? DamageOutcome.HARMLESS : DamageOutcome.TRUNCATED;
        }
        assertThat(found.warnings()).as(damage).singleElement().asString().startsWith("journal had a torn tail (");
        assertThat(found.stateHash())
                .as(damage)
                .isEqualTo(Objects.requireNonNull(prefixes.get(found.position()), "state at a position that was passed")
                        .stateHash());
        return DamageOutcome.TRUNCATED;
    }

    private DamageOutcome snapshotOutcome(
            final DataImage image,
            final Path file,
            final byte[] bytes,
            final DataImage.StartupResult intact,
            final int at)
            throws IOException {
        final List<String> warnings;
        if (at % FULL_STARTUP_STEP == 0) {
            final DataImage.StartupResult found = start(image, file, bytes);
            assertThat(found.stateHash()).as("byte %s", at).isEqualTo(intact.stateHash());
            assertThat(found.commands()).as("byte %s", at).isEqualTo(intact.commands());
            warnings = found.warnings();
        } else {
            Files.write(directory.resolve(file.toString()), bytes);
            final SnapshotStore.Restored restored = new SnapshotStore(directory).restore(DataImage.LIMITS);
            try (Engine engine = restored.engine()) {
                assertThat(engine.position()).as("byte %s", at).isZero();
            }
            warnings = restored.warnings();
        }
        assertThat(warnings).as("byte %s", at).singleElement().asString().contains(" is skipped: ");
        return DamageOutcome.SKIPPED;
    }

    private DataImage.StartupResult start(final DataImage image, final Path file, final byte[] bytes)
            throws IOException {
        image.restore(directory, file, bytes);
        return DataImage.start(directory);
    }

    /** Returns the state at each batch boundary of the newest journal file, keyed by log position. */
    private Map<Long, DataImage.StartupResult> prefixes(final DataImage image) throws IOException {
        final Map<Long, DataImage.StartupResult> prefixes = new HashMap<>();
        final List<Path> cycles = image.cycles();
        for (final Path file : cycles.subList(cycles.size() - 1, cycles.size())) {
            final byte[] good = image.bytes(file);
            final JournalRegions regions = JournalRegions.of(good);
            for (int at = 0; at <= regions.usedEnd(); at++) {
                if (regions.at(at).equals("batch: length word") || at == regions.usedEnd()) {
                    final DataImage.StartupResult start = start(image, file, Arrays.copyOf(good, at));
                    prefixes.put(start.position(), start);
                }
            }
        }
        return prefixes;
    }
}
