package io.stowage.system.blockstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.Subprocess;
import io.stowage.tools.Cli;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Runs fio, QEMU and other programs against the volumes of a {@link BlockStore}. */
final class NbdPrograms implements AutoCloseable {
    private final Path root;
    private final BlockStore store;
    private final List<Process> relays = new ArrayList<>();

    NbdPrograms(final Path root, final BlockStore store) {
        this.root = root;
        this.store = store;
    }

    String uri(final String volume) {
        return "nbd://127.0.0.1:" + store.nbdPort() + '/' + volume;
    }

    /** Returns QEMU's image options for a volume, with which QEMU reconnects after a restart of the volume service. */
    String imageOptions(final String volume) {
        return "driver=nbd,server.type=inet,server.host=127.0.0.1,server.port=" + store.nbdPort() + ",export=" + volume
                + ",reconnect-delay=300,open-timeout=300";
    }

    /**
     * Starts a qemu-nbd relay for a volume, and returns its URI. Connections through it survive restarts of the volume
     * service, as those of a virtual machine do.
     */
    String relay(final String volume) throws IOException {
        final Path socket = root.resolve(volume + ".sock");
        relays.add(Subprocess.of(
                        "qemu-nbd",
                        "--persistent",
                        "--shared=4",
                        "--socket",
                        socket.toString(),
                        "--image-opts",
                        imageOptions(volume))
                .outputTo(root.resolve(volume + "-relay.log"))
                .start());
        store.await(() -> Files.exists(socket) ? "" : "qemu-nbd does not listen");
        return "nbd+unix:///?socket=" + socket;
    }

    /**
     * Runs fio with space-separated options, and returns the results of its jobs. Any I/O error or wrong byte fails the
     * test.
     */
    JsonNode fio(final String uri, final String options) throws IOException {
        final Path report = Files.createTempFile(root, "fio", ".json");
        final List<String> command = new ArrayList<>(List.of(
                "fio",
                "--output-format=json",
                "--output=" + report,
                "--ioengine=nbd",
                "--uri=" + uri,
                "--verify_fatal=1",
                "--verify_state_save=0"));
        command.addAll(List.of(options.split(" ")));
        run(command.toArray(String[]::new));
        final String text = Files.readString(report);
        final JsonNode jobs = Cli.parse(text.substring(text.indexOf('{'))).get("jobs");
        jobs.forEach(job -> assertThat(job.get("error").asInt()).as(text).isZero());
        return jobs;
    }

    String run(final String... command) throws IOException {
        final List<String> words = new ArrayList<>(List.of(command));
        words.set(0, find(command[0]));
        return Subprocess.of(words).in(root).runChecked();
    }

    /**
     * Returns the path of a program, or an empty string if it is not installed. Also searches {@code /usr/sbin},
     * because file system tools are not on every user's path.
     */
    static String find(final String program) {
        return Stream.of((System.getenv("PATH") + ":/usr/sbin").split(File.pathSeparator))
                .map(directory -> Path.of(directory, program))
                .filter(Files::isExecutable)
                .map(Path::toString)
                .findFirst()
                .orElse("");
    }

    @Override
    public void close() {
        relays.forEach(Process::destroyForcibly);
    }
}
