package io.stowage.tools.settings;

import io.stowage.codecs.Role;
import io.stowage.server.session.Secrets;
import io.stowage.server.session.SecretsFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Secrets files for the machines that speak to servers, beside the one that servers have: each holds what is needed there and nothing else, so that whoever gets hold of a
 * storage node has no more than the secret of chunks.
 */
public enum MachineSecrets {
    /** Storage nodes, where {@code stowage agent} runs. */
    AGENT("agent", Role.CHUNK),
    /** Services that place extents. */
    EXTENT_MANAGER("extent-manager", Role.EXTENT_MANAGER),
    /** Where people run commands. */
    OPERATOR("operator", Role.OPERATOR),
    /** The service that moves members, removes nodes and the like. */
    SERVICE_MANAGER("service-manager", Role.SERVICE_MANAGER);

    private final String machine;
    private final Role role;

    MachineSecrets(final String machine, final Role role) {
        this.machine = machine;
        this.role = role;
    }

    /** What the machine is, as its file's name ends: like {@code agent}. */
    public String machine() {
        return machine;
    }

    /** Where its file stands: path, whether it is there or not. */
    public Path in(final Path folder) {
        return folder.resolve("secrets." + machine);
    }

    /** The secret that such a machine needs, without the others. */
    public Secrets of(final Secrets all) {
        return all.only(role);
    }

    /** Those files that are there already, and would be in the way. */
    public static List<Path> existing(final Path folder) {
        final List<Path> found = new ArrayList<>();
        for (final MachineSecrets each : values()) {
            if (Files.exists(each.in(folder))) {
                found.add(each.in(folder));
            }
        }
        return found;
    }

    /** Writes those files that are not there, for the roles that have a secret; returns them. */
    public static List<Path> writeMissing(final Path folder, final Secrets secrets) {
        final List<Path> written = new ArrayList<>();
        for (final MachineSecrets each : values()) {
            if (!Files.exists(each.in(folder)) && secrets.of(each.role) != null) {
                SecretsFile.write(each.in(folder), secrets.only(each.role));
                written.add(each.in(folder));
            }
        }
        return written;
    }

    /** Writes the files of all kinds of machines. */
    public static void write(final Path folder, final Secrets secrets) {
        for (final MachineSecrets each : values()) {
            SecretsFile.write(each.in(folder), secrets.only(each.role));
        }
    }
}
