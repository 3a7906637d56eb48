package io.stowage.system.growth;

import java.io.File;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

/** Counts the files that came and went in a directory. It misses those that lived only between two samples. */
public final class FileTurnover {
    private final Path directory;
    private final Set<File> seen = new HashSet<>();

    public FileTurnover(final Path directory) {
        this.directory = directory;
    }

    public void sample() {
        seen.addAll(WatchedProcess.filesBelow(directory));
    }

    /** Returns the number of deleted files whose relative path matches the expression. */
    public long deleted(final String expression) {
        return seen.stream()
                .filter(file -> !file.exists())
                .filter(file -> directory.relativize(file.toPath()).toString().matches(expression))
                .count();
    }
}
