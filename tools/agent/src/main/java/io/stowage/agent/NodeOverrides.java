package io.stowage.agent;

import io.stowage.common.config.Settings;
import io.stowage.common.text.ToolException;
import io.stowage.server.config.Key;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What the command line says about a node, in preference to the configuration.
 *
 * @param values by configuration key; null: not given.
 */
public record NodeOverrides(
        Map<Key, @Nullable String> values, List<Path> chunkDirectories, List<Path> performanceDirectories) {
    /** Most chunks of one node. */
    static final int CHUNKS_MAX = 256;

    /** The configuration with these values on top. */
    Settings over(final Settings settings) {
        final Settings over = settings.with(values);
        final int count = over.count(Key.AGENT_CHUNKS);
        if (count < 1 || count > CHUNKS_MAX) {
            throw new ToolException("a node has 1 to " + CHUNKS_MAX + " chunks here, not " + count
                    + "; change --chunks or agent.chunks");
        }
        return over;
    }

    /** Directories that were named, here or in the configuration. */
    NamedDirectories directories(final Settings settings) {
        return new NamedDirectories(
                named(chunkDirectories, settings, Key.AGENT_CHUNK_DIRECTORIES),
                named(performanceDirectories, settings, Key.AGENT_PERFORMANCE_DIRECTORIES));
    }

    private static List<Path> named(final List<Path> given, final Settings settings, final Key key) {
        return given.isEmpty() ? settings.list(key).stream().map(Path::of).toList() : given;
    }

    /** Whether the command line names the directories, so that the configuration's do not count. */
    boolean areDirectoriesTold() {
        return !chunkDirectories.isEmpty();
    }

    /** Whether a number of chunks was told, rather than left to the default. */
    boolean isCountTold() {
        return values.get(Key.AGENT_CHUNKS) != null;
    }
}
