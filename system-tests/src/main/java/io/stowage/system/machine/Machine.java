package io.stowage.system.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The machine of one member: its network namespace, disk, shared memory and boot id. Thread-safe. */
public final class Machine {
    private static final String BOOT = """
            mount --bind "$1/shm" /dev/shm
            mount --bind "$1/boot_id" /proc/sys/kernel/random/boot_id
            exec "$2" serve --dir "$3" -D admin.endpoint=0.0.0.0
            """;
    private static final int PROBE_TIMEOUT_MS = 3000;

    private final int id;
    private final Path directory;
    private final Network network;
    private final Disk disk;
    private final FlushDelay flushDelay;
    private final Supervisor supervisor;
    private boolean lostWrites;

    Machine(
            final int id,
            final Path directory,
            final Network network,
            final Path launcher,
            final Path output,
            final Timeline timeline)
            throws Exception {
        this.id = id;
        this.network = network;
        this.directory = Files.createDirectory(directory);
        disk = new Disk(directory);
        flushDelay = new FlushDelay(directory);
        Files.createDirectory(directory.resolve("shm"));
        clearMemory();
        // Unmounts propagate into the member's namespace, so it does not keep another member's file system alive.
        final ProcessBuilder command = new ProcessBuilder(
                "nsenter", "--net=" + network.namespace(id), "unshare", "--mount", "--propagation=slave");
        command.command().addAll(Shell.command(BOOT, directory, launcher, disk.dataDirectory()));
        command.directory(output.toFile()).environment().putAll(flushDelay.environment());
        command.environment()
                .merge(
                        "STOWAGE_OPTS",
                        "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData -Xms32m",
                        (given, own) -> own + " " + given);
        supervisor = new Supervisor("member " + id, command, output.resolve("member-" + id + ".log"), timeline);
    }

    public int id() {
        return id;
    }

    public Supervisor supervisor() {
        return supervisor;
    }

    /** Returns the status code and body of {@code /readyz}, or "unreachable" with the error. */
    public String readiness() {
        try {
            final URI uri = URI.create("http://" + network.address(id) + ":" + Network.BASE_PORT + "/readyz");
            final HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
            connection.setConnectTimeout(PROBE_TIMEOUT_MS);
            connection.setReadTimeout(PROBE_TIMEOUT_MS);
            final int status = connection.getResponseCode();
            try (InputStream body = status == 200 ? connection.getInputStream() : connection.getErrorStream()) {
                return status + " " + (body == null ? "" : new String(body.readAllBytes(), UTF_8).strip());
            }
        } catch (final IOException failure) {
            return "unreachable: " + failure.getMessage();
        }
    }

    public boolean isReady() {
        return readiness().startsWith("200");
    }

    public boolean isListening() {
        return !readiness().startsWith("unreachable");
    }

    public synchronized Repair cutPower() {
        final Repair restart = supervisor.kill();
        disk.powerCycle();
        clearMemory();
        lostWrites = true;
        return restart;
    }

    /**
     * Kills the member and replaces its data directory with a copy of {@code files}. The member stays down until the
     * returned action runs.
     */
    public synchronized Repair reinstall(final Path files) {
        lostWrites = true;
        return shutDownAndChange("rm -rf data; cp -a \"$1\" data", files);
    }

    /**
     * Reboots the member with a copy of {@code foreign} as its data directory. The returned repair reboots it with its
     * own.
     */
    public Repair bootFrom(final Path foreign) {
        supervisor.allow(ExitCause.FOREIGN_DIRECTORY);
        shutDownAndChange("mv data own; cp -a \"$1\" data", foreign).run();
        return () -> shutDownAndChange("rm -rf data; mv own data", foreign).run();
    }

    public Repair slowDisk(final long flushDelayMs) {
        supervisor.allow(ExitCause.STALL);
        flushDelay.set(flushDelayMs);
        return () -> flushDelay.set(0);
    }

    public Repair fillDisk(final long remainingBytes) {
        supervisor.allow(ExitCause.FULL_DISK);
        disk.fill(remainingBytes);
        return disk::removeFiller;
    }

    /**
     * Makes all writes to the disk fail. The returned repair power-cycles the machine, because the file system must be
     * mounted again.
     */
    public Repair makeDiskReadOnly() {
        supervisor.allow(ExitCause.READ_ONLY_DISK);
        disk.makeReadOnly();
        return () -> cutPower().run();
    }

    /** Flips a bit of the stored log or of a snapshot. Returns whether the damaged bytes have been replaced since. */
    public synchronized BooleanSupplier flipBit(
            final boolean isLog, final SplittableRandom random, final Consumer<String> log) {
        lostWrites = true;
        final FlippedBit bit = FlippedBit.in(disk.dataDirectory().resolve("archive"), isLog, random);
        log.accept(String.valueOf(bit));
        return () -> {
            synchronized (this) {
                return bit == null || bit.isGone();
            }
        };
    }

    public synchronized void deleteSharedMemory() {
        supervisor.allow(ExitCause.SHARED_MEMORY);
        // A running member may add a file to a directory that is being deleted.
        Shell.run("rm -rf \"$1\"/shm/* || rm -rf \"$1\"/shm/*", directory);
        lostWrites = true;
    }

    /**
     * Returns whether the member may have lost writes since the last call, through a power cut, a reinstall or deleted
     * shared memory, and clears that flag.
     */
    public synchronized boolean takeLostWrites() {
        final boolean result = lostWrites;
        lostWrites = false;
        return result;
    }

    public void flushDisk() {
        disk.flush();
    }

    /** Copies the data directory of this member, which must be stopped, to {@code member-ID} below {@code parent}. */
    void copyData(final Path parent) {
        Shell.run("mkdir -p \"$2\"; cp -a --sparse=always \"$1\" \"$2/member-$3\"", disk.dataDirectory(), parent, id);
    }

    private synchronized Repair shutDownAndChange(final String script, final Path argument) {
        final Repair restart = supervisor.kill();
        disk.change(script, argument);
        clearMemory();
        return restart;
    }

    private void clearMemory() {
        Shell.run("find \"$1/shm\" -mindepth 1 -delete; echo $2 >\"$1/boot_id\"", directory, UUID.randomUUID());
    }
}
