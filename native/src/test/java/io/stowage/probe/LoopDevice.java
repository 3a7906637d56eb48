package io.stowage.probe;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A loop device for one test. Creating one skips the test if loop devices are unavailable. */
record LoopDevice(Path node) implements AutoCloseable {
    /** Attaches a new sparse file to a free loop device. */
    static LoopDevice attach(final Path file, final long sizeBytes, final int sectorBytes, final String... options)
            throws Exception {
        Command.assumeRoot();
        Command.assumeInstalled("losetup");
        try (RandomAccessFile backing = new RandomAccessFile(file.toFile(), "rw")) {
            backing.setLength(sizeBytes);
        }
        final List<String> command = new ArrayList<>(List.of(
                "losetup", "--find", "--show", "--sector-size", Integer.toString(sectorBytes), file.toString()));
        command.addAll(List.of(options));
        final Command ended = Command.run(command.toArray(new String[0]));
        assumeTrue(ended.exitCode() == 0, "this machine does not let root attach loop devices: " + ended.output());
        return new LoopDevice(Path.of(ended.output()));
    }

    /** Formats the device with ext4. */
    LoopDevice format() throws Exception {
        Command.assumeInstalled("mkfs.ext4");
        Command.outputOf("mkfs.ext4", "-q", "-F", node.toString());
        return this;
    }

    /** Returns the kernel's name for the device, such as {@code loop0}. */
    String name() {
        return String.valueOf(node.getFileName());
    }

    @Override
    public void close() throws IOException {
        Command.outputOf("losetup", "--detach", node.toString());
    }
}
