package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.tools.cli.Terminal;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.util.concurrent.CompletableFuture;

/** A command that runs in a thread of this process, while a test watches its output. */
final class BackgroundCommand implements AutoCloseable {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private final CompletableFuture<Integer> status = new CompletableFuture<>();
    private final Thread thread;
    private int searchOffset;

    BackgroundCommand(final String... args) {
        final Terminal terminal =
                new Terminal(new PrintWriter(out), new PrintWriter(err), new StringReader(""), false, false, false);
        thread = Thread.ofPlatform().start(() -> status.complete(Stowage.run(terminal, args)));
    }

    /**
     * Waits until standard output contains the text, after the end of the previously awaited text. Fails if the command
     * ends without printing it.
     */
    void await(final String text) {
        KeeperFleet.await(() -> status.isDone() || out.toString().indexOf(text, searchOffset) >= 0);
        assertThat(out.toString().substring(searchOffset)).as(err.toString()).contains(text);
        searchOffset = out.toString().indexOf(text, searchOffset) + text.length();
    }

    /** Interrupts the command, as Ctrl-C would, and returns its result. */
    Cli.Result interrupt() {
        thread.interrupt();
        return result();
    }

    Cli.Result result() {
        KeeperFleet.await(status::isDone);
        return new Cli.Result(status.join(), out.toString(), err.toString());
    }

    @Override
    public void close() {
        interrupt();
    }
}
