package io.stowage.tools.settings;

import io.stowage.server.config.Key;
import java.util.Iterator;

/** For the shell: the keys of the configuration file, each ready for its value. */
public final class KeyCandidates implements Iterable<String> {
    /** Made by picocli. */
    public KeyCandidates() {}

    @Override
    public Iterator<String> iterator() {
        return Key.paths().stream().map(path -> path + '=').iterator();
    }
}
