package io.stowage.tools.released;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.AccessModifier;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChange;
import japicmp.model.JApiParameter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Checks that the SDK is source and binary compatible with a release. */
final class SdkCompatibilityCheck implements CompatibilityCheck {
    private static final String FILE = "sdk.jar";

    @Override
    public void write(final Path directory) throws IOException {
        Files.write(directory.resolve(FILE), SdkJar.ofCurrentCode());
    }

    @Override
    public List<BreakingChange> breakingChanges(final Path directory, final Corrections corrections)
            throws IOException {
        return breakingChanges(Files.readAllBytes(directory.resolve(FILE)), SdkJar.ofCurrentCode());
    }

    static List<BreakingChange> breakingChanges(final byte[] released, final byte[] current) {
        final JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        options.setAccessModifier(AccessModifier.PROTECTED);
        options.setNoAnnotations(true);
        options.getIgnoreMissingClasses().setIgnoreAllMissingClasses(true);
        final List<BreakingChange> changes = new ArrayList<>();
        new JarArchiveComparator(options)
                .compare(new JApiCmpArchive(released, "released", FILE), new JApiCmpArchive(current, "present", FILE))
                .forEach(type -> add(changes, type));
        return changes;
    }

    private static void add(final List<BreakingChange> changes, final JApiClass type) {
        final String name = type.getFullyQualifiedName();
        add(changes, "class " + name, type);
        add(changes, "class " + name, type.getSuperclass());
        type.getInterfaces().forEach(parent -> add(changes, "class " + name, parent));
        type.getFields().forEach(field -> add(changes, "field " + name + '.' + field.getName(), field));
        type.getConstructors()
                .forEach(constructor -> add(changes, "constructor " + signature(name, constructor), constructor));
        type.getMethods()
                .forEach(method -> add(changes, "method " + signature(name + '.' + method.getName(), method), method));
    }

    private static String signature(final String name, final JApiBehavior behavior) {
        return behavior.getParameters().stream()
                .map(JApiParameter::getType)
                .map(type -> type.substring(type.lastIndexOf('.') + 1))
                .collect(Collectors.joining(", ", name + '(', ")"));
    }

    private static void add(
            final List<BreakingChange> changes, final String element, final JApiCompatibility compared) {
        for (final JApiCompatibilityChange change : compared.getCompatibilityChanges()) {
            if (!change.isBinaryCompatible() || !change.isSourceCompatible()) {
                changes.add(new BreakingChange(element, describe(change)));
            }
        }
    }

    private static String describe(final JApiCompatibilityChange change) {
        return switch (change.getType()) {
            case CLASS_REMOVED, FIELD_REMOVED, CONSTRUCTOR_REMOVED, METHOD_REMOVED -> "is gone";
            case METHOD_ADDED_TO_INTERFACE ->
                "is new, and programs that implement the interface lack it: make it 'default'";
            default ->
                "is not compatible: "
                        + change.getType().name().toLowerCase(Locale.ROOT).replace('_', ' ');
        };
    }
}
