package io.stowage.planner.inventory;

import io.stowage.common.text.Text;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads {@code hdfs dfsadmin -report}: sections by state, and in them a block of lines for each datanode. */
final class HdfsReader implements SystemReader {
    private static final Pattern SIGNATURE = Pattern.compile("(?im)^[ \\t]*+(DFS Used|Configured Capacity) ?: ");
    private static final Pattern SECTION = Pattern.compile("([a-z ]{1,40}) datanodes(?: ?\\((\\d{1,9})\\))?:");

    /**
     * Matches the datanode counts printed up to Hadoop 2.4. Hadoop 1 has no sections, and lists the dead datanodes
     * last.
     */
    private static final Pattern AVAILABLE =
            Pattern.compile("datanodes available: (\\d{1,9}) \\((\\d{1,9}) total, \\d+ dead\\)");

    private static final Pattern MISSING = Pattern.compile("(missing (?:blocks|block groups)): ([1-9]\\d{0,17})");
    private static final Pattern DEGRADED =
            Pattern.compile("(under[ -]replicated blocks|low redundancy block(?:s| groups)|blocks with corrupt replicas"
                    + "|block groups with corrupt internal blocks): ([1-9]\\d{0,17})");

    /** The relative error allowed in a total, because HDFS queries the datanodes slightly later than the totals. */
    private static final double TOLERANCE = 0.005;

    /** Matches an exact byte count. The size in brackets is ignored: it is rounded, and its "TB" means TiB. */
    private static final Pattern BYTES = Pattern.compile("(\\d{1,18})\\s*\\(.*\\)");

    @Override
    public String system() {
        return "HDFS";
    }

    @Override
    public boolean canRead(final InventoryFile file) {
        return SIGNATURE.matcher(file.text()).find();
    }

    @Override
    public void read(final List<InventoryFile> files, final Hints hints, final InventoryBuilder builder) {
        builder.note("HDFS lists no single disks: each datanode counts as one, of its DFS Used plus DFS Remaining");
        final HostNames hosts = new HostNames();
        final List<Datanode> all = new ArrayList<>();
        for (final InventoryFile file : files) {
            final Map<String, String> totals = new HashMap<>();
            final Map<String, Datanode> datanodes = new LinkedHashMap<>();
            for (final Datanode datanode : datanodes(file, totals, builder)) {
                hosts.add(datanode.field("Hostname"), datanode.ipAddress());
                all.add(datanode);
                if (!datanode.has("DFS Remaining")) {
                    builder.warn("Listed with no DFS Remaining, so they may have less free space", datanode.address());
                }
                datanodes.putIfAbsent(datanode.address(), datanode);
            }
            for (final String label : List.of("Configured Capacity", "DFS Used", "DFS Remaining")) {
                checkTotal(file, label, totals, datanodes.values(), builder);
            }
            if ("0".equals(totals.get("underreplicatedblocks"))
                    && datanodes.values().stream().anyMatch(datanode -> datanode.state() == Disk.State.DOWN)) {
                builder.note("No block is under-replicated, so HDFS may have rebuilt the data of the dead datanodes"
                        + " already; the plan still counts it as lost");
            }
        }
        for (final Datanode datanode : all) {
            final String node = hosts.node(datanode.field("Hostname"), datanode.ipAddress(), builder);
            builder.add(datanode.address(), datanode.disk(node));
        }
    }

    /** Parses the datanode blocks of a report, and puts the fields above the first datanode into {@code totals}. */
    private static List<Datanode> datanodes(
            final InventoryFile file, final Map<String, String> totals, final InventoryBuilder builder) {
        final List<Datanode> datanodes = new ArrayList<>();
        long announced = 0;
        long firstDead = Long.MAX_VALUE;
        for (final InventoryFile.Line line : file.eachLine()) {
            final String text = line.text().strip();
            final String lower = text.toLowerCase(Locale.ROOT).replaceAll("\\s+", " ");
            final Matcher section = SECTION.matcher(lower);
            final Matcher available = AVAILABLE.matcher(lower);
            final int colon = text.indexOf(':');
            final String label = InventoryBuilder.key(text.substring(0, Math.max(0, colon)));
            if (section.matches()) {
                firstDead = section.group(1).equals("dead") ? datanodes.size() : Long.MAX_VALUE;
                announced += section.group(2) == null ? 0 : Integer.parseInt(section.group(2));
            } else if (available.matches()) {
                firstDead = datanodes.size() + Long.parseLong(available.group(1));
                announced += Integer.parseInt(available.group(2));
            } else if (label.equals("name")) {
                datanodes.add(new Datanode(file, line.number(), datanodes.size() >= firstDead, new HashMap<>()));
                file.checkEntryLimit(datanodes.size());
            } else {
                warnOfBlocks(lower, builder);
            }
            if (colon > 0) {
                (datanodes.isEmpty() ? totals : datanodes.getLast().fields())
                        .putIfAbsent(label, text.substring(colon + 1).strip());
            }
        }
        if (datanodes.size() < announced) {
            throw file.fault("it announces " + Text.count(announced, "datanode") + " and lists " + datanodes.size()
                    + "; save the whole output of 'hdfs dfsadmin -report'");
        }
        return datanodes;
    }

    private static void warnOfBlocks(final String line, final InventoryBuilder builder) {
        final Matcher missing = MISSING.matcher(line);
        final Matcher degraded = DEGRADED.matcher(line);
        if (missing.matches()) {
            builder.missingData();
            builder.warn("HDFS reports data that cannot be read today", counted(missing));
        } else if (degraded.matches()) {
            builder.warn("HDFS reports data that lacks copies today, so a loss may cost more", counted(degraded));
        } else if (line.startsWith("safe mode is on")) {
            builder.warn("HDFS is in safe mode, so its figures may be incomplete");
        }
    }

    private static String counted(final Matcher blocks) {
        return Text.count(Long.parseLong(blocks.group(2))) + ' ' + blocks.group(1);
    }

    /**
     * Warns if a total does not match the sum over the datanodes. Datanodes that are not in service are optional in the
     * sum, because only some versions count them.
     */
    private static void checkTotal(
            final InventoryFile file,
            final String label,
            final Map<String, String> totals,
            final Collection<Datanode> datanodes,
            final InventoryBuilder builder) {
        final Matcher total = BYTES.matcher(totals.getOrDefault(InventoryBuilder.key(label), ""));
        if (total.matches() && datanodes.stream().allMatch(one -> one.has(label))) {
            final long stated = Long.parseLong(total.group(1));
            builder.checkTotal(
                    file,
                    label,
                    Range.around((double) stated, stated * TOLERANCE),
                    datanodes.stream()
                            .map(one ->
                                    new Range(one.state() == Disk.State.UP ? one.bytes(label) : 0, one.bytes(label)))
                            .reduce(Range.ZERO, Range::plus));
        }
    }

    private record Datanode(InventoryFile file, int line, boolean isDead, Map<String, String> fields) {
        String address() {
            return field("Name").split(" ", 2)[0];
        }

        String ipAddress() {
            return address().replaceFirst(":\\d+$", "");
        }

        Disk disk(final String host) {
            final long used = bytes("DFS Used");
            final long configured = bytes("Configured Capacity") - bytes("Non DFS Used");
            final long present = has("DFS Remaining") ? used + bytes("DFS Remaining") : configured;
            final long capacity = present == 0 && isDead ? configured : Math.min(present, Math.max(used, configured));
            return new Disk(address(), Place.ofLocation(host, field("Rack")), "", capacity, used, state(), false);
        }

        private Disk.State state() {
            final String status = InventoryBuilder.key(field("Decommission Status"));
            if (status.equals("decommissioned")) {
                return Disk.State.OUT;
            }
            // A live datanode without capacity has lost all its volumes.
            if ((isDead || bytes("Configured Capacity") == 0) && !status.equals("inmaintenance")) {
                return Disk.State.DOWN;
            }
            if (status.contains("maintenance")) {
                return Disk.State.MAINTENANCE;
            }
            return status.contains("progress") ? Disk.State.DRAINING : Disk.State.UP;
        }

        boolean has(final String label) {
            return !field(label).isEmpty();
        }

        private String field(final String label) {
            return fields.getOrDefault(InventoryBuilder.key(label), "");
        }

        private long bytes(final String label) {
            final Matcher bytes = BYTES.matcher(field(label));
            if (!bytes.matches()) {
                throw file.fault(
                        line,
                        "datanode " + address() + " has no line like '" + label
                                + ": 1024 (1 KB)'; save the whole output of 'hdfs dfsadmin -report'");
            }
            return Long.parseLong(bytes.group(1));
        }
    }
}
