package io.stowage.tools.plan;

import io.stowage.planner.WhatIf;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Stack;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IParameterConsumer;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** A picocli mixin with the what-if options of {@code plan}, as unparsed text. */
public final class WhatIfOptions {
    @Option(
            names = "--add",
            paramLabel = "WHAT",
            parameterConsumer = Phrase.class,
            description =
                    "Model added hardware: 'rack of 20 nodes', '4 nodes to rack2', '2 nodes with 12x8TB', '2 disks to each"
                            + " node'. Sizes default to those of existing hardware. Repeatable.")
    List<String> additions = new ArrayList<>();

    @Option(
            names = "--drain",
            paramLabel = "NAMES",
            parameterConsumer = Phrase.class,
            description =
                    "Model draining and removing these disks, nodes, racks or zones: 'n1,n2', 'osd.4', 'rack r1', 'old-*'.")
    List<String> drains = new ArrayList<>();

    @Option(
            names = "--lose",
            paramLabel = "NAMES",
            parameterConsumer = Phrase.class,
            description =
                    "Model their permanent, simultaneous failure. A plain 'disk', 'node', 'rack' or 'zone' means the one with the most data.")
    List<String> losses = new ArrayList<>();

    @Option(
            names = "--grow",
            paramLabel = "RATE",
            parameterConsumer = Phrase.class,
            description =
                    "Estimate when free space runs out at this growth, like 2TiB/day: user data, if the redundancy is known."
                            + " '2TiB/day raw' includes all copies.")
    @Nullable
    String growth;

    @Option(names = "--balance", description = "Model a rebalance with no other change.")
    boolean balances;

    @Option(
            names = "--speed",
            paramLabel = "RATE",
            parameterConsumer = Phrase.class,
            description = "Copy bandwidth per disk, for time estimates. Default: 50MiB/s.")
    @Nullable
    String speed;

    public WhatIfOptions() {}

    WhatIf whatIf() {
        return new WhatIf(additions, drains, losses, growth, balances, speed);
    }

    /** Joins the arguments up to the next option or directory path into one value, so that a phrase needs no quotes. */
    public static final class Phrase implements IParameterConsumer {
        public Phrase() {}

        @Override
        @SuppressWarnings("JdkObsolete")
        public void consumeParameters(final Stack<String> words, final ArgSpec option, final CommandSpec command) {
            final String name = ((OptionSpec) option).longestName();
            final List<String> taken = new ArrayList<>();
            while (!words.isEmpty()
                    && !words.peek().startsWith("--")
                    && !words.peek().equals("-h")
                    && (taken.isEmpty() || !isDirectory(words.peek()))) {
                taken.add(words.pop());
            }
            final String phrase = String.join(" ", taken);
            if (phrase.isBlank()) {
                throw new ParameterException(command.commandLine(), name + " needs " + option.paramLabel());
            }
            if (option.isMultiValue()) {
                option.<List<String>>getValue().add(phrase);
            } else if (option.getValue() == null) {
                option.setValue(phrase);
            } else {
                throw new ParameterException(command.commandLine(), name + " is given twice; give it once");
            }
        }

        private static boolean isDirectory(final String word) {
            return word.contains("/") && new File(word).isDirectory();
        }
    }
}
