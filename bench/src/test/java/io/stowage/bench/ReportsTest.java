package io.stowage.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.stowage.bench.output.Report;
import io.stowage.bench.output.ReportJson;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Prints every report with sample values, because a bad format pattern would otherwise lose the results of a long run. */
class ReportsTest {
    private static final Map<Type, Object> SAMPLES = Map.of(
            int.class,
            50,
            Integer.class,
            50,
            long.class,
            5_000L,
            Long.class,
            5_000L,
            double.class,
            1.5,
            Double.class,
            1.5,
            boolean.class,
            true,
            String.class,
            "stowage",
            Path.class,
            Path.of("/data"));

    static Stream<Class<?>> reports() {
        return new ClassFileImporter()
                .importPackages("io.stowage.bench").get(Report.class).getAllSubclasses().stream()
                        .map(JavaClass::reflect);
    }

    @ParameterizedTest
    @MethodSource("reports")
    void shouldPrintTextAndJson(final Class<?> type) throws ReflectiveOperationException {
        final Report report = (Report) sample(type);

        assertThat(report.text()).containsPattern("\\d").doesNotContain("null", "NaN");
        assertThat(ReportJson.text(report)).contains("1.5");
    }

    private static Object sample(final Type type) throws ReflectiveOperationException {
        if (SAMPLES.containsKey(type)) {
            return SAMPLES.get(type);
        }
        if (type instanceof ParameterizedType generic) {
            final Type[] parts = generic.getActualTypeArguments();
            if (generic.getRawType().equals(Set.class)) {
                return Set.of(sample(parts[0]));
            }
            return parts.length == 1 ? List.of(sample(parts[0])) : Map.of(sample(parts[0]), sample(parts[1]));
        }
        final Class<?> plain = (Class<?>) type;
        if (plain.isEnum()) {
            return plain.getEnumConstants()[0];
        }
        final List<Object> arguments = new ArrayList<>();
        for (final RecordComponent component : plain.getRecordComponents()) {
            arguments.add(sample(component.getGenericType()));
        }
        return (plain.getConstructors().length > 0 ? plain.getConstructors() : plain.getDeclaredConstructors())
                [0].newInstance(arguments.toArray());
    }
}
