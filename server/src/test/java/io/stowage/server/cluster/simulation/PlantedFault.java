package io.stowage.server.cluster.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.TypeKind;
import java.util.Objects;

/** Loads the server's classes again, with one method replaced by one that returns a constant. */
final class PlantedFault extends ClassLoader {
    private static final String SERVER = "io.stowage.server.";

    private final String className;
    private final String methodName;
    private final int result;

    /** Takes the method as {@code package.Class.method}, below the server's package. False is 0, and true is 1. */
    PlantedFault(final String method, final int result) {
        super(PlantedFault.class.getClassLoader());
        className = SERVER + method.substring(0, method.lastIndexOf('.'));
        methodName = method.substring(method.lastIndexOf('.') + 1);
        this.result = result;
    }

    @Override
    protected Class<?> loadClass(final String name, final boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith(SERVER)) {
            return super.loadClass(name, resolve);
        }
        final Class<?> loaded = findLoadedClass(name);
        if (loaded != null) {
            return loaded;
        }
        try (InputStream file = Objects.requireNonNull(getResourceAsStream(name.replace('.', '/') + ".class"))) {
            final byte[] bytes = name.equals(className) ? plant(file.readAllBytes()) : file.readAllBytes();
            return defineClass(name, bytes, 0, bytes.length);
        } catch (final IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    private byte[] plant(final byte[] original) {
        final ClassModel model = ClassFile.of().parse(original);
        assertThat(model.methods())
                .as(methodName)
                .anyMatch(method -> method.methodName().equalsString(methodName));
        return ClassFile.of().transformClass(model, (builder, element) -> {
            if (element instanceof final MethodModel method
                    && method.methodName().equalsString(methodName)) {
                final TypeKind type =
                        TypeKind.from(method.methodTypeSymbol().returnType()).asLoadable();
                builder.withMethodBody(
                        method.methodName(),
                        method.methodType(),
                        method.flags().flagsMask(),
                        code -> code.loadConstant(result)
                                .conversion(TypeKind.INT, type)
                                .return_(type));
            } else {
                builder.with(element);
            }
        });
    }
}
