package io.stowage.probe;

import io.stowage.probe.linux.AtaCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads the SMART health of an ATA disk, unless it is spun down. Source: the ATA Command Set (ACS). SMART attributes
 * are not standardised, so only those on which vendors agree are used.
 */
final class AtaHealth {
    /** The results of CHECK POWER MODE which mean that the disk is spun down. */
    private static final Set<Integer> SPUN_DOWN = Set.of(0x00, 0x01, 0x40);

    private static final int STATUS_GOOD = 0xc24f;
    private static final int STATUS_FAILING = 0x2cf4;

    // Byte offsets into the IDENTIFY DEVICE data, which the standard gives in 16-bit words.
    private static final int SERIAL_OFFSET = 2 * 10;
    private static final int SERIAL_BYTES = 20;
    private static final int MODEL_OFFSET = 2 * 27;
    private static final int MODEL_BYTES = 40;
    private static final int SUPPORTED_OFFSET = 2 * 82;
    private static final int LOGS_SUPPORTED_OFFSET = 2 * 84;
    private static final int ENABLED_OFFSET = 2 * 85;
    private static final int ROTATION_OFFSET = 2 * 217;
    private static final int SMART_BIT = 1;
    private static final int LOGS_BIT = 1 << 5;
    private static final int SOLID_STATE = 1;

    // Offsets and values in the ATA log directory and in the Solid State Device Statistics page.
    private static final int STATISTICS_PAGE_COUNT_OFFSET = 2 * 4;
    private static final int SOLID_STATE_PAGE = 7;
    private static final int PAGE_NUMBER_OFFSET = 2;
    private static final int USED_OFFSET = 8;
    private static final int USED_FLAGS_OFFSET = 15;
    private static final int SUPPORTED_AND_VALID = 0xc0;

    private static final int WHOLE_PERCENT = 100;

    private final DriveCommands commands;
    private final String name;
    private final Path node;

    AtaHealth(final DriveCommands commands, final String name, final Path node) {
        this.commands = commands;
        this.name = name;
        this.node = node;
    }

    DiskHealthReport read() throws IOException {
        if (registers(AtaCommand.CHECK_POWER_MODE)
                .filter(mode -> SPUN_DOWN.contains(mode.count()))
                .isPresent()) {
            throw new IOException(asleepMessage(name));
        }
        final DrivePage identity = page(AtaCommand.IDENTIFY);
        if ((identity.u16(SUPPORTED_OFFSET) & SMART_BIT) == 0) {
            throw new IOException(name + " has no SMART");
        }
        if ((identity.u16(ENABLED_OFFSET) & SMART_BIT) == 0) {
            throw new IOException(name + " has SMART switched off; switch it on: smartctl --smart=on " + node);
        }
        // Status, attributes and thresholds are separate commands; if one fails, the others are still used.
        final int smartStatus = smartStatus();
        final Reading<Map<Integer, AtaAttribute>> read = ReadingSource.readingOf(this::attributes);
        if (smartStatus != STATUS_GOOD
                && smartStatus != STATUS_FAILING
                && read instanceof Reading.Unavailable<Map<Integer, AtaAttribute>>(String reason)) {
            throw new IOException(reason);
        }
        final Map<Integer, AtaAttribute> attributes = read.orElse(Map.of());
        // Some vendors count down from 200 or 253, which is not a percentage.
        final Reading<AtaAttribute> spare = known(
                "spare",
                Optional.ofNullable(attributes.get(AtaAttribute.REALLOCATED_SECTORS))
                        .filter(sectors -> sectors.threshold() > 0
                                && Math.max(sectors.value(), sectors.threshold()) <= WHOLE_PERCENT));
        return new DiskHealthReport(
                name,
                identity.swappedText(MODEL_OFFSET, MODEL_BYTES),
                identity.swappedText(SERIAL_OFFSET, SERIAL_BYTES),
                ReadingSource.readingOf(() -> percentageUsed(identity)).flatMap(used -> known("wear", used)),
                spare.map(AtaAttribute::value),
                spare.map(AtaAttribute::threshold),
                read.flatMap(all -> known("media errors", mediaErrors(all))),
                read.flatMap(all -> known("temperature", temperatureCelsius(all))),
                Reading.unavailable("only NVMe drives have critical warnings"),
                isFailing(smartStatus, attributes));
    }

    static String asleepMessage(final String name) {
        return name + " sleeps, and is not woken for its SMART values";
    }

    /** Returns the signature from SMART RETURN STATUS, or 0 if the disk or its adapter provides none. */
    private int smartStatus() {
        return ReadingSource.readingOf(() -> registers(AtaCommand.SMART_STATUS))
                .orElse(Optional.empty())
                .map(AtaRegisters::signature)
                .orElse(0);
    }

    private Map<Integer, AtaAttribute> attributes() throws IOException {
        final DrivePage data = page(AtaCommand.SMART_DATA);
        if (!data.hasValidChecksum()) {
            throw new IOException(name + ": its SMART data have a wrong checksum");
        }
        // The command is obsolete, and some disks refuse it.
        return AtaAttribute.of(
                data,
                ReadingSource.readingOf(() -> page(AtaCommand.SMART_THRESHOLDS)).toOptional());
    }

    // Returns whether the disk predicts its failure. If an adapter drops the SMART status, derives it from the
    // attributes, as the disk itself does.
    private static boolean isFailing(final int smartStatus, final Map<Integer, AtaAttribute> attributes) {
        return smartStatus == STATUS_FAILING
                || (smartStatus != STATUS_GOOD && attributes.values().stream().anyMatch(AtaAttribute::fails));
    }

    // Returns the percentage of an SSD's rated endurance that is used; empty if the disk is no SSD or does not report
    // it. Reads the standard Device Statistics log, because wear attributes are vendor-specific.
    private Optional<Integer> percentageUsed(final DrivePage identity) throws IOException {
        if (identity.u16(ROTATION_OFFSET) != SOLID_STATE
                || (identity.u16(LOGS_SUPPORTED_OFFSET) & LOGS_BIT) == 0
                || page(AtaCommand.LOG_DIRECTORY).u16(STATISTICS_PAGE_COUNT_OFFSET) <= SOLID_STATE_PAGE) {
            return Optional.empty();
        }
        final DrivePage statistics = page(AtaCommand.SOLID_STATE_STATISTICS);
        return statistics.u8(PAGE_NUMBER_OFFSET) == SOLID_STATE_PAGE
                        && (statistics.u8(USED_FLAGS_OFFSET) & SUPPORTED_AND_VALID) == SUPPORTED_AND_VALID
                ? Optional.of(statistics.u8(USED_OFFSET))
                : Optional.empty();
    }

    private static Optional<Long> mediaErrors(final Map<Integer, AtaAttribute> attributes) {
        return Stream.of(
                        AtaAttribute.REALLOCATED_SECTORS,
                        AtaAttribute.UNCORRECTABLE_ERRORS,
                        AtaAttribute.PENDING_SECTORS)
                .map(attributes::get)
                .filter(Objects::nonNull)
                .map(attribute -> (long) attribute.raw())
                .reduce(Long::sum);
    }

    private static Optional<Integer> temperatureCelsius(final Map<Integer, AtaAttribute> attributes) {
        return Stream.of(AtaAttribute.TEMPERATURE, AtaAttribute.AIRFLOW_TEMPERATURE)
                .map(attributes::get)
                .filter(Objects::nonNull)
                .map(attribute -> (int) (byte) attribute.raw())
                .findFirst();
    }

    private <T> Reading<T> known(final String what, final Optional<T> value) {
        return value.map(Reading::measured).orElseGet(() -> Reading.unavailable(name + " does not report its " + what));
    }

    private DrivePage page(final AtaCommand command) throws IOException {
        return new DrivePage(commands.send(command, node));
    }

    private Optional<AtaRegisters> registers(final AtaCommand command) throws IOException {
        return AtaRegisters.of(commands.send(command, node));
    }
}
