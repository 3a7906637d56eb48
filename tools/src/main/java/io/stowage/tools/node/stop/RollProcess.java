package io.stowage.tools.node.stop;

import io.stowage.client.blocking.NodeRow;
import io.stowage.common.text.ToolException;
import io.stowage.tools.cli.Progress;
import io.stowage.tools.drain.StopSet;
import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the operator's shell command for one group of a rolling restart. Node names are passed only as environment
 * variables, because storage daemons choose them and could otherwise inject shell code.
 */
final class RollProcess implements AutoCloseable {
    /** Matches names that neither a shell nor ssh can interpret as several words, a pattern or an option. */
    private static final Pattern HOST_NAME = Pattern.compile("\\w[\\w.-]*");

    private static final long TERMINATE_SECONDS = 5;

    private final Process process;

    /**
     * Starts the command without input. All its output goes to standard error, so that standard output contains only
     * the roll's events.
     */
    RollProcess(final String command, final RollGroup group, final StopSet set) {
        final ProcessBuilder builder = new ProcessBuilder("/bin/sh", "-c", "exec /bin/sh -c \"$1\" >&2", "sh", command)
                .redirectInput(new File("/dev/null"))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        // Not named STOWAGE_*, which a nested stowage command would read as settings.
        final Map<String, String> environment = builder.environment();
        environment.put("ROLL_GROUP", group.name());
        environment.put("ROLL_NODES", words(set, RollProcess::hostName));
        environment.put("ROLL_ADDRESSES", words(set, NodeRow::dataIp));
        environment.put("ROLL_NODE_IDS", words(set, node -> Integer.toUnsignedString(node.node())));
        try {
            process = builder.start();
        } catch (final IOException e) {
            throw new ToolException("the command cannot be started: " + e.getMessage(), e);
        }
    }

    private static String hostName(final NodeRow node) {
        return HOST_NAME.matcher(node.name()).matches() ? node.name() : node.dataIp();
    }

    private static String words(final StopSet set, final Function<NodeRow, String> word) {
        return set.nodes().stream().map(word).collect(Collectors.joining(" "));
    }

    /** Returns the command's exit status, or empty while it is running. */
    OptionalInt exitStatus() {
        return process.isAlive() ? OptionalInt.empty() : OptionalInt.of(process.exitValue());
    }

    /** Terminates the command and its children if it is still running, so that it stops no further node. */
    @Override
    public void close() {
        if (!process.isAlive()) {
            return;
        }
        final List<ProcessHandle> all = Stream.concat(Stream.of(process.toHandle()), process.descendants())
                .toList();
        all.forEach(ProcessHandle::destroy);
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(TERMINATE_SECONDS);
        while (all.stream().anyMatch(ProcessHandle::isAlive) && System.nanoTime() - endNs < 0) {
            Progress.pause();
        }
        all.forEach(ProcessHandle::destroyForcibly);
    }
}
