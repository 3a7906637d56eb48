package io.stowage.tools.released;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A compatibility check for an interface that is recorded as {@link Facts} in a text file. The current code's facts are
 * computed once and reused for all releases.
 */
final class FactList implements Promise {
    private final String file;
    private final Source present;
    private @Nullable Facts facts;

    /** Computes the facts of the current code. */
    @FunctionalInterface
    interface Source {
        Facts facts() throws IOException;
    }

    FactList(final String file, final Source present) {
        this.file = file;
        this.present = present;
    }

    private Facts facts() throws IOException {
        if (facts == null) {
            facts = present.facts();
        }
        return facts;
    }

    @Override
    public void write(final Path folder) throws IOException {
        Files.write(folder.resolve(file), facts().lines());
    }

    @Override
    public List<Breach> breaches(final Path folder, final Corrections corrections) throws IOException {
        return Facts.parse(Files.readAllLines(folder.resolve(file))).missingIn(facts());
    }
}
