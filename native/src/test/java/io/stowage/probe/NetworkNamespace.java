package io.stowage.probe;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stowage.probe.linux.NamespaceEntry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * An isolated network namespace for one test, so that its interfaces and packets affect nothing else on the machine.
 * Creating one skips the test if namespaces are unavailable.
 */
record NetworkNamespace(String name) implements AutoCloseable {
    private static final AtomicInteger NEXT = new AtomicInteger();

    static NetworkNamespace create() throws IOException {
        Command.assumeRoot();
        Command.assumeInstalled("ip");
        final String name = "stowage-" + ProcessHandle.current().pid() + "-" + NEXT.getAndIncrement();
        final Command ended = Command.run("ip", "netns", "add", name);
        assumeTrue(ended.exitCode() == 0, "this machine does not let root make network namespaces: " + ended.output());
        return new NetworkNamespace(name);
    }

    /** Runs {@code ip} in the namespace and returns its output. */
    String ip(final String arguments) throws IOException {
        return run("ip " + arguments);
    }

    /** Runs a program in the namespace, asserts that it succeeds, and returns its output. */
    String run(final String line) throws IOException {
        final List<String> command = new ArrayList<>(List.of("ip", "netns", "exec", name));
        command.addAll(List.of(line.split(" ", -1)));
        return Command.outputOf(command.toArray(new String[0]));
    }

    /**
     * Runs a task on a new thread inside the network namespace, and waits up to a minute for its result. Sockets that
     * the task opens stay in the namespace.
     */
    <T> T call(final Callable<T> callable) throws Exception {
        final FutureTask<T> task = new FutureTask<>(() -> {
            NamespaceEntry.enter(name);
            return callable.call();
        });
        Thread.ofPlatform().daemon().start(task);
        return task.get(60, TimeUnit.SECONDS);
    }

    @Override
    public void close() throws IOException {
        Command.outputOf("ip", "netns", "del", name);
    }
}
