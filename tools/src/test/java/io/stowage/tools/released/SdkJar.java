package io.stowage.tools.released;

import io.stowage.client.StowageClient;
import io.stowage.postgres.PostgresExtentTable;
import io.stowage.sqlite.SqliteExtentTable;
import io.stowage.testkit.TestStowage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.Superclass;
import java.lang.classfile.attribute.MethodParametersAttribute;
import java.lang.classfile.attribute.RuntimeVisibleAnnotationsAttribute;
import java.lang.classfile.attribute.RuntimeVisibleTypeAnnotationsAttribute;
import java.lang.classfile.attribute.SourceFileAttribute;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.constant.ClassDesc;
import java.lang.reflect.AccessFlag;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.jar.JarOutputStream;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;

/**
 * Builds a jar of the SDK's API: class files with only public and protected members, and no method bodies. It contains
 * the public classes of the client, the SQL tables and the test kit, and the codec classes that their signatures refer to.
 */
final class SdkJar {
    /** Classes that are public only for Stowage's own modules, and are not part of the API. So is every class in an internal package. */
    private static final Set<String> INTERNAL = Set.of(
            "io/stowage/client/space/KeeperChannel",
            "io/stowage/client/sql/SqlDatabase",
            "io/stowage/client/sql/Statements",
            "io/stowage/client/InProcessServer",
            "io/stowage/codecs/wire/DurableFiles");

    /** Only Stowage's own modules extend {@code SqlExtentTable}. */
    private static final String SQL_TABLE_CONSTRUCTOR = "<init>(Lio/stowage/client/sql/SqlDatabase;I)V";

    private static final Pattern STOWAGE_TYPE = Pattern.compile("L(io/stowage/[\\w/$]+)");
    private static final ClassFile CLASS_FILE = ClassFile.of(ClassFile.DebugElementsOption.DROP_DEBUG);

    private static final ClassTransform SIGNATURES_ONLY = ClassTransform.dropping(element -> switch (element) {
                case MethodModel method ->
                    !isVisible(method.flags().flags()) || signature(method).equals(SQL_TABLE_CONSTRUCTOR);
                case FieldModel field -> !isVisible(field.flags().flags());
                case SourceFileAttribute _, RuntimeVisibleAnnotationsAttribute _ -> true;
                default -> false;
            })
            .andThen(ClassTransform.transformingMethods(MethodTransform.dropping(element -> switch (element) {
                case CodeModel _,
                        MethodParametersAttribute _,
                        RuntimeVisibleAnnotationsAttribute _,
                        RuntimeVisibleTypeAnnotationsAttribute _ -> true;
                default -> false;
            })));

    private final Map<String, byte[]> classes = new TreeMap<>();
    private final Deque<String> pending = new ArrayDeque<>();

    private SdkJar() {}

    static byte[] ofCurrentCode() throws IOException {
        final SdkJar jar = new SdkJar();
        for (final Class<?> module :
                List.of(StowageClient.class, SqliteExtentTable.class, PostgresExtentTable.class, TestStowage.class)) {
            final Path code = Path.of(URI.create(
                    module.getProtectionDomain().getCodeSource().getLocation().toString()));
            if (Files.isDirectory(code)) {
                jar.enqueuePublicClasses(code);
            } else {
                try (FileSystem packed = FileSystems.newFileSystem(code)) {
                    jar.enqueuePublicClasses(packed.getPath("/"));
                }
            }
        }
        jar.pending.add("io/stowage/agent/ChunkDirectory");
        while (!jar.pending.isEmpty()) {
            jar.add(jar.pending.remove());
        }
        return jar.bytes();
    }

    private void enqueuePublicClasses(final Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            for (final Path file :
                    files.filter(path -> path.toString().endsWith(".class")).toList()) {
                final ClassModel type = CLASS_FILE.parse(Files.readAllBytes(file));
                final String name = type.thisClass().asInternalName();
                // Nested classes are added through their enclosing class.
                if (type.flags().has(AccessFlag.PUBLIC) && name.indexOf('$') < 0 && !isInternal(name)) {
                    pending.add(name);
                }
            }
        }
    }

    private static boolean isInternal(final String name) {
        return INTERNAL.contains(name) || name.contains("/internal/");
    }

    private void add(final String name) throws IOException {
        if (isInternal(name) || name.startsWith("io/stowage/engine/")) {
            throw new IllegalStateException("a public signature of the SDK exposes the internal class " + name);
        }
        if (classes.containsKey(name)) {
            return;
        }
        final ClassModel whole = read(name);
        final byte[] visible =
                CLASS_FILE.transformClass(whole, withInherited(whole).andThen(SIGNATURES_ONLY));
        classes.put(name, visible);
        enqueueReferencedTypes(CLASS_FILE.parse(visible));
    }

    private static ClassModel read(final String name) throws IOException {
        try (InputStream file = SdkJar.class.getResourceAsStream("/" + name + ".class")) {
            return CLASS_FILE.parse(Objects.requireNonNull(file, name).readAllBytes());
        }
    }

    /**
     * Returns a transform that removes the class's non-public superclasses and copies their visible methods into it. To
     * a program, those methods belong to the public class, wherever they are declared.
     */
    private static ClassTransform withInherited(final ClassModel type) throws IOException {
        final Map<String, MethodModel> inherited = new TreeMap<>();
        String parent = parentOf(type);
        while (parent.startsWith("io/stowage/") && !read(parent).flags().has(AccessFlag.PUBLIC)) {
            final ClassModel hidden = read(parent);
            hidden.methods().stream()
                    .filter(method -> isVisible(method.flags().flags()))
                    .filter(method -> !method.methodName().equalsString("<init>"))
                    .forEach(method -> inherited.putIfAbsent(signature(method), method));
            parent = parentOf(hidden);
        }
        type.methods().stream()
                .filter(method -> isVisible(method.flags().flags()))
                .forEach(method -> inherited.remove(signature(method)));
        final ClassDesc visibleParent = ClassDesc.ofInternalName(parent);
        return ClassTransform.dropping(element -> element instanceof Superclass)
                .andThen(ClassTransform.endHandler(builder -> {
                    builder.withSuperclass(visibleParent);
                    inherited.values().forEach(builder::with);
                }));
    }

    private static String parentOf(final ClassModel type) {
        return type.superclass().map(ClassEntry::asInternalName).orElse("java/lang/Object");
    }

    private static String signature(final MethodModel method) {
        return method.methodName().stringValue() + method.methodType().stringValue();
    }

    private static boolean isVisible(final Set<AccessFlag> flags) {
        return (flags.contains(AccessFlag.PUBLIC) || flags.contains(AccessFlag.PROTECTED))
                && !flags.contains(AccessFlag.SYNTHETIC);
    }

    private void enqueueReferencedTypes(final ClassModel type) {
        type.superclass().ifPresent(parent -> enqueueReferencedTypes("L" + parent.asInternalName()));
        type.interfaces().forEach(parent -> enqueueReferencedTypes("L" + parent.asInternalName()));
        type.fields().forEach(field -> enqueueReferencedTypes(field.fieldType().stringValue()));
        type.methods()
                .forEach(method -> enqueueReferencedTypes(method.methodType().stringValue()));
        enqueueGenericTypes(type);
        type.fields().forEach(this::enqueueGenericTypes);
        type.methods().forEach(this::enqueueGenericTypes);
        type.findAttribute(Attributes.innerClasses())
                .ifPresent(within -> within.classes().stream()
                        .filter(inner ->
                                inner.outerClass().equals(Optional.of(type.thisClass())) && isVisible(inner.flags()))
                        .forEach(inner ->
                                enqueueReferencedTypes("L" + inner.innerClass().asInternalName())));
    }

    private void enqueueGenericTypes(final AttributedElement element) {
        element.findAttribute(Attributes.signature())
                .ifPresent(generic -> enqueueReferencedTypes(generic.signature().stringValue()));
    }

    private void enqueueReferencedTypes(final String signature) {
        final Matcher matcher = STOWAGE_TYPE.matcher(signature);
        while (matcher.find()) {
            pending.add(matcher.group(1));
        }
    }

    private byte[] bytes() throws IOException {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JarOutputStream jar = new JarOutputStream(bytes)) {
            for (final Map.Entry<String, byte[]> type : classes.entrySet()) {
                final ZipEntry entry = new ZipEntry(type.getKey() + ".class");
                entry.setTime(0);
                jar.putNextEntry(entry);
                jar.write(type.getValue());
                jar.closeEntry();
            }
        }
        return bytes.toByteArray();
    }
}
