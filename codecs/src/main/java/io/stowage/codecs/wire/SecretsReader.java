package io.stowage.codecs.wire;

import io.stowage.codecs.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Parses the secrets file that {@code stowage init} writes for servers and clients. It has lines such as
 * {@code EXTENT_MANAGER=<hex>}, or {@code MEMBER-0=<hex>} for a single cluster member, and {@code #} starts a comment.
 * If a role has several secrets, all are accepted, and the first is used to authenticate.
 *
 * <p>A file that other users can access is refused, because its secrets may already have been read.
 */
public final class SecretsReader {
    /** The minimum length of a secret, in bytes. */
    public static final int MIN_LENGTH = 16;

    /** The key prefix for the secret of a single member; the member id follows it. */
    public static final String OF_MEMBER = Role.MEMBER.name() + '-';

    private static final Set<PosixFilePermission> OWNER_ONLY =
            EnumSet.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);

    /**
     * Matches comments and editor artefacts: Unicode spaces, invisible format characters and quotes. None of them can
     * occur in a secret or role.
     */
    private static final Pattern NOISE = Pattern.compile("#.*|[\\p{Z}\\p{Cf}\\p{Pi}\\p{Pf}\"']");

    private static final Pattern MEMBER = Pattern.compile(OF_MEMBER + "\\d{1,9}");

    /**
     * The maximum number of secrets for one role or member. It allows for rotation, but is small because each costs a
     * proof check during authentication.
     */
    private static final int MAX_SECRETS_PER_OWNER = 4;

    private SecretsReader() {}

    /**
     * Reads a secrets file.
     *
     * @return the secrets by {@link Role} name or member key; never empty.
     * @throws IOException if the file is missing, accessible to other users, or malformed; the message gives the
     *     remedy.
     */
    public static Map<String, List<byte[]>> read(final Path file) throws IOException {
        final Map<String, List<byte[]>> byOwner = new HashMap<>();
        requireOwnerOnly(file);
        int number = 0;
        for (final String line : text(file).lines().toList()) {
            number++;
            readLine(file, number, line, byOwner);
        }
        if (byOwner.isEmpty()) {
            throw new IOException("the secrets file " + file + " holds no secret; create one with 'stowage init'");
        }
        return byOwner;
    }

    private static String text(final Path file) throws IOException {
        try {
            return SmallFiles.readCredentials(file);
        } catch (final IOException e) {
            throw unreadable(file, e);
        }
    }

    private static IOException unreadable(final Path file, final IOException cause) {
        return new IOException("cannot read the secrets file " + file + ": " + FileErrors.describe(cause, file), cause);
    }

    private static void requireOwnerOnly(final Path file) throws IOException {
        if (Files.notExists(file)) {
            throw new IOException("there is no secrets file " + file + "; create one with 'stowage init'");
        }
        if (!file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            return;
        }
        final Set<PosixFilePermission> permissions;
        try {
            permissions = Files.getPosixFilePermissions(file);
        } catch (final IOException e) {
            throw unreadable(file, e);
        }
        // Kubernetes shares a Secret with a pod in this way: owned by root, and readable by the pod's group.
        final boolean isSharedByRoot = permissions.equals(PosixFilePermissions.fromString("r--r-----"))
                && Files.getAttribute(file, "unix:uid").equals(0);
        if (!isSharedByRoot && !OWNER_ONLY.containsAll(permissions)) {
            throw new IOException("the secrets file " + file + " has the mode "
                    + PosixFilePermissions.toString(permissions) + ", so that others may use it; run 'chmod 600 " + file
                    + "', and create new secrets if they may have been read");
        }
    }

    private static void readLine(
            final Path file, final int number, final String typed, final Map<String, List<byte[]>> byOwner)
            throws IOException {
        final String line = NOISE.matcher(typed).replaceAll("").strip();
        if (line.isEmpty()) {
            return;
        }
        final int equals = line.indexOf('=');
        // The line itself is never repeated in a message: it holds a secret.
        final String where = "the secrets file " + file + ", line " + number + ": ";
        if (equals < 0) {
            throw new IOException(where + "write it like EXTENT_MANAGER=<hex>");
        }
        final String owner =
                ownerOf(where, typed.substring(0, typed.indexOf('=')).strip());
        final byte[] secret;
        try {
            secret = HexFormat.of().parseHex(line.substring(equals + 1).strip());
        } catch (final IllegalArgumentException e) {
            throw new IOException(where + "the secret of " + owner + " is not a hexadecimal number");
        }
        if (secret.length < MIN_LENGTH) {
            throw new IOException(where + "the secret of " + owner + " has " + secret.length + " bytes; at least "
                    + MIN_LENGTH + " are needed");
        }
        final List<byte[]> secrets = byOwner.computeIfAbsent(owner, none -> new ArrayList<>());
        if (secrets.size() == MAX_SECRETS_PER_OWNER) {
            throw new IOException(where + owner + " has more than " + MAX_SECRETS_PER_OWNER
                    + " secrets; remove those that are no longer in use");
        }
        secrets.add(secret);
    }

    private static String ownerOf(final String where, final String typed) throws IOException {
        final String name = NOISE.matcher(typed).replaceAll("").strip().toUpperCase(Locale.ROOT);
        for (final Role role : Role.values()) {
            if (role != Role.NULL_VAL && role != Role.SBE_UNKNOWN && role.name().equals(name.replace('-', '_'))) {
                return role.name();
            }
        }
        if (MEMBER.matcher(name).matches()) {
            return name;
        }
        // A name this long may be a secret on the wrong side of the '=', so keep it out of the message.
        final boolean mayBeSecret = name.length() >= 2 * MIN_LENGTH;
        throw new IOException(
                where + (mayBeSecret ? "expected a role before the '='" : "there is no role '" + typed + "'")
                        + "; the roles are EXTENT_MANAGER, CHUNK, SERVICE_MANAGER, OPERATOR, READ_ONLY and MEMBER, or"
                        + " MEMBER-0 for one member");
    }
}
