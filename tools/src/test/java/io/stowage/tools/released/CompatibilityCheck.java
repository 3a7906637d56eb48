package io.stowage.tools.released;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Records one public interface in a release's directory, and checks the current code against such a record. */
interface CompatibilityCheck {
    /** Writes a description of the current code's interface into a new release's directory. */
    void write(Path directory) throws IOException;

    /**
     * Compares the current code with the interface recorded in a release's directory.
     *
     * @param corrections the release's wrong results, whose fixes do not count as breaking changes.
     * @return the changes that break programs built on that release; empty if the code is compatible.
     */
    List<BreakingChange> breakingChanges(Path directory, Corrections corrections) throws IOException;
}
