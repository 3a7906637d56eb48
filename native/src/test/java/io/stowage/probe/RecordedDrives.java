package io.stowage.probe;

import io.stowage.probe.linux.AtaCommand;
import io.stowage.probe.linux.NvmeCommand;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Replays drive responses that were recorded in the virtual machine of {@code .ci/disks}. The resource files are that
 * script's {@code *.commands} output.
 */
class RecordedDrives extends DriveCommands {
    /** The commands sent so far, such as {@code sda IDENTIFY}. */
    final List<String> sent = new CopyOnWriteArrayList<>();

    private final Map<String, byte[]> responses = new ConcurrentHashMap<>();

    RecordedDrives(final String stage) throws IOException {
        try (InputStream file = Objects.requireNonNull(getClass().getResourceAsStream("/disks/" + stage + ".txt"))) {
            new String(file.readAllBytes(), StandardCharsets.US_ASCII)
                    .lines()
                    .map(line -> line.split(" ", -1))
                    .forEach(words -> responses.put(words[0], HexFormat.of().parseHex(words[1])));
        }
    }

    /** Replaces a disk's response to a command. */
    final RecordedDrives with(final String disk, final AtaCommand command, final String hex) {
        responses.put(disk + '.' + nameOf(command), HexFormat.of().parseHex(hex));
        return this;
    }

    /** Makes a disk refuse a command. */
    RecordedDrives without(final String disk, final AtaCommand command) {
        responses.remove(disk + '.' + nameOf(command));
        return this;
    }

    /** Changes a byte of an NVMe drive's SMART log. */
    RecordedDrives withLog(final String disk, final int offset, final int value) {
        final byte[] log = Arrays.copyOf(Objects.requireNonNull(responses.get(disk + ".02-02")), 512);
        log[offset] = (byte) value;
        responses.put(disk + ".02-02", log);
        return this;
    }

    /** Changes one byte of an ATA response page, and adjusts the page's checksum. */
    final RecordedDrives with(final String disk, final AtaCommand command, final int offset, final int value) {
        final String name = disk + '.' + nameOf(command);
        final byte[] page = Arrays.copyOf(Objects.requireNonNull(responses.get(name)), 512);
        page[511] = (byte) (page[511] + page[offset] - value);
        page[offset] = (byte) value;
        responses.put(name, page);
        return this;
    }

    @Override
    byte[] send(final NvmeCommand command, final Path device) throws IOException {
        return Arrays.copyOf(response(device, command, command == NvmeCommand.IDENTIFY ? "06-01" : "02-02"), 4096);
    }

    @Override
    byte[] send(final AtaCommand command, final Path device) throws IOException {
        final byte[] response = response(device, command, nameOf(command));
        return command == AtaCommand.CHECK_POWER_MODE || command == AtaCommand.SMART_STATUS
                ? response
                : Arrays.copyOf(response, 512);
    }

    private byte[] response(final Path device, final Enum<?> command, final String name) throws IOException {
        sent.add(device.getFileName() + " " + command);
        final byte[] response = responses.get(device.getFileName() + "." + name);
        if (response == null) {
            throw new IOException(device.getFileName() + " refuses " + command);
        }
        return response;
    }

    private static String nameOf(final AtaCommand command) {
        return switch (command) {
            case CHECK_POWER_MODE -> "e5-00-000000";
            case IDENTIFY -> "ec-00-000000";
            case SMART_DATA -> "b0-d0-c24f00";
            case SMART_THRESHOLDS -> "b0-d1-c24f01";
            case SMART_STATUS -> "b0-da-c24f00";
            case LOG_DIRECTORY -> "2f-00-000000";
            case SOLID_STATE_STATISTICS -> "2f-00-000704";
        };
    }
}
