package io.stowage.planner.inventory;

import io.stowage.common.text.Text;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads {@code volume.list} of {@code weed shell}. Only the lines of disks count: those above them are sums. */
final class SeaweedReader implements SystemReader {
    private static final Pattern LIMIT = Pattern.compile("Topology volumeSizeLimit: ?(\\d{1,9}) MB");
    private static final Pattern PLACE =
            Pattern.compile("(DataCenter|Rack|DataNode) (.{1,200}?)(?: \\S*\\(volume:.*)?");
    private static final Pattern DISK =
            Pattern.compile("Disk (\\S*)\\(volume:-?\\d+/(\\d{1,9})\\b[^)]*\\)(?: id:(\\d+))?.*");
    private static final Pattern SUM =
            Pattern.compile("(Disk|DataNode|Rack|DataCenter) .{0,200}?(?:total size|\\{Size):(\\d{1,18}).*");
    private static final Pattern COPIES = Pattern.compile("(?i)replica_?placement:(\\d{1,3})\\b");

    @Override
    public String system() {
        return "SeaweedFS";
    }

    @Override
    public boolean knows(final InventoryFile file) {
        return LIMIT.matcher(file.text()).find();
    }

    @Override
    public void read(final List<InventoryFile> files, final Hints hints, final Findings findings) {
        final Listing listing = new Listing(findings);
        files.forEach(listing::read);
        // Volume servers that differ only in their port fail together.
        final Map<String, Set<String>> serversOfHost = listing.disks.stream()
                .map(disk -> disk.place().node())
                .collect(Collectors.groupingBy(SeaweedReader::host, Collectors.toSet()));
        for (final Disk disk : listing.disks) {
            final Place place = disk.place();
            final String host = host(place.node());
            final boolean isShared = serversOfHost.getOrDefault(host, Set.of()).size() > 1;
            if (isShared) {
                findings.note("Volume servers of one host count as one node", host);
            }
            findings.add(
                    place.node() + '/' + disk.name(),
                    isShared ? disk.at(new Place(host, place.rack(), place.zone()), disk.deviceClass()) : disk);
        }
        if (!listing.copies.isEmpty()) {
            final Redundancy most = new Redundancy(1, listing.copies.last());
            findings.redundancy(most);
            if (listing.copies.size() > 1 && hints.redundancy() == null) {
                findings.note("Volumes differ in their replication: the highest, " + most
                        + ", is used; change this with --redundancy");
            }
        }
    }

    private static String host(final String server) {
        return server.replaceFirst(":[\\d.]+$", "");
    }

    /** Where in the tree the reading stands, and what it has found. */
    private static final class Listing {
        private final Findings findings;
        private final List<Disk> disks = new ArrayList<>();
        private final NavigableSet<Integer> copies = new TreeSet<>();
        private final Map<String, String> names = new HashMap<>();
        private long volumeBytes;
        private @Nullable Disk open;

        Listing(final Findings findings) {
            this.findings = findings;
        }

        void read(final InventoryFile file) {
            file.text().lines().map(String::strip).forEach(this::read);
            if (open != null) {
                throw file.fault("it ends within " + open.title() + "; save the whole output of 'volume.list'");
            }
        }

        private void read(final String line) {
            if (line.startsWith("volume ")) {
                // Each digit counts further copies: in other data centres, racks and servers. None are left unsaid.
                final Matcher placement = COPIES.matcher(line);
                copies.add(1
                        + (placement.find()
                                ? placement
                                        .group(1)
                                        .chars()
                                        .map(digit -> digit - '0')
                                        .sum()
                                : 0));
                return;
            }
            final Matcher limit = LIMIT.matcher(line);
            final Matcher sum = SUM.matcher(line);
            final Matcher disk = DISK.matcher(line);
            final Matcher place = PLACE.matcher(line);
            if (line.startsWith("ec volume ")) {
                findings.note("Erasure-coded shards are not in SeaweedFS's sums: the use is too low by their size");
            } else if (limit.find()) {
                volumeBytes = Long.parseLong(limit.group(1)) << 20;
                findings.note("SeaweedFS reports no disk sizes: they are estimated as the most volumes times "
                        + Text.bytes(volumeBytes));
            } else if (sum.matches()) {
                close(sum.group(1).equals("Disk") ? Long.parseLong(sum.group(2)) : Disk.UNKNOWN);
            } else if (disk.matches()) {
                close(Disk.UNKNOWN);
                open(disk.group(1).isEmpty() ? "hdd" : disk.group(1), disk.group(3), Long.parseLong(disk.group(2)));
            } else if (place.matches()) {
                close(Disk.UNKNOWN);
                names.put(place.group(1), place.group(2));
            }
        }

        private void open(final String type, final @Nullable String id, final long volumes) {
            final Place place = new Place(
                    names.getOrDefault("DataNode", ""),
                    names.getOrDefault("Rack", ""),
                    names.getOrDefault("DataCenter", ""));
            final long capacity = Math.multiplyHigh(volumes, volumeBytes) == 0 && volumes * volumeBytes >= 0
                    ? volumes * volumeBytes
                    : Long.MAX_VALUE;
            open = new Disk(
                    id == null ? type : type + ' ' + id, place, type, capacity, Disk.UNKNOWN, Disk.State.UP, true);
        }

        private void close(final long usedBytes) {
            if (open != null) {
                disks.add(new Disk(
                        open.name(),
                        open.place(),
                        open.deviceClass(),
                        open.capacityBytes(),
                        usedBytes,
                        open.state(),
                        true));
                open = null;
            }
        }
    }
}
