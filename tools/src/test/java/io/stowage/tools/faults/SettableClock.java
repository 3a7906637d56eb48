package io.stowage.tools.faults;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;

/** The wall clock of processes, which can be set while they run, as NTP, an administrator or a virtual machine that goes on sets it. */
final class SettableClock {
    private static final List<Duration> STEPS = List.of(Duration.ofMinutes(1), Duration.ofHours(1), Duration.ofDays(1));

    private final Path library;
    private final Path file;
    private Duration ahead = Duration.ZERO;

    private SettableClock(final Path library, final Path file) {
        this.library = library;
        this.file = file;
    }

    /**
     * A clock that is right.
     *
     * @throws IOException where there is no C compiler.
     */
    static SettableClock create(final Path folder) throws IOException {
        final Path source = folder.resolve("settable.c");
        try (InputStream resource =
                Objects.requireNonNull(SettableClock.class.getResourceAsStream("/clock/settable.c"))) {
            Files.write(source, resource.readAllBytes());
        }
        final Path library = folder.resolve("settable.so");
        final Process compiler = new ProcessBuilder(
                        "cc", "-O1", "-Wall", "-shared", "-fPIC", "-o", library.toString(), source.toString(), "-ldl")
                .inheritIO()
                .start();
        try {
            if (compiler.waitFor() != 0) {
                throw new AssertionError("the settable clock cannot be compiled");
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
        final SettableClock clock = new SettableClock(library, folder.resolve("ahead"));
        clock.set(Duration.ZERO);
        return clock;
    }

    /** What has to stand before the command of a process that goes by this clock. */
    List<String> prefix() {
        return List.of("env", "LD_PRELOAD=" + library, "CLOCK_AHEAD_FILE=" + file);
    }

    /**
     * Sets it forward by a minute, an hour or a day, or back again. Never behind the true time, by which whoever looks from outside would take the
     * processes for dead.
     *
     * @return what it is ahead of the true time now.
     */
    Duration step(final Random random) {
        set(ahead.isZero() ? STEPS.get(random.nextInt(STEPS.size())) : Duration.ZERO);
        return ahead;
    }

    /** Sets it, at once, for all that run. */
    void set(final Duration wanted) {
        ahead = wanted;
        final ByteBuffer value = ByteBuffer.allocate(Long.BYTES)
                .order(ByteOrder.nativeOrder())
                .putLong(ahead.toNanos())
                .flip();
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            channel.write(value, 0);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
