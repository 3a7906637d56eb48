package io.stowage.tools;

import io.stowage.scenario.NearestName;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;

/** Suggests the intended command or option when the user mistypes one or uses another tool's name for it. */
final class CommandSuggestions {
    /**
     * Complete hints, keyed by command path and unknown word, for cases in which the replacement is not a single word
     * of the same command.
     */
    static final Map<String, String> HINTS = Map.ofEntries(
            Map.entry("stowage ls", "lists are 'stowage chunk list', 'stowage node list' and 'stowage pool list'"),
            Map.entry("stowage list", "lists are 'stowage chunk list', 'stowage node list' and 'stowage pool list'"),
            Map.entry("stowage get", "try 'stowage config describe KEY', or 'stowage chunk show CHUNK'"),
            Map.entry("stowage set", "try 'stowage config set KEY VALUE'"),
            Map.entry("stowage show", "try 'stowage status', or 'stowage chunk show CHUNK'"),
            Map.entry("stowage chunks", "try 'stowage chunk list'"),
            Map.entry("stowage osd", "try 'stowage chunk'"),
            Map.entry("stowage store", "try 'stowage chunk'"),
            Map.entry("stowage stores", "try 'stowage chunk list'"),
            Map.entry("stowage disks", "try 'stowage chunk list'"),
            Map.entry("stowage nodes", "try 'stowage node list'"),
            Map.entry("stowage hosts", "try 'stowage node list'"),
            Map.entry("stowage pools", "try 'stowage pool list'"),
            Map.entry("stowage ems", "try 'stowage em list'"),
            Map.entry("stowage tree", "try 'stowage topology show'"),
            Map.entry("stowage df", "try 'stowage pool list', or 'stowage topology show'"),
            Map.entry("stowage usage", "try 'stowage pool list', or 'stowage topology show'"),
            Map.entry("stowage member", "try 'stowage cluster members'"),
            Map.entry("stowage members", "try 'stowage cluster members'"),
            Map.entry("stowage leader", "try 'stowage cluster leader'"),
            Map.entry("stowage start", "try 'stowage up' on a new machine, or 'stowage serve'"),
            Map.entry("stowage run", "try 'stowage up' on a new machine, or 'stowage serve'"),
            Map.entry("stowage drain", "try 'stowage node drain NODE', or 'stowage chunk drain CHUNK'"),
            Map.entry("stowage balance", "try 'stowage rebalance status'"),
            Map.entry("stowage balancer", "try 'stowage rebalance status'"),
            Map.entry("stowage version", "try 'stowage --version'"),
            Map.entry("stowage help", "try 'stowage --help'"),
            Map.entry("stowage node undrain", "try 'stowage node drain NODE --cancel'"),
            Map.entry(
                    "stowage alloc --size",
                    "set the number of extents with --count, and their size with --segment-size"),
            Map.entry(
                    "stowage alloc --capacity",
                    "set the number of extents with --count, and their size with --segment-size"));

    /** Maps other tools' names to candidate names in Stowage. The first candidate that the command has is suggested. */
    private static final Map<String, List<String>> SYNONYMS = Map.ofEntries(
            Map.entry("ls", List.of("list", "show")),
            Map.entry("list", List.of("show")),
            Map.entry("get", List.of("describe", "show", "list")),
            Map.entry("info", List.of("show", "status", "describe")),
            Map.entry("inspect", List.of("show", "describe")),
            Map.entry("describe", List.of("show")),
            Map.entry("tree", List.of("show")),
            Map.entry("rm", List.of("remove", "reset")),
            Map.entry("delete", List.of("remove", "reset")),
            Map.entry("del", List.of("remove", "reset")),
            Map.entry("unset", List.of("reset")),
            Map.entry("add", List.of("register", "create")),
            Map.entry("new", List.of("register", "create")),
            Map.entry("mv", List.of("move", "rename")),
            Map.entry("out", List.of("remove")),
            Map.entry("drain", List.of("remove")),
            Map.entry("evacuate", List.of("drain", "remove")),
            Map.entry("ok-to-stop", List.of("may-stop")),
            Map.entry("stop", List.of("pause")),
            Map.entry("start", List.of("resume")),
            Map.entry("in", List.of("cancel-removal")),
            Map.entry("df", List.of("space")),
            Map.entry("usage", List.of("space")),
            Map.entry("cordon", List.of("maintenance", "isolate")),
            Map.entry("disable", List.of("maintenance", "isolate")),
            Map.entry("--host", List.of("--connect", "--node")),
            Map.entry("--server", List.of("--connect")),
            Map.entry("--endpoint", List.of("--connect")),
            Map.entry("--address", List.of("--connect")),
            Map.entry("--output", List.of("--json")),
            Map.entry("--format", List.of("--json")),
            Map.entry("-o", List.of("--json")),
            Map.entry("-f", List.of("--yes", "--json")),
            Map.entry("--force", List.of("--yes")),
            Map.entry("--yes-i-really-mean-it", List.of("--yes")),
            Map.entry("--filter", List.of("--where")),
            Map.entry("--sort-by", List.of("--sort")),
            Map.entry("--order-by", List.of("--sort")),
            Map.entry("--status", List.of("--state")),
            Map.entry("--health", List.of("--state")),
            Map.entry("--copies", List.of("--replicas")),
            Map.entry("--size", List.of("--segment-size")),
            Map.entry("--interval", List.of("--watch")),
            Map.entry("-v", List.of("--verbose")));

    private CommandSuggestions() {}

    /** Returns a hint such as {@code did you mean 'list'?}, or an empty string if there is no likely match. */
    static String suggest(final String written, final CommandLine command) {
        // Word processors and chat programs replace two hyphens with a dash.
        final String name = written.replaceFirst("^[\u2013\u2014]", "--").replaceFirst("=.*", "");
        final String path = command.getCommandSpec().qualifiedName();
        final String sentence = HINTS.get(path + ' ' + name.toLowerCase(Locale.ROOT));
        if (sentence != null) {
            return sentence;
        }
        final Collection<String> known = name.startsWith("-")
                ? command.getCommandSpec().optionsMap().keySet()
                : command.getSubcommands().keySet();
        final Optional<String> synonym = SYNONYMS.getOrDefault(name.toLowerCase(Locale.ROOT), List.of()).stream()
                .filter(known::contains)
                .findFirst();
        final String suggestion = synonym.orElseGet(() -> NearestName.near(name, List.copyOf(known)));
        if (suggestion.isEmpty()) {
            return "";
        }
        return "did you mean '" + (suggestion.startsWith("-") || path.indexOf(' ') < 0 ? "" : path + ' ') + suggestion
                + "'?";
    }
}
