package io.stowage.examples.blockstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class CatalogTest {
    private final Map<String, String> properties = new TreeMap<>(Map.of("volume.1", "disk 4096 THIN 0"));
    private final Catalog catalog = new Catalog(properties, (key, value) -> properties.compute(key, (_, _) -> value));

    @Test
    void shouldKeepNewerRecordsAndDeletionsWhenAnOldCopyIsMerged() throws IOException {
        catalog.save(new Volume(2, "gone", 4096, VolumeType.THIN), 0);
        final String old = catalog.export();
        catalog.save(new Volume(1, "disk", 4096, VolumeType.THIN), 3);
        catalog.delete(2);
        final String current = catalog.export();

        for (final String copies : List.of(old + "\n" + current, current + "\nvolume.3=dam\n" + old)) {
            properties.clear();
            catalog.merge(copies);
            assertThat(catalog.volumes()).containsOnlyKeys("disk");
            assertThat(catalog.policy(1).attachedNode()).isEqualTo(3);
        }
    }

    @Test
    void shouldRestoreAVolumesPoolFromTheDaemonsCopy() throws IOException {
        final Volume archived = new Volume(2, "archived", 4096, VolumeType.TIERED, 7);
        catalog.save(archived, 0);
        catalog.save(archived, 3);
        final String copy = catalog.export();

        properties.clear();
        catalog.merge(copy);

        assertThat(catalog.volumes()).containsEntry("archived", archived);
        assertThat(Objects.requireNonNull(catalog.policy(2).performance()).pool())
                .isEqualTo(7);
        assertThat(Objects.requireNonNull(catalog.policy(2).capacity()).pool()).isEqualTo(7);
        assertThat(Objects.requireNonNull(catalog.policy(1).capacity()).pool()).isEqualTo(Volume.DEFAULT_POOL);
    }

    @Test
    void shouldServeBothVolumesOfOneName() throws IOException {
        final Volume newer = new Volume(2, "disk", 4096, VolumeType.THIN);
        catalog.save(newer, 0);
        assertThat(catalog.volumes()).containsEntry("disk", newer).containsKey("volume.1");
    }

    @Test
    void shouldRefuseCopiesWithAnotherExtentSize() {
        assertThatThrownBy(() -> catalog.merge("extent-bytes=1048576")).hasMessageContaining("-DextentMiB");
    }
}
