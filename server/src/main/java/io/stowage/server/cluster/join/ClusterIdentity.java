package io.stowage.server.cluster.join;

import io.stowage.codecs.wire.DurableFiles;
import io.stowage.codecs.wire.SmallFiles;
import io.stowage.server.cluster.log.LogFiles;
import io.stowage.server.lifecycle.ServerException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * Distinguishes the history of one cluster from that of another, even if both have the same UUID. It is stored in
 * {@code cluster/identity}.
 *
 * @param restore a random number from the last restore or {@code adopt}; 0 if there was none.
 * @param origin the checksum of the log's first entry, which differs each time that empty members form a cluster; 0 if
 *     not known.
 */
public record ClusterIdentity(UUID cluster, int restore, int origin) {
    private static final String FILE = "identity";
    private static final Pattern FORMAT = Pattern.compile("restore (\\p{XDigit}{8})\\s+origin (\\p{XDigit}{8})");

    /**
     * Returns an identity with the same UUID and a new random restore number, which distinguishes members restored from
     * a copy of the state from the original cluster.
     */
    public static ClusterIdentity restored(final UUID cluster) {
        return new ClusterIdentity(cluster, new SecureRandom().nextInt() | 1, 0);
    }

    static ClusterIdentity read(final LogFiles files, final UUID cluster) throws IOException {
        final Path file = files.cluster().resolve(FILE);
        if (!Files.exists(file)) {
            return new ClusterIdentity(cluster, 0, 0);
        }
        final Matcher found = FORMAT.matcher(SmallFiles.read(file).strip());
        if (!found.matches()) {
            throw new ServerException(file + " is damaged; copy that file from another member");
        }
        return new ClusterIdentity(
                cluster, HexFormat.fromHexDigits(found.group(1)), HexFormat.fromHexDigits(found.group(2)));
    }

    public void write(final LogFiles files) throws IOException {
        DurableFiles.replace(files.cluster().resolve(FILE), "restore %08x\norigin %08x\n".formatted(restore, origin));
    }

    public boolean matches(final ClusterIdentity other) {
        return cluster.equals(other.cluster) && tagsMatch(tag(), other.tag());
    }

    /**
     * Returns the identity condensed into 64 bits, for the reserved value of an Aeron frame. It is never 0, because 0
     * marks a frame without a tag.
     */
    long tag() {
        final CRC32C hash = new CRC32C();
        hash.update((cluster + "/" + restore).getBytes(StandardCharsets.US_ASCII));
        return Math.max(1, hash.getValue()) << Integer.SIZE | Integer.toUnsignedLong(origin);
    }

    static boolean tagsMatch(final long one, final long other) {
        return one == other || (one >>> Integer.SIZE == other >>> Integer.SIZE && ((int) one == 0 || (int) other == 0));
    }

    /** Describes a cluster that does not match this one, for messages. */
    public String describeOther(final ClusterIdentity other) {
        if (!other.cluster.equals(cluster)) {
            return "cluster " + other.cluster + ", not " + cluster;
        }
        return "another cluster with the same UUID (one of the two was "
                + (other.restore == restore
                        ? "formed again from empty directories)"
                        : "created by 'cluster restore' or 'cluster adopt')");
    }
}
