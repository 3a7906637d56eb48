package io.stowage.tools.released;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A compatibility check for an interface that is recorded as {@link InterfaceFacts} in a text file. The current code's facts are
 * computed once and reused for all releases.
 */
final class FactFileCheck implements CompatibilityCheck {
    private final String file;
    private final Source current;
    private @Nullable InterfaceFacts facts;

    /** Describes one public interface of the current code, for comparison with a release. */
    @FunctionalInterface
    interface Source {
        InterfaceFacts facts() throws IOException;
    }

    FactFileCheck(final String file, final Source current) {
        this.file = file;
        this.current = current;
    }

    private InterfaceFacts facts() throws IOException {
        if (facts == null) {
            facts = current.facts();
        }
        return facts;
    }

    @Override
    public void write(final Path directory) throws IOException {
        Files.write(directory.resolve(file), facts().lines());
    }

    @Override
    public List<BreakingChange> breakingChanges(final Path directory, final Corrections corrections)
            throws IOException {
        return InterfaceFacts.parse(Files.readAllLines(directory.resolve(file))).missingIn(facts());
    }
}
