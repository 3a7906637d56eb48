package io.stowage.tools.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.common.journal.CommandSchema;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import uk.co.real_logic.sbe.ir.Signal;
import uk.co.real_logic.sbe.ir.Token;

class EntryFilterTest {
    private static final Pattern CHUNK =
            Pattern.compile("Chunk id.*|Chunk whose.*|Chunk to take.*|Chunk to read.*|Destination to take.*");

    private static Set<String> fieldsThatAreDescribedAs(final Pattern pattern) {
        final Set<String> names = new TreeSet<>();
        for (final List<Token> message : new CommandSchema().logged()) {
            for (final Token token : message) {
                if (token.signal() == Signal.BEGIN_FIELD
                        && pattern.matcher(token.description()).matches()) {
                    names.add(token.name());
                }
            }
        }
        return names;
    }

    /** If the filter ignored a schema field that holds a chunk ID, it would hide entries that concern the chunk. */
    @Test
    void shouldCoverEveryChunkIdField() {
        assertThat(fieldsThatAreDescribedAs(CHUNK))
                .contains("chunk", "prefer", "replace")
                .isSubsetOf(EntryFilter.CHUNK_FIELDS);
    }

    @Test
    void shouldCoverEveryExtentManagerIdField() {
        assertThat(fieldsThatAreDescribedAs(Pattern.compile("Extent manager id.*")))
                .hasSameElementsAs(EntryFilter.EM_FIELDS);
    }
}
