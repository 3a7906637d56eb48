package io.stowage.system.cpp;

import io.stowage.faults.Subprocess;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;

/** Drives a C++ client in a child process. Calls, callbacks and results are lines on its standard input and output. */
final class CppPuppet implements Puppet, AutoCloseable {
    private static final String RETURNS = "=";

    private final Puppet listener;
    private final Process process;
    private final BufferedReader in;
    private final BufferedWriter out;

    CppPuppet(final Path program, final Puppet listener) throws IOException {
        this.listener = listener;
        process = Subprocess.of(program.toString()).separateErrors().start();
        in = process.inputReader(StandardCharsets.US_ASCII);
        out = process.outputWriter(StandardCharsets.US_ASCII);
    }

    @Override
    public long[] call(final String name, final long... numbers) {
        try {
            writeLine(name, numbers);
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                final String[] words = line.split(" ", -1);
                final long[] values = Arrays.stream(words, 1, words.length)
                        .mapToLong(Long::parseLong)
                        .toArray();
                if (words[0].equals(RETURNS)) {
                    return values;
                }
                writeLine(RETURNS, listener.call(words[0], values));
            }
            throw new AssertionError("the puppet has ended in " + name + Arrays.toString(numbers));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void writeLine(final String name, final long[] numbers) throws IOException {
        out.write(name);
        for (final long number : numbers) {
            out.append(' ').append(Long.toString(number));
        }
        out.append('\n').flush();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
