package io.stowage.tools.released;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** One interface that programs are built on, and its part of a release's folder. */
interface Promise {
    /** Describes the interface of the present code. */
    void write(Path folder) throws IOException;

    /**
     * Compares the present code with a release.
     *
     * @param corrections of its wrong results, which are no break.
     * @return what programs built on that release miss now; none where all is well.
     */
    List<Breach> breaches(Path folder, Corrections corrections) throws IOException;
}
