package io.stowage.client.keeper.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The warm-up fails silently in production, so this test notices when the keeper has outgrown its script. */
class WarmUpTest {
    @Test
    void shouldRebuildMoveAndDeleteWithoutAnError() {
        final List<Throwable> errors = new ArrayList<>();

        final boolean isComplete = new WarmUp(errors::add).run();

        assertThat(errors).isEmpty();
        assertThat(isComplete).isTrue();
    }
}
