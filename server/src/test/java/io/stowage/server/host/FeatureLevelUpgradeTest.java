package io.stowage.server.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.engine.Engine;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.UnknownLevelException;
import io.stowage.server.config.UpgradePolicy;
import io.stowage.server.journal.JournalDirectoryLock;
import io.stowage.server.journal.MarkFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FeatureLevelUpgradeTest {
    private final Engine engine = new Engine(Limits.small());
    private final List<Integer> markedAtEntry = new ArrayList<>();
    private final Path directory;
    private final JournalDirectoryLock lock;

    FeatureLevelUpgradeTest(@TempDir final Path directory) {
        this.directory = directory;
        this.lock = JournalDirectoryLock.acquire(directory, () -> 1);
    }

    @AfterEach
    void close() {
        lock.close();
        engine.close();
    }

    @Test
    void shouldMarkTheDirectoryBeforeItWritesTheEntry() {
        assertThat(upgrade(UpgradePolicy.AUTO).raiseStandalone(this::onEntry)).isEqualTo(FeatureLevel.NEWEST);

        assertThat(markedAtEntry).containsExactly(FeatureLevel.NEWEST);
    }

    @Test
    void shouldChangeNothingIfLevelIsHeldOrUnknown() {
        assertThat(upgrade(UpgradePolicy.HOLD).raiseStandalone(this::onEntry)).isEqualTo(FeatureLevel.V0_1);
        assertThatThrownBy(() -> upgrade(UpgradePolicy.AUTO).raise(FeatureLevel.NEWEST + 1, 0, this::onEntry))
                .isInstanceOf(UnknownLevelException.class);

        assertThat(markedAtEntry).isEmpty();
        assertThat(marked()).isEqualTo(FeatureLevel.V0_1);
    }

    private FeatureLevelUpgrade upgrade(final UpgradePolicy policy) {
        return new FeatureLevelUpgrade(policy, lock, engine);
    }

    private void onEntry(final int level, final int release) {
        markedAtEntry.add(marked());
    }

    private int marked() {
        return Objects.requireNonNull(MarkFile.read(directory)).level();
    }
}
