package io.stowage.planner;

import io.stowage.common.text.Text;
import io.stowage.common.text.ToolException;
import io.stowage.common.text.UserInput;
import io.stowage.engine.state.Limits;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A parsed {@code --add} option. A count or size of 0, or an empty name, means "not specified".
 *
 * <pre>
 *  [N] racks [of M nodes] [with DISKS] [pool P] [to ZONE]
 *  [N] nodes [with DISKS] [pool P] [to RACK or ZONE]            DISKS: 12x8TB, 12 disks of 8 TB, 12 disks, 8TB disks
 *  [N] disks [of SIZE] [pool P] to NODE, or to each node [in RACK or ZONE]
 * </pre>
 *
 * @param toEach whether the disks are added to every node in {@code place}.
 */
record Addition(
        TopologyResolver.Kind kind,
        int count,
        int nodesPerRack,
        int disksPerNode,
        long diskBytes,
        String pool,
        String place,
        boolean toEach) {
    /** The maximum number of disks that all additions of a plan may add together. */
    static final int MAX_DISKS = 16_384;

    private static final String DISK = "(?:disk|drive|osd|chunk)s?";
    private static final String NODE = "(?:node|host|server|datanode|machine)s?";
    private static final String SIZE = "\\d[\\d.,]* ?(?:[kmgtp]i?b?)?";
    private static final Pattern POOL = Pattern.compile("(?i) (?:(?:in|of|to) )?(?:pool|class) (\\S+)");
    private static final Pattern SYNTAX =
            Pattern.compile("(?i)(?:(?<count>\\d{1,9}) ?|an? |one )?(?:new |more )?(?<kind>[a-z]+)"
                    + "(?: (?:of|with) (?<nodes>\\d{1,9}) " + NODE + ")?"
                    + "(?:,? (?:each )?(?:of|with) (?:(?<disks>\\d{1,9})(?: ?[x*\u00D7] ?| " + DISK
                    + "(?: of )?))?(?<size>" + SIZE + ")?(?: " + DISK + ")?(?: each)?)?"
                    + "(?: (?:to|in|into|on) (?:(?<each>(?:each|every|all) " + NODE
                    + ")(?: (?:in|of) |$))?(?<place>.*))?");

    static Addition parse(final String text) {
        try {
            final Matcher pool = POOL.matcher(UserInput.value(text).replaceAll("[\\s\\p{Z}]+", " "));
            final String poolName = pool.find() ? pool.group(1) : "";
            final Matcher matcher = SYNTAX.matcher(pool.replaceFirst(""));
            final TopologyResolver.Kind kind =
                    matcher.matches() ? TopologyResolver.Kind.of(matcher.group("kind")) : null;
            if (kind == null
                    || kind == TopologyResolver.Kind.ZONE
                    || (kind != TopologyResolver.Kind.RACK && matcher.group("nodes") != null)
                    || (kind == TopologyResolver.Kind.DISK ? matcher.group("disks") : matcher.group("each")) != null) {
                throw new IllegalArgumentException(
                        "write it like 'rack of 20 nodes', '4 nodes to rack2', '2 nodes with 12x8TB' or '2 disks of 8TB to each node'");
            }
            final long bytes = matcher.group("size") == null ? 0 : Rate.size(matcher.group("size"));
            if (bytes > Limits.MAX_BYTES) {
                throw new IllegalArgumentException("a disk has " + Text.bytes(Limits.MAX_BYTES) + " at most");
            }
            return new Addition(
                    kind,
                    Math.max(1, count(matcher.group("count"))),
                    count(matcher.group("nodes")),
                    count(matcher.group("disks")),
                    bytes,
                    poolName,
                    Objects.requireNonNullElse(matcher.group("place"), ""),
                    matcher.group("each") != null);
        } catch (final IllegalArgumentException wrong) {
            throw new ToolException("--add '" + text + "' cannot be used: " + wrong.getMessage(), wrong);
        }
    }

    private static int count(final @Nullable String digits) {
        final int count = digits == null ? 0 : Integer.parseInt(digits);
        if (digits != null && (count == 0 || count > MAX_DISKS)) {
            throw new IllegalArgumentException("a count is between 1 and " + Text.count(MAX_DISKS));
        }
        return count;
    }
}
