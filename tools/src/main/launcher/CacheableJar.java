import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * A packaging step: adds stack maps to the classes of a jar that was compiled for Java 5, as picocli's is. The JVM's class cache skips classes
 * without them, so every command would load and verify picocli again. The jar keeps its name, manifest and instructions.
 */
final class CacheableJar {
    private CacheableJar() {}

    /** Rewrites the jar that the only argument names, in place. */
    public static void main(final String[] args) throws IOException {
        final Path jar = Path.of(args[0]);
        final Path rewritten = Path.of(args[0] + ".tmp");
        try (URLClassLoader loader = new URLClassLoader(new URL[] {jar.toUri().toURL()});
                ZipFile in = new ZipFile(jar.toFile());
                ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(rewritten))) {
            final ClassFile files = ClassFile.of(
                    ClassFile.StackMapsOption.GENERATE_STACK_MAPS,
                    ClassFile.ClassHierarchyResolverOption.of(
                            ClassHierarchyResolver.ofResourceParsing(loader).cached()));
            for (final ZipEntry entry : Collections.list(in.entries())) {
                final byte[] content = in.getInputStream(entry).readAllBytes();
                final ZipEntry copy = new ZipEntry(entry.getName());
                copy.setTimeLocal(entry.getTimeLocal());
                out.putNextEntry(copy);
                out.write(entry.getName().endsWith(".class") ? upgraded(files, content) : content);
            }
        }
        Files.move(rewritten, jar, StandardCopyOption.REPLACE_EXISTING);
    }

    private static byte[] upgraded(final ClassFile files, final byte[] content) {
        if (files.parse(content).majorVersion() >= ClassFile.JAVA_6_VERSION) {
            return content;
        }
        final ClassTransform version = (builder, element) -> builder.with(
                element instanceof ClassFileVersion ? ClassFileVersion.of(ClassFile.JAVA_7_VERSION, 0) : element);
        return files.transformClass(
                files.parse(content),
                version.andThen(ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL)));
    }
}
