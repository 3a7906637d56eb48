package io.stowage.planner.inventory;

import io.stowage.common.text.ToolException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Finds out which system wrote some files, and makes one inventory of them. */
public final class Inventories {
    /** Tables come last: they are what is left. */
    private static final List<SystemReader> READERS = List.of(
            new CephReader(),
            new OzoneReader(),
            new LinstorReader(),
            new HdfsReader(),
            new SeaweedReader(),
            new CsvReader());

    /** What the same tools print for people, with rounded sizes or none, and the command that prints it for programs. */
    private static final List<Map.Entry<Pattern, String>> FOR_PEOPLE = List.of(
            Map.entry(Pattern.compile("(?m)^ *+ID ++(CLASS ++)?WEIGHT "), CephReader.COMMAND),
            Map.entry(Pattern.compile("(?m)^(Datanode: |Usage Information \\()"), OzoneReader.COMMAND),
            Map.entry(Pattern.compile("[|\u250A] StoragePool ++[|\u250A] Node "), LinstorReader.COMMAND));

    private Inventories() {}

    /**
     * Reads the files of one system, in any order.
     *
     * @throws ToolException if one cannot be understood, or in more than one way; the message names the option that settles it.
     */
    public static Inventory read(final List<Path> paths, final Hints hints) {
        final List<InventoryFile> files =
                paths.stream().map(InventoryFile::read).toList();
        final SystemReader reader = readerOf(files.getFirst());
        for (final InventoryFile file : files) {
            final SystemReader other = readerOf(file);
            if (!other.equals(reader)) {
                throw new ToolException(files.getFirst().name() + " is read as " + reader.system() + ", and "
                        + file.name() + " as " + other.system() + "; name the files of one system");
            }
        }
        final Findings findings = new Findings(hints, Vocabulary.of(reader.system()));
        reader.read(files, hints, findings);
        return findings.inventory(reader.system());
    }

    private static SystemReader readerOf(final InventoryFile file) {
        for (final Map.Entry<Pattern, String> form : FOR_PEOPLE) {
            if (file.json().isEmpty() && form.getKey().matcher(file.text()).find()) {
                throw file.fault("it is the output for people; save that of '" + form.getValue() + "'");
            }
        }
        return READERS.stream()
                .filter(reader -> reader.knows(file))
                .findFirst()
                .orElseThrow(() -> file.fault("it is JSON, but lists no disks as '" + CephReader.COMMAND + "', '"
                        + OzoneReader.COMMAND + "' or '" + LinstorReader.COMMAND + "' do"));
    }
}
