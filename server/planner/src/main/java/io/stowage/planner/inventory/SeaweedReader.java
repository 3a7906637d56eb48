package io.stowage.planner.inventory;

import io.stowage.common.text.Text;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the output of {@code volume.list} in {@code weed shell}. Capacity comes from the disk lines, or from the server
 * lines in versions that list no disks.
 */
final class SeaweedReader implements SystemReader {
    private static final Pattern LIMIT = Pattern.compile("Topology [^\\n]{0,200}?volumeSizeLimit: ?(\\d{1,9}) MB");
    private static final Pattern PLACE =
            Pattern.compile("(DataCenter|Rack|DataNode) (.{1,200}?)(?: \\S*\\(volume:.*|( volume:.*))?");
    private static final Pattern DISK = Pattern.compile("Disk (\\S*)\\((volume:[^)]*)\\)(?: id:(\\d+))?.*");
    private static final Pattern SLOTS = Pattern.compile(
            "volume:(-?\\d{1,20})/(\\d{1,9})\\b(?: active:\\S+)?(?: free:(-?\\d{1,20}))?(?: remote:(\\d{1,9})\\b)?");
    private static final Pattern TOTAL = Pattern.compile("(?:total size|\\{Size):(\\d{1,18}).*");
    private static final Pattern REMOTE = Pattern.compile("(?i)remote_?storage_?name: ?\"?\\w++(?!:)");
    private static final Pattern READ_ONLY = Pattern.compile("(?i)read_?only: ?true");
    private static final Pattern SUM =
            Pattern.compile("(Disk|DataNode|Rack|DataCenter) .{0,200}?(?:total size|\\{Size):(\\d{1,18}).*");

    @Override
    public String system() {
        return "SeaweedFS";
    }

    @Override
    public boolean canRead(final InventoryFile file) {
        return LIMIT.matcher(file.text()).find();
    }

    @Override
    public void read(final List<InventoryFile> files, final Hints hints, final InventoryBuilder builder) {
        final Listing listing = new Listing(builder);
        files.forEach(listing::read);
        if (listing.disks.isEmpty()) {
            throw files.getFirst()
                    .fault("it has no 'Disk' lines; run 'volume.list' without -v, and save the whole output");
        }
        if (hints.redundancy() == null && !listing.hasVolumeLines && listing.hasData) {
            throw files.getFirst()
                    .fault("it has no 'volume' lines, which state the replication; run 'volume.list' without -v, or"
                            + " add --redundancy with the fewest copies that a volume has");
        }
        // Volume servers that differ only in their port fail together.
        final Map<String, Set<String>> serversOfHost = listing.disks.stream()
                .map(disk -> disk.place().node())
                .collect(Collectors.groupingBy(SeaweedReader::host, Collectors.toSet()));
        final UnaryOperator<Place> node = server -> {
            final String host = host(server.node());
            if (serversOfHost.getOrDefault(host, Set.of()).size() <= 1) {
                return server;
            }
            builder.note("Volume servers of one host count as one node", host);
            return new Place(host, server.rack(), server.zone());
        };
        for (final Disk disk : listing.disks) {
            builder.add(disk.place().node() + '/' + disk.name(), disk.at(node.apply(disk.place()), disk.deviceClass()));
        }
        listing.copies.warnOfMissingCopies();
        if (listing.locatesAllData) {
            builder.volumes(listing.copies.volumes(disk -> Disk.title(disk.name(), node.apply(disk.place()))));
        }
    }

    private static String host(final String server) {
        return server.replaceFirst(":[\\d.]+$", "");
    }

    /** A disk whose volumes are being read. Its space is counted in slots of one volume each. */
    private static final class OpenDisk {
        private final String name;
        private final Place place;
        private final String type;
        private final long maxSlots;
        private final long localVolumes;
        private final long freeSlots;
        private long shardCount;
        private boolean hasShardsOfUnknownSize;
        private Range shardBytes = Range.ZERO;
        private boolean listsVolumes;
        private long listedBytes;
        private double unwritableBytes;

        OpenDisk(final String name, final Place place, final String type, final Matcher slots) {
            this.name = name;
            this.place = place;
            this.type = type;
            maxSlots = Long.parseLong(slots.group(2));
            localVolumes = Math.max(0, signed(slots.group(1)) - (slots.group(4) == null ? 0 : signed(slots.group(4))));
            freeSlots = slots.group(3) == null ? maxSlots - localVolumes : signed(slots.group(3));
        }

        /** Parses a count. Some versions print a negative count as an unsigned number. */
        private static long signed(final String count) {
            return new BigInteger(count).intValue();
        }

        /**
         * Estimates the volume slots (SeaweedFS's unit of disk space) used by erasure-coded shards, which the printed
         * totals omit: the slots that are neither free nor volumes, or the equivalent of the listed shards if that is
         * more. Returns 0 if the disk lists volumes but no shards, or the size of each shard.
         */
        double shardSlots() {
            return (shardCount == 0 ? listsVolumes : !hasShardsOfUnknownSize)
                    ? 0
                    : Math.max(
                            (double) (maxSlots - localVolumes - freeSlots),
                            (double) shardCount / SeaweedCopies.DATA_SHARDS);
        }

        void addShards(final int count, final @Nullable Range bytes) {
            shardCount += count;
            hasShardsOfUnknownSize |= bytes == null;
            shardBytes = bytes == null ? shardBytes : shardBytes.plus(bytes);
        }

        /** Returns the part of a disk's total that its shards explain. The totals of older versions omit them. */
        long shardBytesIn(final long totalBytes) {
            final long rest = totalBytes - listedBytes;
            return !hasShardsOfUnknownSize && shardBytes.overlaps(Range.around((double) rest, 0)) && rest > 0
                    ? rest
                    : 0;
        }

        /**
         * Builds the disk with its estimated size and usage. Its free space is the free volume slots plus the unused
         * part of the writable volumes.
         *
         * @param totalBytes its printed total; if unknown, its volumes count as full.
         * @param slotBytes the maximum size of one volume.
         */
        Disk close(final long totalBytes, final double slotBytes) {
            final long volumeBytes = totalBytes - shardBytesIn(totalBytes);
            final double omittedBytes = hasShardsOfUnknownSize || volumeBytes < totalBytes ? 0 : shardBytes.high();
            final double used = Math.max(0, totalBytes) + omittedBytes + shardSlots() * slotBytes;
            final double free = Math.max(0, freeSlots) * slotBytes
                    + Math.max(0, localVolumes * slotBytes - Math.max(0, volumeBytes) - unwritableBytes);
            final long usedBytes = Math.round(used + (volumeBytes == Disk.UNKNOWN ? localVolumes * slotBytes : 0));
            return new Disk(
                    name,
                    place,
                    type,
                    Math.round(Math.min(used + free, Math.max(used, maxSlots * slotBytes))),
                    usedBytes,
                    Disk.State.UP,
                    true,
                    0,
                    new Disk.Margin(usedBytes - Math.max(0, totalBytes), 0));
        }
    }

    /** The parser's state: its position in the topology tree, and the disks found so far. */
    private static final class Listing {
        private final InventoryBuilder builder;
        private final List<Disk> disks = new ArrayList<>();
        private final SeaweedCopies copies;
        private final Map<String, String> names = new HashMap<>();
        /** Whether the lines of volumes and shards account for all data, and none of it is in remote storage. */
        private boolean locatesAllData = true;

        private boolean hasDiskLines;
        private boolean hasVolumeLines;
        private boolean hasData;
        private double slotBytes;
        private double statedSlots;
        private double listedSlots;
        private double listedBytes;
        private @Nullable OpenDisk open;

        Listing(final InventoryBuilder builder) {
            this.builder = builder;
            copies = new SeaweedCopies(builder);
        }

        void read(final InventoryFile file) {
            for (final InventoryFile.Line line : file.eachLine()) {
                read(file, line.text().strip().replaceAll("\\s+", " "));
                file.checkEntryLimit(disks.size());
            }
            if (open != null) {
                throw file.fault("it ends within " + open.name + " on " + open.place.node()
                        + "; save the whole output of 'volume.list'");
            }
            checkSlots(file);
        }

        private void checkSlots(final InventoryFile file) {
            if (statedSlots > listedSlots) {
                builder.warn(
                        "SeaweedFS does not list servers without volumes, so their free space is missing; plan them with --add");
            }
            if (statedSlots > 0) {
                builder.checkTotal(
                        file,
                        "the space for volumes",
                        Range.around(statedSlots * slotBytes, 0),
                        Range.around(listedSlots * slotBytes, 0));
            }
            statedSlots = 0;
            listedSlots = 0;
            listedBytes = 0;
        }

        private void read(final InventoryFile file, final String line) {
            if (open != null && (line.startsWith("volume ") || line.startsWith("ec volume "))) {
                readVolume(open, line);
                return;
            }
            final Matcher limit = LIMIT.matcher(line);
            final Matcher total = TOTAL.matcher(line);
            final Matcher sum = SUM.matcher(line);
            final Matcher disk = DISK.matcher(line);
            final Matcher place = PLACE.matcher(line);
            if (limit.find()) {
                checkSlots(file);
                slotBytes = Long.parseLong(limit.group(1)) << 20;
                statedSlots = SLOTS.matcher(line)
                        .results()
                        .mapToDouble(slots -> Long.parseLong(slots.group(2)))
                        .sum();
                builder.warn("SeaweedFS reports no disk sizes: they are estimated from its volume slots of "
                        + Text.bytes(Math.round(slotBytes)) + ", and the disks may be smaller");
            } else if (total.matches()) {
                final long stated = Long.parseLong(total.group(1));
                builder.checkTotal(
                        file, "total size", Range.around((double) stated, stated / 1e6), Range.around(listedBytes, 0));
            } else if (sum.matches()) {
                final boolean isOwn = sum.group(1).equals("Disk") || !hasDiskLines;
                close(isOwn ? Long.parseLong(sum.group(2)) : Disk.UNKNOWN);
            } else if (disk.matches()) {
                hasDiskLines = true;
                open(disk.group(1).isEmpty() ? "hdd" : disk.group(1), disk.group(3), disk.group(2));
            } else if (place.matches()) {
                close(Disk.UNKNOWN);
                names.put(place.group(1), place.group(2));
                if (place.group(1).equals("DataNode") && place.group(3) != null) {
                    open("hdd", null, place.group(3));
                }
            }
        }

        private void readVolume(final OpenDisk disk, final String line) {
            final SeaweedCopies.Holder holder = new SeaweedCopies.Holder(disk.place, disk.name, disk.type);
            hasVolumeLines = true;
            if (line.startsWith("ec ")) {
                disk.addShards(copies.addShards(line, holder, Math.round(slotBytes)), SeaweedCopies.shardBytes(line));
                return;
            }
            final long bytes = copies.addVolume(line, holder);
            disk.listsVolumes = true;
            disk.listedBytes += bytes;
            locatesAllData &= !REMOTE.matcher(line).find();
            if (READ_ONLY.matcher(line).find()) {
                disk.unwritableBytes += Math.max(0, slotBytes - bytes);
            }
        }

        private void open(final String type, final @Nullable String id, final String counts) {
            close(Disk.UNKNOWN);
            final Place place = new Place(
                    names.getOrDefault("DataNode", ""),
                    names.getOrDefault("Rack", ""),
                    names.getOrDefault("DataCenter", ""));
            final Matcher slots = SLOTS.matcher(counts);
            if (slots.find()) {
                open = new OpenDisk(id == null ? type : type + ' ' + id, place, type, slots);
                listedSlots += open.maxSlots;
            }
        }

        private void close(final long volumeBytes) {
            if (open == null) {
                return;
            }
            if (open.shardSlots() > 0) {
                builder.warn("Erasure-coded shards are estimated on the safe side, as filling their volume slots");
            }
            if (volumeBytes == Disk.UNKNOWN) {
                builder.warn(
                        "Listed without a total size, so their volumes are estimated to be full", open.place.node());
            }
            locatesAllData &= open.listedBytes + open.shardBytesIn(volumeBytes) == volumeBytes
                    && (open.shardCount > 0 || open.shardSlots() == 0);
            hasData |= volumeBytes != 0 || open.shardSlots() > 0;
            disks.add(open.close(volumeBytes, slotBytes));
            listedBytes += Math.max(0, volumeBytes);
            open = null;
        }
    }
}
