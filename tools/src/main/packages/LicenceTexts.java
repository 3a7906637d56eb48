import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * A packaging step: writes THIRD-PARTY.txt, with the licence texts and notices of every shipped library. They come from
 * the library's jar and from {@code tools/src/main/licences/GROUP}. A library without a licence text fails the build.
 */
final class LicenceTexts {
    /** A line of the list that license-maven-plugin writes: licences and name, then group, artifact and version. */
    private static final Pattern LIBRARY = Pattern.compile("\\(.* \\(([^: ]+):([^: ]+):([^: ]+) - .*\\)");

    private static final Pattern ONLY_APACHE = Pattern.compile("\\([^()]*Apache[^()]*2\\.0\\) [^(].*");
    private static final Pattern LEGAL_FILE =
            Pattern.compile("(?i)(?!.*\\.class$).*(LICEN[CS]E|COPYING|NOTICE)[^/]*");
    /** A library's own licence, unlike a notice or the licence of code that it embeds. */
    private static final Pattern OWN_LICENCE = Pattern.compile("(?i)(.*/)?(LICEN[CS]E|COPYING)(\\.txt|\\.md)?");

    private static final String RULE = "=".repeat(100);
    private static final String HEADING = """
            Stowage includes these libraries. Their licences and notices follow the list. Their source code is
            available from the addresses given. A bundled Java runtime has its licences in its directory 'legal'.

            """;

    private LicenceTexts() {}

    /** Takes the root of the checkout, and the build directory with {@code lib} and the plugin's list. */
    public static void main(final String[] args) throws IOException {
        final Path checkout = Path.of(args[0]);
        final Path target = Path.of(args[1]);
        final Map<String, MatchResult> declared = LIBRARY.matcher(
                        Files.readString(target.resolve("generated-sources/license/THIRD-PARTY.txt")))
                .results()
                .collect(Collectors.toMap(line -> line.group(2) + '-' + line.group(3) + ".jar", line -> line));
        final StringBuilder page = new StringBuilder(HEADING);
        final Map<String, List<String>> usersByText = new LinkedHashMap<>();
        for (final Path jar : list(target.resolve("lib"))) {
            final String name = jar.getFileName().toString();
            if (name.startsWith("stowage-") || !name.endsWith(".jar")) {
                continue;
            }
            final MatchResult library = declared.get(name);
            if (library == null) {
                throw new IllegalStateException(name + " is not in Maven's list of licences");
            }
            page.append(library.group()).append('\n');
            texts(checkout, jar, library).forEach((file, text) -> usersByText
                    .computeIfAbsent(text.replace("\r\n", "\n").strip(), _ -> new ArrayList<>())
                    .add(name + ": " + file));
        }
        usersByText.forEach(
                (text, users) -> page.append(String.join("\n", "", RULE, String.join("\n", users), RULE, "", text, "")));
        Files.writeString(target.resolve("THIRD-PARTY.txt"), page);
    }

    /** Returns a library's licences and notices by file name. */
    private static Map<String, String> texts(final Path checkout, final Path jar, final MatchResult library)
            throws IOException {
        final Map<String, String> texts = new TreeMap<>();
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (final ZipEntry entry : Collections.list(zip.entries())) {
                if (LEGAL_FILE.matcher(entry.getName()).matches()) {
                    texts.put(entry.getName(), new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8));
                }
            }
        }
        final Path additions = checkout.resolve("tools/src/main/licences", library.group(1));
        if (Files.isDirectory(additions)) {
            for (final Path file : list(additions)) {
                texts.put(file.getFileName().toString(), Files.readString(file));
            }
        }
        if (texts.keySet().stream().noneMatch(OWN_LICENCE.asMatchPredicate())) {
            // The Apache licence names no copyright holder, so one copy serves all. Most others do.
            if (!ONLY_APACHE.matcher(library.group()).matches()) {
                throw new IllegalStateException(
                        jar.getFileName() + " has no licence text; add it as " + additions.resolve("LICENSE.txt"));
            }
            texts.put("Apache-2.0", Files.readString(checkout.resolve("LICENSE")));
        }
        return texts;
    }

    private static List<Path> list(final Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        }
    }
}
