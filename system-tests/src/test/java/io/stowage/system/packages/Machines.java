package io.stowage.system.packages;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stowage.faults.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Fresh Debian 12 machines with systemd and without Java, which the script {@code system-tests/machines} boots. */
final class Machines implements AutoCloseable {
    private static final String SCRIPT = Path.of("machines").toAbsolutePath().toString();
    private static final long LIMIT_SECONDS = Long.getLong("tests.machines.timeout-seconds", 900);

    private final Path directory;
    private final List<String> names;
    private final Thread cleanup = new Thread(this::destroy);

    private Machines(final Path directory, final List<String> names) {
        this.directory = directory;
        this.names = names;
    }

    /** Boots machines with their files in an empty directory. Skips the test without root or the programs. */
    static Machines boot(final Path directory, final String... names) throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "systemd-nspawn needs root");
        Subprocess.assumeInstalled("systemd-nspawn", "mmdebstrap");
        final Machines machines = new Machines(directory, List.of(names));
        Runtime.getRuntime().addShutdownHook(machines.cleanup);
        machines.script("up").arguments(names).runChecked();
        return machines;
    }

    /** Makes a file or directory available in the home directory of every machine, under its own name. */
    void share(final Path file) throws IOException {
        final Path shared = directory.resolve("share").resolve(file.getFileName());
        Command.run("cp", "-RL", file.toString(), shared.toString());
        for (final String name : names) {
            run(name, (Files.isDirectory(file) ? "ln -s" : "cp") + " '/share/" + file.getFileName() + "' .");
        }
    }

    /** Runs a script as a user with sudo, in the home directory, and returns its standard output. It must succeed. */
    String run(final String machine, final String script) throws IOException {
        return output(machine, script, attempt(machine, script));
    }

    /** Like {@link #run}, but the script may fail. */
    Subprocess.Result attempt(final String machine, final String script) throws IOException {
        final long startNs = System.nanoTime();
        final Subprocess.Result result =
                script("run").arguments(machine, script).separateErrors().run();
        System.out.println(machine + "$ " + script.lines().findFirst().orElse("") + ": status " + result.status()
                + " after " + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs) + " ms");
        return result;
    }

    /** Repeats a script until it succeeds, and returns its standard output. */
    String await(final String machine, final String script) throws IOException {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(LIMIT_SECONDS);
        Subprocess.Result result = attempt(machine, script);
        while (result.status() != 0 && System.nanoTime() - deadlineNs < 0) {
            LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
            result = attempt(machine, script);
        }
        return output(machine, script, result);
    }

    /** Returns a property of a systemd unit. */
    String property(final String machine, final String unit, final String name) throws IOException {
        return run(machine, "systemctl show --value --property " + name + ' ' + unit);
    }

    /** Waits until the units report that they are ready. */
    void awaitReady(final String machine, final String... units) throws IOException {
        for (final String unit : units) {
            await(machine, "systemctl is-active " + unit + "; systemctl show " + unit + " | grep -x StatusText=ready");
        }
    }

    void reboot(final String... machines) throws IOException {
        script("reboot").arguments(machines).runChecked();
    }

    /** Reboots a machine into QEMU, with emulated NVMe and ATA disks. From then on, only ssh reaches it. */
    void emulate(final String machine) throws IOException {
        script("emulate").arguments(machine).runChecked();
    }

    private String output(final String machine, final String script, final Subprocess.Result result)
            throws IOException {
        if (result.status() != 0) {
            throw new AssertionError(machine + ": '" + script + "' exited with " + result.status() + ":\n"
                    + result.out() + result.err()
                    + attempt(machine, "sudo journalctl -u 'stowage*' -o cat -n 40")
                            .out());
        }
        return result.out().strip();
    }

    private Subprocess script(final String verb) {
        return Subprocess.of(SCRIPT, verb, directory.toString())
                .inputFrom(Path.of("/dev/null"))
                .timeoutSeconds(LIMIT_SECONDS);
    }

    private boolean destroy() {
        return Subprocess.succeeds(SCRIPT, "down", directory.toString());
    }

    @Override
    public void close() {
        if (!destroy()) {
            throw new AssertionError("the machines in " + directory + " could not be removed");
        }
        Runtime.getRuntime().removeShutdownHook(cleanup);
    }
}
