package io.stowage.tools.settings;

import io.stowage.server.config.Key;
import java.util.Iterator;

/** Shell completion for {@code -D}: the keys of the configuration file, each followed by an equals sign. */
public final class KeyCandidates implements Iterable<String> {
    public KeyCandidates() {}

    @Override
    public Iterator<String> iterator() {
        return Key.paths().stream().map(path -> path + '=').iterator();
    }
}
