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
final class SdkPromise implements Promise {
    private static final String FILE = "sdk.jar";

    @Override
    public void write(final Path folder) throws IOException {
        Files.write(folder.resolve(FILE), SdkJar.ofPresentCode());
    }

    @Override
    public List<Breach> breaches(final Path folder, final Corrections corrections) throws IOException {
        return breaches(Files.readAllBytes(folder.resolve(FILE)), SdkJar.ofPresentCode());
    }

    static List<Breach> breaches(final byte[] released, final byte[] present) {
        final JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        options.setAccessModifier(AccessModifier.PROTECTED);
        options.setNoAnnotations(true);
        options.getIgnoreMissingClasses().setIgnoreAllMissingClasses(true);
        final List<Breach> breaches = new ArrayList<>();
        new JarArchiveComparator(options)
                .compare(new JApiCmpArchive(released, "released", FILE), new JApiCmpArchive(present, "present", FILE))
                .forEach(type -> add(breaches, type));
        return breaches;
    }

    private static void add(final List<Breach> breaches, final JApiClass type) {
        final String name = type.getFullyQualifiedName();
        add(breaches, "class " + name, type);
        add(breaches, "class " + name, type.getSuperclass());
        type.getInterfaces().forEach(parent -> add(breaches, "class " + name, parent));
        type.getFields().forEach(field -> add(breaches, "field " + name + '.' + field.getName(), field));
        type.getConstructors().forEach(maker -> add(breaches, "constructor " + signature(name, maker), maker));
        type.getMethods()
                .forEach(method -> add(breaches, "method " + signature(name + '.' + method.getName(), method), method));
    }

    private static String signature(final String name, final JApiBehavior behavior) {
        return behavior.getParameters().stream()
                .map(JApiParameter::getType)
                .map(type -> type.substring(type.lastIndexOf('.') + 1))
                .collect(Collectors.joining(", ", name + '(', ")"));
    }

    private static void add(final List<Breach> breaches, final String what, final JApiCompatibility compared) {
        for (final JApiCompatibilityChange change : compared.getCompatibilityChanges()) {
            if (!change.isBinaryCompatible() || !change.isSourceCompatible()) {
                breaches.add(new Breach(what, happened(change)));
            }
        }
    }

    private static String happened(final JApiCompatibilityChange change) {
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
