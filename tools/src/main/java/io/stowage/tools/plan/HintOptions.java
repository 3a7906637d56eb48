package io.stowage.tools.plan;

import io.stowage.common.text.Quantity;
import io.stowage.planner.inventory.Hints;
import io.stowage.planner.inventory.Redundancy;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** A picocli mixin with the options that supply what an inventory's files omit or leave ambiguous. */
public final class HintOptions {
    @Option(
            names = "--redundancy",
            paramLabel = "N|K+M",
            converter = RedundancyConverter.class,
            description = "Replicas like 3, or an erasure code like 4+2. Default: from the input files, else 3.")
    @Nullable
    Redundancy redundancy;

    @Option(
            names = "--fill",
            paramLabel = "SHARE",
            converter = FillConverter.class,
            description =
                    "Assumed usage of disks whose usage is not in the files, like 60%%. Default: as the fullest node, or empty if no usage is known.")
    @Nullable
    Long fillPpm;

    @Option(names = "--one-pool", description = "Treat all disks as one pool. Default: one pool per disk class.")
    boolean isOnePool;

    @Option(
            names = "--rack-from",
            paramLabel = "NAME",
            description =
                    "Source of a node's rack: a Ceph bucket type, a LINSTOR property, a table heading, or 'none'.")
    @Nullable
    String rackFrom;

    @Option(names = "--zone-from", paramLabel = "NAME", description = "Source of a node's zone, as for --rack-from.")
    @Nullable
    String zoneFrom;

    @Option(names = "--root", paramLabel = "NAME", description = "Ceph: read only this root of the CRUSH tree.")
    @Nullable
    String root;

    @Option(
            names = "--column",
            paramLabel = "WHAT=HEADING",
            description =
                    "Table: which column has node, rack, zone, disk, disks, disk-size, total-size, used, free, class,"
                            + " state or health. May be repeated.")
    Map<String, String> columns = new LinkedHashMap<>();

    @Option(names = "--unit", paramLabel = "UNIT", description = "Table: unit of sizes that have none, like TB or TiB.")
    @Nullable
    String unit;

    @Option(
            names = "--used-unit",
            paramLabel = "UNIT",
            description = "Table: unit of used or free space that has none: %%, 'fraction' (0.61), or one like TiB.")
    @Nullable
    String usedUnit;

    @Option(names = "--decimal", paramLabel = "point|comma", description = "Table: the decimal separator.")
    Hints.@Nullable DecimalMark decimal;

    public HintOptions() {}

    /** Returns the values of these options. */
    public Hints hints() {
        return new Hints(redundancy, fillPpm, isOnePool, rackFrom, zoneFrom, root, columns, unit, usedUnit, decimal);
    }

    /** Reads {@code --redundancy}. */
    public static final class RedundancyConverter implements ITypeConverter<Redundancy> {
        public RedundancyConverter() {}

        @Override
        public Redundancy convert(final String text) {
            try {
                return Redundancy.parse(text);
            } catch (final IllegalArgumentException wrong) {
                throw new TypeConversionException("'" + text + "' cannot be used: " + wrong.getMessage());
            }
        }
    }

    /**
     * Parses {@code --fill} into ppm. A bare number is a percentage, but is rejected if it is above 0 and at most 1,
     * because it could be a fraction.
     */
    public static final class FillConverter implements ITypeConverter<Long> {
        public FillConverter() {}

        @Override
        public Long convert(final String text) {
            final long ppm;
            try {
                ppm = Quantity.SHARE.read(text, "%");
            } catch (final IllegalArgumentException wrong) {
                throw new TypeConversionException("'" + text + "' cannot be used: " + wrong.getMessage());
            }
            if (ppm > 1_000_000 || (ppm > 0 && ppm <= 10_000 && !text.contains("%"))) {
                throw new TypeConversionException("'" + text + "' cannot be used: write a share up to 100%, like 60%");
            }
            return ppm;
        }
    }
}
