package io.stowage.system.cpp;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.CommandHeaderEncoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.MessageHeaderEncoder;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Formats and compares the transcripts of the Java and C++ clients. A transcript has a line for each frame, call and
 * callback of one scenario.
 */
final class Transcripts {
    private static final int CORRELATION_ID_OFFSET =
            MessageHeaderEncoder.ENCODED_LENGTH + CommandHeaderEncoder.correlationIdEncodingOffset();

    private Transcripts() {}

    /**
     * Formats a frame as a transcript line. The correlation ID is zeroed, because the two clients number their requests
     * differently.
     */
    static String lineOf(final byte[] sent) {
        final UnsafeBuffer frame = new UnsafeBuffer(sent.clone());
        frame.putLong(CORRELATION_ID_OFFSET, 0);
        return "sends " + new MessageHeaderDecoder().wrap(frame, 0).templateId() + " "
                + HexFormat.of().formatHex(frame.byteArray());
    }

    /** Asserts that two transcripts are equal, and adds the names of the events in them to {@code seen}. */
    static void compare(
            final long seed, final List<String> javaLines, final List<String> cppLines, final Set<String> seen) {
        for (int line = 0; line < Math.min(javaLines.size(), cppLines.size()); line++) {
            if (!cppLines.get(line).equals(javaLines.get(line))) {
                assertThat(cppLines.get(line))
                        .as("seed %d, after %s", seed, cppLines.subList(Math.max(0, line - 5), line))
                        .isEqualTo(javaLines.get(line));
            }
        }
        assertThat(cppLines.size()).as("lines of seed %d", seed).isEqualTo(javaLines.size());
        cppLines.stream().filter(line -> line.startsWith("on ")).forEach(line -> seen.add(line.split(" ", -1)[1]));
    }
}
