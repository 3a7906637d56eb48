package org.apache.hadoop.ipc;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.hadoop.security.UserGroupInformation;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * An in-process Hadoop RPC call. The NameNode defers the reply until the edit is synced instead of blocking, so one
 * thread can have many calls in flight, as RPC handlers do. The reply hook is package-private, hence this package.
 */
@NullMarked
public final class LocalCall extends Server.Call {
    private final UserGroupInformation user;
    private final CompletableFuture<Boolean> sent = new CompletableFuture<>();

    /** The operation that an RPC handler would run. */
    @FunctionalInterface
    public interface Procedure<T> {
        /** Runs the operation, and returns its result, which is not yet durable. */
        T run() throws IOException;
    }

    private LocalCall(final UserGroupInformation user) {
        super(
                RpcConstants.INVALID_CALL_ID,
                RpcConstants.INVALID_RETRY_COUNT,
                null,
                null,
                RPC.RpcKind.RPC_PROTOCOL_BUFFER,
                RpcConstants.DUMMY_CLIENT_ID);
        this.user = user;
    }

    /** Runs a procedure on this thread. The future completes when the server would send the reply. */
    public static <T> CompletableFuture<T> handle(final UserGroupInformation user, final Procedure<T> procedure)
            throws IOException {
        final LocalCall call = new LocalCall(user);
        Server.getCurCall().set(call);
        try {
            final T answer = procedure.run();
            call.sendResponse();
            return call.sent.thenApply(_ -> answer);
        } finally {
            Server.getCurCall().set(null);
        }
    }

    @Override
    public UserGroupInformation getRemoteUser() {
        return user;
    }

    @Override
    void doResponse(final @Nullable Throwable failure) {
        if (failure == null) {
            sent.complete(true);
        } else {
            sent.completeExceptionally(failure);
        }
    }
}
