package io.stowage.tools.alloc;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.FileErrors;
import io.stowage.common.text.SavedText;
import io.stowage.common.text.ToolException;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * The locations of segments that were reserved together.
 *
 * @param em the extent manager that they are reserved for.
 * @param version the space version of the reservation.
 * @param segmentBytes the nominal size of each segment.
 * @param chunks one chunk ID for each segment.
 */
record Locations(
        int em,
        long version,
        Tier tier,
        Provision provision,
        Priority priority,
        long segmentBytes,
        List<Integer> chunks) {
    /** The most segments that one command reserves, so that its output fits in memory and can be read back. */
    static final int MAX_SEGMENTS = 4 << 20;

    /** The maximum input length. A segment takes at most 11 characters. */
    private static final int MAX_CHARACTERS = 64 << 20;

    private static final int MAX_DEPTH = 8;

    private static final JsonMapper JSON = JsonMapper.builder(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxDocumentLength(MAX_CHARACTERS)
                            .maxNestingDepth(MAX_DEPTH)
                            .build())
                    .build())
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
            .changeDefaultNullHandling(all -> JsonSetter.Value.construct(Nulls.FAIL, Nulls.FAIL))
            .build();

    /** The fields of the output of {@code alloc --json} that are needed to release the space. */
    private record Printed(
            int em,
            long version,
            Tier tier,
            Provision provision,
            Priority priority,
            long segmentBytes,
            List<List<Integer>> extents) {}

    /** Reads the output of {@code alloc --json} from a file, or from standard input if the name is {@code -}. */
    static Locations read(final String name, final Reader standardInput) {
        try (Reader file = name.equals("-") ? Reader.nullReader() : SavedText.open(Path.of(name))) {
            final Printed printed = JSON.readValue(name.equals("-") ? standardInput : file, Printed.class);
            return new Locations(
                    printed.em,
                    printed.version,
                    printed.tier,
                    printed.provision,
                    printed.priority,
                    printed.segmentBytes,
                    printed.extents.stream().flatMap(List::stream).toList());
        } catch (final JacksonIOException e) {
            throw unreadable(name, Objects.requireNonNullElse(e.getCause(), e));
        } catch (final IOException e) {
            throw unreadable(name, e);
        } catch (final JacksonException wrong) {
            throw new ToolException(
                    (name.equals("-") ? "standard input" : name) + " is not the output of 'stowage alloc --json': "
                            + (wrong instanceof StreamConstraintsException
                                    ? "it is too large or too deeply nested"
                                    : wrong.getOriginalMessage()
                                            .lines()
                                            .findFirst()
                                            .orElse("")),
                    wrong);
        }
    }

    private static ToolException unreadable(final String name, final Throwable cause) {
        return new ToolException("'" + name + "' cannot be read: " + FileErrors.describe(cause, Path.of(name)), cause);
    }
}
