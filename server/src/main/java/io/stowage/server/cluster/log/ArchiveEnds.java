package io.stowage.server.cluster.log;

import io.aeron.archive.ArchiveTool;
import io.aeron.archive.checksum.Checksum;
import io.aeron.archive.checksum.Checksums;
import io.aeron.archive.client.AeronArchive;
import io.aeron.exceptions.AeronException;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where the recordings of a member end that did not stop in order.
 *
 * <p>Aeron's archive finds the end of such a recording by itself, but does not start where the last entry goes over the end of a page
 * and has nothing but zeros behind it: it cannot tell an entry that ends in zeros, as many of ours do, from one of which a loss of power
 * left the first part. The checksum that is recorded with each entry can. Stateless.
 */
public final class ArchiveEnds {
    /** By which entries are recorded. */
    public static final Checksum CHECKSUM = Checksums.crc32c();

    private static final String CHECKSUM_NAME = "CRC-32C";
    private static final Pattern SEGMENT = Pattern.compile("(\\d+)-\\d+\\.rec");
    /** How a recording is described that nobody has ended. */
    private static final String OPEN_END = "|stopPosition=" + AeronArchive.NULL_POSITION + "|";

    private static final Logger LOGGER = LoggerFactory.getLogger(ArchiveEnds.class);

    private ArchiveEnds() {}

    /**
     * Cuts off last entries that were not written whole. Nobody had been told that this member has them, unless it leaves forcing to
     * the kernel. Recordings that ended in order are left alone.
     *
     * @param archive directory of an archive that does not run, or none yet.
     */
    public static void mend(final File archive) {
        final String[] files = archive.list();
        if (files == null) {
            return;
        }
        Arrays.stream(files)
                .map(SEGMENT::matcher)
                .filter(Matcher::matches)
                .mapToLong(name -> Long.parseLong(name.group(1)))
                .distinct()
                .filter(recording -> isOpen(archive, recording))
                .forEach(recording -> mend(archive, recording));
    }

    private static boolean isOpen(final File archive, final long recording) {
        try {
            return said(out -> ArchiveTool.describeRecording(out, archive, recording))
                    .contains(OPEN_END);
        } catch (final AeronException unknown) {
            // What is left of a recording that the catalog has forgotten, or of a catalog that the archive will refuse.
            return false;
        }
    }

    private static void mend(final File archive, final long recording) {
        final boolean[] isWhole = {false};
        final String words = said(out ->
                isWhole[0] = ArchiveTool.verifyRecording(out, archive, recording, Set.of(), CHECKSUM_NAME, file -> {
                    LOGGER.warn("the last entry of {} was only partly written and has been truncated", file);
                    return true;
                }));
        if (!isWhole[0]) {
            LOGGER.warn("recording {} in {} is damaged: {}", recording, archive, words);
        }
    }

    private static String said(final Consumer<PrintStream> tool) {
        final ByteArrayOutputStream words = new ByteArrayOutputStream();
        tool.accept(new PrintStream(words, true, StandardCharsets.UTF_8));
        return words.toString(StandardCharsets.UTF_8).strip();
    }
}
