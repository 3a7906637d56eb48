package io.stowage.server.aeron;

import io.aeron.cluster.ConsensusModule;
import io.stowage.server.encryption.MemberEncryption;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import org.agrona.CloseHelper;

/** Launches a consensus module that reads no message before its guards are in place. */
public final class GuardedModule {
    private GuardedModule() {}

    public static ConsensusModule launch(
            final ConsensusModule.Context context,
            final TermGuard terms,
            final MemberEncryption encryption,
            final LeaderPacing pacing,
            final Consumer<ConsensusModule> onLaunch) {
        return launch(context, module -> {
            terms.onLaunch(ReportedPositions.of(module));
            pacing.install(module);
            onLaunch.accept(module);
            if (encryption.isEnabled()) {
                MessageGuard.install(module, encryption);
            }
        });
    }

    /** Aeron starts the thread itself. Holding it until {@code install} returns also makes replaced fields visible to it. */
    static ConsensusModule launch(final ConsensusModule.Context context, final Consumer<ConsensusModule> install) {
        final ThreadFactory threads = context.threadFactory();
        final Semaphore installed = new Semaphore(0);
        final ConsensusModule module = ConsensusModule.launch(context.threadFactory(task -> threads.newThread(() -> {
            installed.acquireUninterruptibly();
            task.run();
        })));
        try {
            install.accept(module);
            return module;
        } catch (final RuntimeException | LinkageError failure) {
            CloseHelper.quietClose(module);
            throw failure;
        } finally {
            installed.release();
        }
    }
}
